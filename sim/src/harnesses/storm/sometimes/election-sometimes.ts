import { commandCodec } from '@raftd/protocol';
import type { Answer, Call, MachineApplied, StormEvent, StormObserver } from '../events.js';
import type { Sometimes, SometimesTally } from './sometimes.js';

/**
 * Maps a command type to the coverage counter that is incremented when such a command grants a
 * leadership or lock.
 */
const GRANTING: Readonly<Partial<Record<string, Sometimes>>> = {
  'election-resume': 'grant follows a pause',
  'end-lock-delays': 'grant follows a lock delay',
  'election-transfer': 'leadership transferred to a named candidate',
  reclaim: 'leadership reclaimed by its previous holder',
};

/** Counts shared-lock events and operator commands. */
export class ElectionSometimes implements StormObserver {
  readonly wants = ['machine-applied', 'operation-invoked', 'operation-returned'] as const;
  readonly #tally: SometimesTally;
  /** The tokens of the current shared grants, by election. */
  readonly #sharing = new Map<string, Set<bigint>>();
  #appliedIndex = 0;
  /** The token under which each checkpoint was written. */
  readonly #steps = new Map<number, bigint>();
  /** The tokens of pending checkpoint reads, by operation. */
  readonly #resuming = new Map<number, bigint>();

  constructor(tally: SometimesTally) {
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    if (event.type === 'operation-invoked') this.#onInvoked(event.operation, event.call);
    else if (event.type === 'operation-returned') {
      const { operation, outcome } = event;
      if (outcome.type === 'answered') this.#onAnswered(operation, outcome.answer);
    } else if (event.type === 'machine-applied' && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      this.#onApplied(event);
    }
  }

  #onInvoked(operation: number, call: Call): void {
    if (call.type === 'checkpoint') this.#steps.set(call.value.step, call.guarded.token);
    else if (call.type === 'resume') this.#resuming.set(operation, call.by.token);
  }

  #onAnswered(operation: number, answer: Answer): void {
    if (answer.type !== 'progress' || answer.last === undefined) return;
    const isOwn = this.#steps.get(answer.last.step) === this.#resuming.get(operation);
    if (!isOwn) this.#tally.count('new leader resumes from a checkpoint');
  }

  #onApplied({ changes, payload }: MachineApplied): void {
    let isGranting = false;
    for (const event of changes?.events ?? NO_EVENTS) {
      if (event.type === 'ended') this.#sharing.get(event.election)?.delete(event.token);
      if (event.type !== 'granted') continue;
      isGranting = true;
      const { election, token, shared } = event.leader;
      if (!shared) continue;
      const sharing = this.#sharing.get(election) ?? new Set();
      this.#sharing.set(election, sharing.add(token));
      if (sharing.size > 1) this.#tally.count('several clients share a lock');
    }
    if (!isGranting || payload.length === 0) return;
    const name = GRANTING[commandCodec.decode(payload).command.type];
    if (name !== undefined) this.#tally.count(name);
  }
}

const NO_EVENTS = [] as const;
