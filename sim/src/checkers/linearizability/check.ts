import {
  type CheckLimits,
  type Conflict,
  DEFAULT_CHECK_LIMITS,
  type Hint,
  type History,
  type Model,
  type NotLinearizable,
  type Operation,
  type Partition,
  type Verdict,
} from './model.js';
import { Search, type SearchEnd } from './search.js';

/**
 * The linearizability checker's step limit for a whole history, as a multiple of its limit for one
 * partition. A partition is a part of the history that is checked on its own.
 */
const PARTITIONS_SPENT_MAX = 20;

/**
 * Searches for an order of the operations, each between its call and return, that the model
 * accepts. Throws a RangeError for a duplicate id, a return before its call, or an output without a
 * return.
 */
export function checkLinearizable<State extends object | string | number, Input, Output, Added>(
  model: Model<State, Input, Output, Added>,
  history: History<Input, Output>,
  limits: CheckLimits = DEFAULT_CHECK_LIMITS,
): Verdict<Input | Added, Output> {
  checkHistory(history);
  const partitions = model.partition(history);
  let steps = 0;
  let work = 0;
  let undecided: Verdict<Input | Added, Output> | undefined;
  for (const partition of partitions) {
    const left = limits.stepsMax * PARTITIONS_SPENT_MAX - work;
    const stepsMax = Math.min(limits.stepsMax, left);
    const search = new Search(model, partition, { ...limits, stepsMax });
    const end: SearchEnd = search.run();
    steps += search.steps;
    work += search.work;
    if (end === 'none') return explain(model, partition, { limits, search, history });
    if (end === 'spent') {
      const spent = Math.min(search.steps, limits.stepsMax);
      undecided ??= { type: 'undecided', partition: partition.name, steps: spent };
    }
  }
  const conflict = model.conflict?.(history);
  if (conflict !== undefined) return betweenParts(conflict, steps);
  return undecided ?? { type: 'linearizable', partitions: partitions.length, steps };
}

function betweenParts<Input, Output>(
  { operation, after, state }: Conflict<Input, Output>,
  steps: number,
): NotLinearizable<Input, Output> {
  return {
    type: 'not-linearizable',
    partition: 'all parts together',
    firstUnplaceable: operation,
    longestPrefixes: [[after]],
    states: [state],
    steps,
  };
}

/**
 * Repeats a failed search to record the longest valid orders for the report. The repeat ignores the
 * ordering hints (ranks), so that it stops at the faulty operation and not at one that waits for
 * it, but it may run out of steps. Operations are shown as recorded, except that the one that
 * cannot be placed shows any outcome that was inferred from other replies.
 */
function explain<State extends object | string | number, Input, Output, Added>(
  model: Model<State, Input, Output, Added>,
  partition: Partition<Input, Output>,
  first: {
    readonly limits: CheckLimits;
    readonly search: Search<State, Input, Output, Added>;
    readonly history: History<Input, Output>;
  },
): NotLinearizable<Input | Added, Output> {
  const { limits, search: ranked } = first;
  const plain = { ...partition, hints: partition.hints?.map(withoutRank) };
  const unranked = new Search(model, plain, limits);
  const isBetter = unranked.run() === 'none';
  const { furthestDeadEnd } = isBetter ? unranked : ranked;
  const search = new Search(model, isBetter ? plain : partition, limits);
  search.run(furthestDeadEnd);
  const stuck = search.operationAt(furthestDeadEnd.entry);
  const recorded = new Map<number, Operation<Input | Added, Output>>();
  for (const operation of first.history) recorded.set(operation.id, operation);
  return {
    type: 'not-linearizable',
    partition: partition.name,
    firstUnplaceable: stuck,
    longestPrefixes: search.prefixes.map(({ operations }) =>
      operations.map((operation) => recorded.get(operation.id) ?? operation),
    ),
    states: search.prefixes.map(({ state }) => model.describeState(state)),
    steps: ranked.steps,
  };
}

function withoutRank(hint: Hint | undefined): Hint | undefined {
  return hint === undefined ? undefined : { equivalenceKey: hint.equivalenceKey };
}

function checkHistory(history: History<unknown, unknown>): void {
  const ids = new Set<number>();
  for (const { id, callMs, returnMs, output } of history) {
    const name = `operation ${id}`;
    if (!Number.isSafeInteger(id) || id < 0)
      throw new RangeError(`${name}: the id must be a non-negative integer`);
    if (ids.has(id)) throw new RangeError(`${name} appears twice`);
    ids.add(id);
    if (!Number.isFinite(callMs)) throw new RangeError(`${name} has no valid call time`);
    if ((returnMs === undefined) !== (output === undefined)) {
      throw new RangeError(`${name} has an output and no return, or a return and no output`);
    }
    if (returnMs === undefined) continue;
    if (!(returnMs >= callMs && returnMs < Infinity)) {
      throw new RangeError(`${name} has a return time that is before its call or not finite`);
    }
  }
}
