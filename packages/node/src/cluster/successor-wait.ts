import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from '@raftd/server';
import { isSuccessor, type PeerStatus } from './recovery-rules.js';
import { describeSuccessor } from './stop-messages.js';

const ASK_EVERY_MS = 500;
/** A recovery that is silent or has no leader for less than this may only be restarting. */
const REMEMBERED_MS = 30_000;

/** What one round of questions shows a starting node. */
export interface StatusRound {
  readonly own: PeerStatus;
  /** Whether its own cluster has a leader. */
  readonly clusterHasLeader: boolean;
  /** The answers from its members' addresses. */
  readonly answers: readonly { readonly address: string; readonly answer: PeerStatus }[];
}

/** Asks at least once, and again for as long as a recovery serves at a member's address. */
export async function waitBesideSuccessor(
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
