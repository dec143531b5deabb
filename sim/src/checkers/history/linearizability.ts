import {
  formatTime,
  type CanonicalEntry,
  type ClientCall,
  type Outcome,
  type StormChecker,
} from './checker.js';
import { checkLinearizable } from '../linearizability/check.js';
import {
  DEFAULT_CHECK_LIMITS,
  type Model,
  type Operation,
  type Verdict,
} from '../linearizability/model.js';
import { fencedLockModel } from '../linearizability/fenced-lock.js';
import { keyValueModel } from '../linearizability/key-value.js';
import type { StormEvent } from '../../harnesses/storm/events.js';
import type { HistoryContext } from './canonical-log.js';
import { callOf, KvHistory } from './kv-history.js';
import { LockHistory } from './lock-history.js';

/** Checks at the end of a run that the key and election histories are linearizable (I12, L10). */
export class Linearizability implements StormChecker {
  readonly ids = ['linearizability', 'undecided', 'I14'] as const;
  readonly wants = ['leadership-won', 'resource-write'] as const;
  readonly #context: HistoryContext;
  readonly #keys: KvHistory;
  readonly #locks: LockHistory;

  constructor(context: HistoryContext) {
    this.#context = context;
    this.#keys = new KvHistory(context);
    this.#locks = new LockHistory(context);
  }

  observe(event: StormEvent): void {
    this.#locks.follow(event);
  }

  onCalled(asked: ClientCall): void {
    this.#keys.onCalled(asked);
    this.#locks.onCalled(asked);
  }

  onReturned(asked: ClientCall, outcome: Outcome): void {
    this.#keys.onReturned(asked, outcome);
    this.#locks.onReturned(asked, outcome);
  }

  afterEntry(entry: CanonicalEntry): void {
    this.#keys.followEntry(entry);
    this.#locks.followEntry(entry);
  }

  finish(): void {
    const operations = this.#keys.operations();
    this.#assertNoUnmatchedDelete();
    this.#checkHistory(keyValueModel, operations);
    this.#checkHistory(fencedLockModel, this.#locks.operations());
  }

  /**
   * Checks that every delete in the log matches a call. The linearizability search cannot see an
   * extra delete between two puts.
   */
  #assertNoUnmatchedDelete(): void {
    const left = this.#keys.unmatchedDelete();
    if (left === undefined) return;
    const { revision, appliedAtMs, keys } = left;
    const what = `revision ${revision} (${formatTime(appliedAtMs)}) deleted ${keys.join(', ')}`;
    this.#context.broken('I14', `${what}: applied twice, or reported as not applied`);
  }

  #checkHistory<State extends object | string | number, Input, Output, Added>(
    model: Model<State, Input, Output, Added>,
    history: readonly Operation<Input, Output>[],
  ): void {
    const verdict = checkLinearizable(model, history, DEFAULT_CHECK_LIMITS);
    if (verdict.type === 'undecided') {
      const what = `whether the history of ${verdict.partition} (${model.name}) is linearizable`;
      this.#context.broken('undecided', `${what} was not decided in ${verdict.steps} steps`);
    } else if (verdict.type === 'not-linearizable') {
      this.#context.broken('linearizability', describeVerdict(model, verdict));
    }
  }
}

function describeVerdict<State extends object | string | number, Input, Output, Added>(
  model: Model<State, Input, Output, Added>,
  verdict: Extract<Verdict<Input | Added, Output>, { readonly type: 'not-linearizable' }>,
): string {
  const { partition, firstUnplaceable: stuck, longestPrefixes, states } = verdict;
  const { callMs, returnMs = Number.POSITIVE_INFINITY } = stuck;
  const call = model.describe(stuck.input, stuck.output);
  const when = `called ${formatTime(callMs)}, returned ${formatTime(returnMs)}`;
  const what = `${call} by ${stuck.process} (operation ${callOf(stuck.id)}; ${when})`;
  const length = longestPrefixes[0]?.length ?? 0;
  const state = states[0] ?? 'nothing';
  return `${what} is not linearizable in ${partition}: after ${length} operations, ${state}`;
}
