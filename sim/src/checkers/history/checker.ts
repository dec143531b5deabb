import { InvariantBroken, type InvariantId } from '../invariants/invariant.js';
import type { StormEvent, StormObserver } from '../../harnesses/storm/events.js';

/** The simulator state that checkers may read. */
export interface HistoryProbe {
  readonly trueMs: number;
}

/** A checker throws `InvariantBroken` from `observe` at the first violation, or from `finish`. */
export interface StormChecker extends StormObserver {
  /** The invariants that it checks. */
  readonly ids: readonly InvariantId[];
  /** The event types that it receives. */
  readonly wants: readonly StormEvent['type'][];
  /** Whether a watch still lacks events after the healthy nodes have converged. */
  isUnshown?(): boolean;
  /** Called after the last event of the run. */
  finish(): void;
}

export type Broken = (id: InvariantId, sentence: string) => void;

export function reporter(except: readonly string[]): Broken {
  return (id, sentence) => {
    if (!except.includes(id)) throw new InvariantBroken(id, sentence);
  };
}

/** The final step of checkers that have nothing to check at the end of a run. */
export function nothingLeft(): void {
  return;
}
