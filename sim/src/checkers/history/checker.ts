import { InvariantBroken, type InvariantId } from '../invariants/invariant.js';
import type { StormEvent, StormObserver } from '../../harnesses/storm/events.js';

/** What the checkers need of the world around the events. */
export interface HistoryProbe {
  readonly trueMs: number;
}

/** Throws `InvariantBroken` from `observe` at the moment it sees a fault, or from `finish`. */
export interface StormChecker extends StormObserver {
  /** All that it may name. */
  readonly ids: readonly InvariantId[];
  /** No other event needs to be shown to it. */
  readonly wants: readonly StormEvent['type'][];
  /** Since the core has converged: something that must be shown was not shown yet. */
  isUnshown?(): boolean;
  /** After the last event of the run. */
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
