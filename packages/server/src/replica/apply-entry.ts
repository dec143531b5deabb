import type { Entry } from '@raftd/raft';
import type { StateMachine } from '../ports.js';

/**
 * The payload of an entry that only advances cluster time (the replicated clock in log entries).
 */
export const TIME_ONLY: Uint8Array = new Uint8Array(0);

/** Applies a log entry. No-op and configuration entries only advance the state machine's clock. */
export function applyEntry(
  machine: StateMachine,
  { index, kind, clusterTimeMs, payload }: Entry,
): ReturnType<StateMachine['apply']> {
  return machine.apply(index, clusterTimeMs, kind === 'command' ? payload : TIME_ONLY);
}
