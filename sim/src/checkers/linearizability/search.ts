import { Configurations } from './configurations.js';
import {
  type CheckLimits,
  CLUSTER_PROCESS,
  type Hint,
  type History,
  isUnknown,
  type Model,
  type Operation,
  type Partition,
  type Spontaneous,
} from './model.js';
import { byCall, HEAD, Timeline } from './timeline.js';
import { bitKey } from './value.js';

/** The result of a search: a valid order exists, none exists, or a limit was reached first. */
export type SearchEnd = 'found' | 'none' | 'spent';

/**
 * How far one attempt to linearize the history got. Attempts are ranked by the highest `entry`,
 * then by the highest `placed`, and then by the lowest `taken`.
 */
interface SearchProgress {
  /** The position in the history's timeline of the response at which the attempt failed. */
  readonly entry: number;
  /** The number of linearized operations whose outcome is known. */
  readonly placed: number;
  /** The number of other linearized operations, such as those whose outcome is unknown. */
  readonly taken: number;
}

interface Prefix<State, Input, Output> {
  /** The operations of the prefix in order, including spontaneous ones. */
  readonly operations: History<Input, Output>;
  readonly state: State;
}

/**
 * The value of `#candidate` while spontaneous operations are tried, which happens before the first
 * unknown outcome.
 */
const SPONTANEOUS = -1;
/**
 * Stands for a spontaneous operation in `#path`. It is lower than any value that stands for an
 * unknown outcome.
 */
const SPONTANEOUS_STEP = -(2 ** 30);

/** This many words read or entries skipped count as one step. */
const WORK_PER_STEP = 64;

const NOWHERE: SearchProgress = { entry: HEAD, placed: -1, taken: 0 };

/**
 * Wing and Gong's search with Lowe's cache, as in Porcupine: place any operation that the model
 * accepts and that was called before the first remaining return, or else backtrack.
 * A matching read is placed first and without backtracking, since any valid order can move it here.
 * Then it tries known outcomes by call time, spontaneous operations, and unknown outcomes, which
 * are optional.
 */
export class Search<State extends object | string | number, Input, Output, Added> {
  /** The number of model steps tried so far. */
  steps = 0;
  /** The furthest dead end so far. */
  furthestDeadEnd: SearchProgress = NOWHERE;
  /** The failed paths that `run` saved for the report. */
  readonly prefixes: Prefix<State, Input | Added, Output>[] = [];

  readonly #model: Model<State, Input, Output, Added>;
  readonly #limits: CheckLimits;
  /** The operations with known outcomes, sorted by call time. */
  readonly #known: History<Input, Output>;
  /** The operations with unknown outcomes, sorted by call time. */
  readonly #unknown: History<Input, Output>;
  readonly #timeline: Timeline;
  /** Tracks which operations of `#unknown` have taken effect. */
  readonly #unknowns: Unknowns;
  readonly #ranks: Ranks;
  /** The configurations that the search has already visited. */
  readonly #seen: Configurations<State>;
  /** The size of one state, which each step reads. */
  readonly #stateWords: number;
  /** The number of entries skipped and words read. */
  #scanCount = 0;

  #state: State;
  /** Bit n is set if operation n of `#known` is placed. */
  readonly #placed: Int32Array;
  #placedHash = 0;
  #placedCount = 0;
  /** All words of `#placed` above this index are zero. */
  #highWord = 0;
  /** The next move to try: a timeline entry or an unknown outcome, and one of its model choices. */
  #entry: number;
  #candidate: number = SPONTANEOUS;
  #choice = 0;
  /** Whether no move has been tried from this state. */
  #isFresh = true;

  /**
   * The operations placed so far. The n-th operation with an unknown outcome is stored as ~n, and a
   * spontaneous operation as `SPONTANEOUS_STEP`.
   */
  readonly #path: number[] = [];
  /** For each step of `#path`, the model choice that it used. */
  readonly #choices: number[] = [];
  readonly #highWords: number[] = [];
  /** For each step of `#path`, the state before it. */
  readonly #states: State[] = [];
  /** For each step of the path, whether it has no alternative that is worth trying. */
  readonly #needsNoBacktracking: boolean[] = [];

