import { becameLeader, InvariantBroken } from '../../checkers/invariants/invariant.js';
import { hashName } from '../../kernel/random.js';
import type { StormEvent, StormObserver } from './events.js';
import { FAULT_KINDS, type FaultKind } from './plan.js';
import { zeroCounts } from './sometimes/sometimes.js';

/**
 * A failed run. `checker` is an invariant id, `linearizability`, `liveness`, `assertion` (including
 * crashes) or `determinism`.
 */
export interface StormFailure {
  readonly checker: string;
  /** The failure message. */
  readonly sentence: string;
  /** The true time at which the failure was detected. */
  readonly atMs: number;
}

/** The result of one run, fully determined by its plan. */
export interface StormResult {
  readonly seed: number;
  readonly failure: StormFailure | undefined;
  /** The simulated duration of the fault phase and the liveness phase together. */
  readonly simulatedMs: number;
  /** The number of events run. */
  readonly events: number;
  readonly leaderChanges: number;
  /** The time from the repair until the repaired quorum had a leader, in election timeouts. */
  readonly recoveryElections: number | undefined;
  /** The number of calls that clients started. */
  readonly operations: number;
  /** The number of injected faults of each kind. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** How often each counted situation occurred, by name. */
  readonly sometimes: Readonly<Record<string, number>>;
  /** A hash of every event and its time. Equal runs have equal hashes. */
  readonly traceHash: number;
}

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
  readonly #byEventType = new Map<StormEvent['type'], readonly StormObserver[]>();
  readonly #hash = new TraceHash();
  #failure: StormFailure | undefined;
  #electionsWon = 0;
  #operations = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** The first failure of the run, if there was one. */
  get failure(): StormFailure | undefined {
    return this.#failure;
  }

  /** The number of Raft elections won after the first one. */
  get leaderChanges(): number {
    return Math.max(0, this.#electionsWon - 1);
  }

  /** The number of calls that clients have started. */
  get operations(): number {
    return this.#operations;
  }

  get traceHash(): number {
    return this.#hash.value;
  }

  /** Adds an observer. Observers receive each event in the order in which they were attached. */
  attach(observer: StormObserver): void {
    this.#observers.push(observer);
    this.#byEventType.clear();
  }

  /** Records one event. Events after the first failure are ignored. */
  readonly observe = (event: StormEvent): void => {
    if (this.#failure !== undefined) return;
    this.#hash.add(event, this.#nowMs());
    this.#count(event);
    const concerned = this.#byEventType.get(event.type) ?? this.#observersOf(event.type);
    try {
      for (const observer of concerned) observer.observe(event);
    } catch (error) {
      this.recordError(error);
    }
  };

  /** Runs the end-of-run checks. */
  finish(): void {
    try {
      for (const observer of this.#observers) {
        if (this.#failure === undefined) observer.finish?.();
      }
    } catch (error) {
      this.recordError(error);
    }
  }

  /** Records an exception from a checker or the code under test. Only the first failure is kept. */
  recordError(error: unknown): void {
    if (error instanceof InvariantBroken) this.fail(error.invariant, error.message);
    else this.fail('assertion', sentenceOf(error));
  }

  /** Records a failure at the current time, unless the run has already failed. */
  fail(checker: string, sentence: string): void {
    this.#failure ??= { checker, sentence, atMs: this.#nowMs() };
  }

  #observersOf(type: StormEvent['type']): readonly StormObserver[] {
    const concerned = this.#observers.filter(({ wants }) => wants?.includes(type) ?? true);
    this.#byEventType.set(type, concerned);
    return concerned;
  }

  #count(event: StormEvent): void {
    if (event.type === 'stepped' && becameLeader(event)) this.#electionsWon += 1;
    else if (event.type === 'fault-injected') this.faults[event.kind] += 1;
    else if (event.type === 'operation-invoked') this.#operations += 1;
  }
}

/** Formats an error with its source location, because an assertion's message may be ambiguous. */
function sentenceOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const place = error.stack?.split('\n').find((line) => line.trimStart().startsWith('at '));
  return place === undefined ? String(error) : `${String(error)} ${place.trim()}`;
}

const MIX = 0x01000193;

/**
 * A hash of a run's events and their times. It skips events that add no information, such as the
 * sending of a message. Only the length of a payload is hashed, because hashing its bytes would be
 * too slow.
 */
export class TraceHash {
  readonly #float = new Float64Array(1);
  readonly #words = new Int32Array(this.#float.buffer);
  #hash = 0x811c9dc5 | 0;

  get value(): number {
    return (this.#hash ^ (this.#hash >>> 15)) >>> 0;
  }

  add(event: StormEvent, nowMs: number): void {
    if (event.type === 'sent' || event.type === 'write-started') return;
    this.#add(nowMs);
    if (event.type === 'stepped') {
      this.#add(event.node);
      this.#add(event.cause.type);
      // Most steps change nothing, and need no hashing.
      if (event.before !== event.after) this.#add(event.after);
    } else if (event.type === 'machine-applied') {
      // The changed records are left out, because every node would repeat them.
      const { node, index, result, changes } = event;
      const outcome = result.type === 'refused' ? result.refusal.code : result.type;
      this.#add([node, index, outcome, changes?.revision, changes?.events.length]);
    } else this.#add(event);
  }

  #add(value: unknown): void {
    if (typeof value === 'string') this.#word(hashName(value));
    else if (typeof value === 'number' || typeof value === 'bigint') this.#number(Number(value));
    else if (typeof value === 'boolean') this.#word(value ? 1 : 2);
    else if (typeof value !== 'object' || value === null) this.#word(0);
    else if (value instanceof Uint8Array) this.#word(value.length);
    else if (Array.isArray(value)) for (const item of value) this.#add(item);
    else for (const field in value) this.#add((value as Record<string, unknown>)[field]);
  }

  #number(value: number): void {
    this.#float[0] = value;
    this.#word(this.#words[0] ?? 0);
    this.#word(this.#words[1] ?? 0);
  }

  #word(word: number): void {
    const mixed = Math.imul(this.#hash ^ word, MIX);
    this.#hash = mixed ^ (mixed >>> 13);
  }
}
