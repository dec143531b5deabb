import type { Snapshot } from '@raftd/raft';
import type { StateMachine } from '../ports.js';
import type { StateSnapshot } from './snapshot-ports.js';

/** The state at one log position. Call `state.release()` after reading it. */
export interface FrozenState {
  readonly snapshot: Snapshot;
  readonly state: StateSnapshot;
}

/** Takes a state snapshot and asserts that it is at the index in `snapshot`. */
export function freezeState(machine: StateMachine, snapshot: Snapshot): StateSnapshot {
  const state = machine.snapshot();
  if (state.index === snapshot.index) return state;
  throw new Error(`the snapshot needs index ${snapshot.index}, but the state is at ${state.index}`);
}
