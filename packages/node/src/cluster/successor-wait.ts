import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from '@raftd/server';
import { isSuccessor, type PeerStatus } from './recovery-rules.js';
import { describeSuccessor } from './stop-messages.js';

const ASK_EVERY_MS = 500;
/**
 * How long a recovered cluster still delays the start after it was last seen with a leader. Until
 * then it may only be restarting.
 */
const REMEMBERED_MS = 30_000;

/** What a starting node learns from one round of status requests. */
export interface StatusRound {
  readonly own: PeerStatus;
  /** Whether the starting node's cluster has a leader. */
  readonly clusterHasLeader: boolean;
  /** The answers from the addresses of that cluster's members. */
  readonly answers: readonly { readonly address: string; readonly answer: PeerStatus }[];
}

/**
 * Delays a start while a recovered cluster that seems to replace this node's cluster serves at a
 * member's address. Calls `ask` at least once.
 */
export async function waitWhileReplaced(
  ask: () => Promise<StatusRound>,
  { log, onWaiting }: { readonly log: Logger; readonly onWaiting?: (() => void) | undefined },
): Promise<void> {
  const seen = new Map<string, { readonly answer: PeerStatus; readonly atMs: number }>();
  for (let isFirst = true; ; isFirst = false) {
    const { own, clusterHasLeader, answers } = await ask();
    const nowMs = performance.now();
    for (const { address, answer } of answers) {
      const isAnother = answer.cluster && answer.cluster !== seen.get(address)?.answer.cluster;
      if (isSuccessor(own, answer)) seen.set(address, { answer, atMs: nowMs });
      else if (isAnother) seen.delete(address);
    }
    const recent = [...seen].find(([, { atMs }]) => nowMs - atMs < REMEMBERED_MS);
    if (clusterHasLeader || recent === undefined) return;
    if (isFirst) {
      const [address, { answer }] = recent;
      log.warn(
        {
          event: 'waiting_beside_recovery',
          peer: answer.id,
          address,
          peerClusterId: answer.cluster,
        },
        describeSuccessor({ ...answer, address }, own.id),
      );
      onWaiting?.();
    }
    await sleep(ASK_EVERY_MS);
  }
}
