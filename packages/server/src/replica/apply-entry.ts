import type { Entry } from '@raftd/raft';
import type { StateMachine } from '../ports.js';

/** An entry with an empty payload only advances cluster time. */
export const TIME_ONLY: Uint8Array = new Uint8Array(0);

/** Applies a log entry. No-op and configuration entries only advance cluster time. */
export function applyEntry(
  machine: StateMachine,
  { index, kind, clusterTimeMs, payload }: Entry,
): ReturnType<StateMachine['apply']> {
  return machine.apply(index, clusterTimeMs, kind === 'command' ? payload : TIME_ONLY);
}