  constructor(
    model: Model<State, Input, Output, Added>,
    partition: Partition<Input, Output>,
    limits: CheckLimits,
  ) {
    const sorted = sortByCall(partition);
    const known = sorted.filter(({ operation }) => !isUnknown(operation));
    const unknown = sorted.filter(({ operation }) => isUnknown(operation));
    this.#model = model;
    this.#limits = limits;
    this.#known = known.map(({ operation }) => operation);
    this.#unknown = unknown.map(({ operation }) => operation);
    this.#timeline = new Timeline(this.#known);
    this.#ranks = new Ranks(
      this.#known,
      known.map(({ hint }) => hint),
    );
    this.#unknowns = new Unknowns(
      this.#unknown,
      unknown.map(({ hint }) => hint),
    );
    this.#placed = new Int32Array((this.#known.length + 31) >>> 5);
    this.#state = model.init(partition);
    this.#stateWords = model.words?.(this.#state) ?? 1;
    this.#seen = new Configurations(model, this.#stateWords);
    this.#entry = this.#timeline.next[HEAD] as number;
  }

  /** The work done so far, measured in steps. */
  get work(): number {
    const read = this.steps * this.#stateWords + this.#seen.compared + this.#scanCount;
    return Math.max(this.steps, read / WORK_PER_STEP);
  }

  /** Runs the search. Failed paths that end exactly at `record` are saved in `prefixes`. */
  run(record?: SearchProgress): SearchEnd {
    while (this.#placedCount < this.#known.length) {
      if (this.#isOverLimit()) return 'spent';
      if (this.#placeRead() || this.#placeKnown() || this.#takeUnknown()) continue;
      this.#noteDeadEnd(record);
      if (!this.#backtrack()) return 'none';
    }
    return 'found';
  }

  /** The operation that returns at this timeline entry. */
  operationAt(entry: number): Operation<Input, Output> {
    return this.#known[this.#timeline.owner[entry] as number] as Operation<Input, Output>;
  }

  #isOverLimit(): boolean {
    const { stepsMax, cacheWordsMax } = this.#limits;
    return this.work >= stepsMax || this.#seen.wordsUsed > cacheWordsMax;
  }

  /**
   * Places a read that matches the current state, if there is one. Otherwise a write that is placed
   * too early would be detected only after trying everything that can follow it.
   */
  #placeRead(): boolean {
    if (!this.#isFresh) return false;
    this.#isFresh = false;
    const { isCall, owner, next } = this.#timeline;
    for (let entry = this.#entry; isCall[entry] === 1; entry = next[entry] as number) {
      this.#scanCount += 1;
      const number = owner[entry] as number;
      const operation = this.#known[number] as Operation<Input, Output>;
      if (!this.#ranks.hasLowestRank(number) || !this.#isRead(operation)) continue;
      if (this.#try(number, operation, { freeOnly: true })) return true;
    }
    return false;
  }

  #isRead({ input, output }: Operation<Input, Output>): boolean {
    return output !== undefined && this.#model.isRead?.(input, output) === true;
  }

  /** Places an operation with a known outcome. If none fits, `#entry` stops at the first return. */
  #placeKnown(): boolean {
    const { isCall, owner, next } = this.#timeline;
    for (; isCall[this.#entry] === 1; this.#entry = next[this.#entry] as number) {
      this.#scanCount += 1;
      const number = owner[this.#entry] as number;
      if (this.#ranks.hasLowestRank(number) && this.#try(number, this.#known[number])) return true;
    }
    return false;
  }

  #takeUnknown(): boolean {
    const { owner, atMs } = this.#timeline;
    const limitMs = atMs[this.#entry] as number;
    if (this.#ranks.mustFollowLaterCall(owner[this.#entry] as number, limitMs)) return false;
    if (this.#candidate === SPONTANEOUS) {
      if (this.#trySpontaneous(limitMs)) return true;
      this.#candidate = 0;
    }
    const { size, callMs } = this.#unknowns;
    for (; this.#candidate < size; this.#candidate += 1) {
      const number = this.#candidate;
      this.#scanCount += 1;
      if ((callMs[number] as number) > limitMs) return false;
      if (this.#unknowns.isNext(number) && this.#try(~number, this.#unknown[number])) return true;
    }
    return false;
  }

  /** Tries the spontaneous operations that are allowed by this time. */
  #trySpontaneous(limitMs: number): boolean {
    for (; ; this.#choice += 1) {
      const spontaneous = this.#model.spontaneous?.(this.#state, this.#choice);
      if (spontaneous === undefined) break;
      this.steps += 1;
      if (spontaneous.fromMs > limitMs) continue;
      if (this.#enter(SPONTANEOUS_STEP, spontaneous.state, { isFree: false })) return true;
    }
    this.#choice = 0;
    return false;
  }

  /** Tries the choices from `#choice` on, and resets it to 0 if none works. */
  #try(
    step: number,
    operation: Operation<Input, Output> | undefined,
    { freeOnly } = { freeOnly: false },
  ): boolean {
    const { input, output } = operation as Operation<Input, Output>;
    const choices = this.#model.choices?.(input, output) ?? 1;
    for (; this.#choice < choices; this.#choice += 1) {
      this.steps += 1;
      const state = this.#model.step(this.#state, input, output, this.#choice);
      if (state === undefined) continue;
      const isFree =
        step >= 0 &&
        this.#isRead(operation as Operation<Input, Output>) &&
        this.#model.covers(state, this.#state);
      if ((isFree || !freeOnly) && this.#enter(step, state, { isFree })) return true;
    }
    this.#choice = 0;
    return false;
  }

  /** Adds a step to the path. Returns false if the result was visited or violates the ranks. */
  #enter(step: number, state: State, { isFree }: { readonly isFree: boolean }): boolean {
    const before = this.#state;
    const highWord = this.#highWord;
    this.#toggle(step);
    this.#state = state;
    if (step >= 0) this.#highWord = Math.max(highWord, step >>> 5);
    if (!this.#allowsNextRank() || !this.#isNew()) {
      this.#state = before;
      this.#highWord = highWord;
      this.#toggle(step);
      return false;
    }
    this.#path.push(step);
    this.#choices.push(this.#choice);
    this.#highWords.push(highWord);
    this.#states.push(before);
    this.#needsNoBacktracking.push(isFree);
    this.#entry = this.#timeline.next[HEAD] as number;
    this.#candidate = SPONTANEOUS;
    this.#choice = 0;
    this.#isFresh = true;
    return true;
  }

  /** Whether the model allows the lowest-ranked unplaced operation to follow the current state. */
  #allowsNextRank(): boolean {
    const { lowestRank } = this.#ranks;
    return lowestRank === undefined || (this.#model.allowsRank?.(this.#state, lowestRank) ?? true);
  }

  #isNew(): boolean {
    const first = this.#timeline.next[HEAD] as number;
    const low = first === HEAD ? this.#known.length - 1 : (this.#timeline.owner[first] as number);
    const lowWord = low >>> 5;
    return this.#seen.add({
      placedHash: this.#placedHash,
      placed: this.#placed,
      lowWord,
      highWord: Math.max(this.#highWord, lowWord),
      taken: this.#unknowns.taken,
      state: this.#state,
    });
  }

  #backtrack(): boolean {
    let isFree = true;
    while (isFree) {
      isFree = this.#needsNoBacktracking.pop() ?? false;
      if (!this.#undo()) return false;
    }
    return true;
  }

  #undo(): boolean {
    const step = this.#path.pop();
    const state = this.#states.pop();
    if (step === undefined || state === undefined) return false;
    this.#state = state;
    this.#choice = (this.#choices.pop() ?? 0) + 1;
    this.#highWord = this.#highWords.pop() ?? 0;
    this.#toggle(step);
    this.#candidate = step >= 0 || step === SPONTANEOUS_STEP ? SPONTANEOUS : ~step;
    this.#entry = step < 0 ? this.#firstReturn() : (this.#timeline.callOf[step] as number);
    return true;
  }

  /** Places the operation if it is not placed, and removes it otherwise. */
  #toggle(step: number): void {
    if (step < 0) {
      if (step !== SPONTANEOUS_STEP) this.#unknowns.flip(~step);
      return;
    }
    const word = step >>> 5;
    const bit = 1 << (step & 31);
    const isOut = ((this.#placed[word] as number) & bit) === 0;
    this.#placed[word] = (this.#placed[word] as number) ^ bit;
    this.#placedHash ^= bitKey(step);
    this.#placedCount += isOut ? 1 : -1;
    if (isOut) {
      this.#timeline.unlink(step);
      this.#ranks.place(step);
    } else {
      this.#timeline.relink(step);
      this.#ranks.unplace(step);
    }
  }

  #firstReturn(): number {
    const { isCall, next } = this.#timeline;
    let entry = next[HEAD] as number;
    for (; isCall[entry] === 1; entry = next[entry] as number) this.#scanCount += 1;
    return entry;
  }

  #noteDeadEnd(record: SearchProgress | undefined): void {
    const { placed, entry, taken } = this.furthestDeadEnd;
    const placedNow = this.#placedCount;
    const takenNow = this.#path.length - placedNow;
    const further = this.#entry - entry || placedNow - placed || taken - takenNow;
    if (further > 0)
      this.furthestDeadEnd = { entry: this.#entry, placed: placedNow, taken: takenNow };
    if (record === undefined || this.prefixes.length >= this.#limits.prefixesMax) return;
    if (record.entry !== this.#entry || record.placed !== placedNow) return;
    if (record.taken !== takenNow) return;
    const operations = this.#path.map((step, at) => this.#operationOf(step, at));
    this.prefixes.push({ operations, state: this.#state });
  }

  /** The operation at this index of the path. */
  #operationOf(step: number, at: number): Operation<Input | Added, Output> {
    if (step >= 0) return this.#known[step] as Operation<Input, Output>;
    if (step !== SPONTANEOUS_STEP) return this.#unknown[~step] as Operation<Input, Output>;
    const spontaneous = this.#model.spontaneous?.(
      this.#states[at] as State,
      this.#choices[at] as number,
    );
    const { fromMs: callMs, input } = spontaneous as Spontaneous<State, Added>;
    const id = -1 - at;
    return { id, process: CLUSTER_PROCESS, callMs, returnMs: undefined, input, output: undefined };
  }
}

function sortByCall<Input, Output>({
  operations,
  hints,
}: Partition<Input, Output>): { operation: Operation<Input, Output>; hint: Hint | undefined }[] {
  const placed = operations.map((operation, index) => ({ operation, hint: hints?.[index] }));
  return placed.sort((a, b) => byCall(a.operation, b.operation));
}

const UNRANKED = -1;

/**
 * Groups operations by rank (`Hint.rank`), the model's hint about their order. The linearizability
 * checker places operations of lower rank first. Operations without a rank belong to no group.
 */
class Ranks {
  /** The group of each operation, by the operation's number. */
  readonly #groupOf: Int32Array;
  /** The number of unplaced operations in each group. */
  readonly #waiting: Int32Array;
  /** The latest call time in each group. */
  readonly #lastCallMs: Float64Array;
  /** The rank of each group. */
  readonly #ranks: Float64Array;
  readonly #groups: number;
  #lowestGroup = 0;

  constructor(operations: History<unknown, unknown>, hints: readonly (Hint | undefined)[]) {
    const rankOf = (number: number): number => hints[number]?.rank ?? Infinity;
    const ranked = Int32Array.from(operations, (_, number) => number)
      .filter((number) => rankOf(number) !== Infinity)
      .sort((a, b) => rankOf(a) - rankOf(b));
    this.#groupOf = new Int32Array(operations.length).fill(UNRANKED);
    this.#waiting = new Int32Array(ranked.length);
    this.#lastCallMs = new Float64Array(ranked.length).fill(-Infinity);
    this.#ranks = new Float64Array(ranked.length).fill(Infinity);
    let group = -1;
    for (const number of ranked) {
      if (this.#ranks[group] !== rankOf(number)) group += 1;
      this.#ranks[group] = rankOf(number);
      this.#groupOf[number] = group;
      this.#waiting[group] = (this.#waiting[group] as number) + 1;
      const { callMs } = operations[number] as Operation<unknown, unknown>;
      this.#lastCallMs[group] = Math.max(this.#lastCallMs[group] as number, callMs);
    }
    this.#groups = group + 1;
  }

  /** The lowest rank with unplaced operations, or undefined if all are placed. */
  get lowestRank(): number | undefined {
    return this.#lowestGroup < this.#groups ? this.#ranks[this.#lowestGroup] : undefined;
  }

  hasLowestRank(number: number): boolean {
    const group = this.#groupOf[number] as number;
    return group === UNRANKED || group === this.#lowestGroup;
  }

  /** Whether the operation must follow one that is called after `limitMs`. */
  mustFollowLaterCall(number: number, limitMs: number): boolean {
    return !this.hasLowestRank(number) && (this.#lastCallMs[this.#lowestGroup] as number) > limitMs;
  }

  place(number: number): void {
    const group = this.#groupOf[number] as number;
    if (group === UNRANKED) return;
    this.#waiting[group] = (this.#waiting[group] as number) - 1;
    while (this.#lowestGroup < this.#groups && this.#waiting[this.#lowestGroup] === 0)
      this.#lowestGroup += 1;
  }

  unplace(number: number): void {
    const group = this.#groupOf[number] as number;
    if (group === UNRANKED) return;
    this.#waiting[group] = (this.#waiting[group] as number) + 1;
    this.#lowestGroup = group;
  }
}

const NONE = -1;

/** The operations with unknown outcomes, sorted by call time. Each takes effect at most once. */
class Unknowns {
  readonly size: number;
  readonly callMs: Float64Array;
  /** One bit per operation, set if it has taken effect. */
  readonly taken: Int32Array;
  /** For each operation, the previous interchangeable one, which must take effect first. */
  readonly #before: Int32Array;

  constructor(operations: History<unknown, unknown>, hints: readonly (Hint | undefined)[]) {
    this.size = operations.length;
    this.callMs = Float64Array.from(operations, ({ callMs }) => callMs);
    this.taken = new Int32Array((this.size + 31) >>> 5);
    this.#before = new Int32Array(this.size).fill(NONE);
    const latest = new Map<string, number>();
    hints.forEach((hint, number) => {
      if (hint?.equivalenceKey === undefined) return;
      this.#before[number] = latest.get(hint.equivalenceKey) ?? NONE;
      latest.set(hint.equivalenceKey, number);
    });
  }

  isTaken(number: number): boolean {
    return (((this.taken[number >>> 5] as number) >>> (number & 31)) & 1) === 1;
  }

  /** Toggles whether the operation has taken effect. */
  flip(number: number): void {
    const word = number >>> 5;
    this.taken[word] = (this.taken[word] as number) ^ (1 << (number & 31));
  }

  /** Whether the operation may take effect now: it has not yet, and its `#before` has, if any. */
  isNext(number: number): boolean {
    const before = this.#before[number] as number;
    return !this.isTaken(number) && (before === NONE || this.isTaken(before));
  }
}
