import { becameLeader, InvariantBroken } from '../../checkers/invariants/invariant.js';
import type { StormEvent, StormObserver } from './events.js';
import type { StormFailure } from './failure.js';
import { FAULT_KINDS, type FaultKind } from './fault-kind.js';
import { zeroCounts } from './sometimes/sometimes.js';
import { TraceHash } from './trace-hash.js';

/**
 * Counts each event, adds it to the run's trace hash and passes it to the observers. If an observer
 * throws, the recorder stores the first failure and does not rethrow, because the code under test
 * could catch the exception.
 */
export class Recorder {
  readonly faults: Record<FaultKind, number> = zeroCounts(FAULT_KINDS);
  readonly #nowMs: () => number;
  readonly #observers: StormObserver[] = [];
  /** The observers of each event type, computed on first use. */
  readonly #concerned = new Map<StormEvent['type'], readonly StormObserver[]>();
  readonly #hash = new TraceHash();
  #failure: StormFailure | undefined;
  #victories = 0;
  #operations = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  get failure(): StormFailure | undefined {
    return this.#failure;
  }

  /** The number of Raft elections won after the first one. */
  get leaderChanges(): number {
    return Math.max(0, this.#victories - 1);
  }

  get operations(): number {
    return this.#operations;
  }

  get traceHash(): number {
    return this.#hash.value;
  }

  attach(observer: StormObserver): void {
    this.#observers.push(observer);
    this.#concerned.clear();
  }

  readonly observe = (event: StormEvent): void => {
    if (this.#failure !== undefined) return;
    this.#hash.add(event, this.#nowMs());
    this.#count(event);
    const concerned = this.#concerned.get(event.type) ?? this.#whoWants(event.type);
    try {
      for (const observer of concerned) observer.observe(event);
    } catch (error) {
      this.caught(error);
    }
  };

  /** Runs the end-of-run checks. */
  finish(): void {
    try {
      for (const observer of this.#observers) {
        if (this.#failure === undefined) observer.finish?.();
      }
    } catch (error) {
      this.caught(error);
    }
  }

  /** Records an exception from a checker or the code under test. Only the first failure is kept. */
  caught(error: unknown): void {
    if (error instanceof InvariantBroken) this.fail(error.invariant, error.message);
    else this.fail('assertion', sentenceOf(error));
  }

  fail(checker: string, sentence: string): void {
    this.#failure ??= { checker, sentence, atMs: this.#nowMs() };
  }

  #whoWants(type: StormEvent['type']): readonly StormObserver[] {
    const concerned = this.#observers.filter(({ wants }) => wants?.includes(type) ?? true);
    this.#concerned.set(type, concerned);
    return concerned;
  }

  #count(event: StormEvent): void {
    if (event.type === 'stepped' && becameLeader(event)) this.#victories += 1;
    else if (event.type === 'fault-injected') this.faults[event.kind] += 1;
    else if (event.type === 'operation-invoked') this.#operations += 1;
  }
}

/** Includes the source location, because an assertion's message may be ambiguous. */
function sentenceOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const place = error.stack?.split('\n').find((line) => line.trimStart().startsWith('at '));
  return place === undefined ? String(error) : `${String(error)} ${place.trim()}`;
}
