import type {
  KeyValue,
  Leadership,
  Txn,
  TxnCompare,
  TxnOperation,
  TxnOperationResult,
  TxnResult,
} from '@raftd/client';
import type { RandomStream } from '../../../kernel/random.js';
import type {
  Answer,
  RecordedCompare,
  TxnStep,
  GuardSeen,
  SeenRecord,
  TxnStepResult,
} from '../../storm/events.js';
import type { ClientOperation } from '../../storm/plan.js';
import { keyName, uncheckedKeyName } from '../names.js';
import { callOptions, sawRevision, seenRecord, type Worker } from '../worker.js';
import { get, getNamed } from './keys.js';

type Transact = Extract<ClientOperation, { readonly type: 'transact' }>;
type CompareAndPut = Extract<ClientOperation, { readonly type: 'compare-and-put' }>;

/** A transaction: the key versions that it requires, and the keys that it reads and writes. */
interface Asked {
  readonly compares: readonly { readonly key: string; readonly version: number }[];
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

/** The percentage of `transact` operations that run a random transaction instead. */
const ODD_PERCENT = 30;

/**
 * Runs a transaction with the given reads and writes, or sometimes a randomly generated one
 * instead.
 */
export async function transact(worker: Worker, { reads, writes }: Transact): Promise<void> {
  if (worker.rng.percent(ODD_PERCENT)) {
    await oddTransaction(worker);
    return;
  }
  await recordTransaction(worker, { compares: [], reads: names(reads), writes: names(writes) });
}

/** Reads a key, then writes it if it has not changed since (optimistic concurrency). */
export async function compareAndPut(worker: Worker, { key }: CompareAndPut): Promise<void> {
  const read = await get(worker, { key, stale: false });
  if (!read.ok) return;
  const name = keyName(key);
  const version = read.value?.version ?? 0;
  await recordTransaction(worker, {
    compares: [{ key: name, version }],
    reads: [],
    writes: [name],
  });
}

/** Runs and records a transaction that checks the versions, then reads, then writes. */
export async function recordTransaction(worker: Worker, asked: Asked): Promise<void> {
  await worker.callLog.record(
    (operation) => ({
      type: 'transact',
      compares: asked.compares,
      reads: asked.reads,
      writes: asked.writes.map((key) => ({ key, value: String(operation) })),
    }),
    (operation) => commit(worker, asked, String(operation)),
    (result): Answer => {
      sawRevision(worker, result.revision);
      const { revision, succeeded } = result;
      return { type: 'transacted', revision, succeeded, records: recordsRead(result) };
    },
  );
}

function commit(worker: Worker, asked: Asked, value: string): Promise<TxnResult> {
  const compare = asked.compares.map(
    ({ key, version }): TxnCompare => ({
      key,
      target: 'version',
      operator: '=',
      operand: version,
    }),
  );
  const gets = asked.reads.map((key): TxnOperation => ({ type: 'get', key }));
  const puts = asked.writes.map((key): TxnOperation => ({ type: 'put', key, value }));
  return worker.client.txn({ compare, then: [...gets, ...puts] }, callOptions(worker));
}

function recordsRead({ succeeded, results }: TxnResult): readonly (SeenRecord | undefined)[] {
  if (!succeeded) return [];
  const records: (SeenRecord | undefined)[] = [];
  for (const result of results) {
    if (result.type !== 'get') continue;
    records.push(result.record === undefined ? undefined : seenRecord(result.record));
  }
  return records;
}

/** Returns the key names without duplicates. */
function names(keys: readonly number[]): readonly string[] {
  return [...new Set(keys)].map(keyName);
}

const GUARDED_PERCENT = 30;

/**
 * Runs a random transaction. It writes only keys that other operations do not use, so that it does
 * not complicate the histories of those operations' keys. The checkers for invariants I14 and I15
 * verify its result.
 */
async function oddTransaction(worker: Worker): Promise<void> {
  const { rng, client, callLog } = worker;
  const key = drawComparedKey(rng);
  const read = await getNamed(worker, key, true);
  const { leadership, set } = worker.holdings.at(-1) ?? {};
  const record = read.ok ? read.value : undefined;
  const drawn = drawOddTxn(rng, { key, record, lease: leadership?.lease });
  const isGuarded = leadership !== undefined && rng.percent(GUARDED_PERCENT);
  const guarded = isGuarded ? { ...grantOf(leadership), set } : undefined;
  await callLog.record(
    (operation) => ({ type: 'odd-transaction', ...named(drawn, String(operation)), guarded }),
    (operation) => {
      const asked = toTxn(named(drawn, String(operation)));
      const options = callOptions(worker);
      return isGuarded ? leadership.guard.txn(asked, options) : client.txn(asked, options);
    },
    (result) => answerOf(worker, result),
  );
}

function grantOf({ election, token }: Leadership): GuardSeen {
  return { election, token };
}

function named({ compares, then, otherwise }: OddTxn, value: string): OddTxn {
  const name = (step: TxnStep): TxnStep => (step.type === 'put' ? { ...step, value } : step);
  return { compares, then: then.map(name), otherwise: otherwise.map(name) };
}

function toTxn({ compares, then, otherwise }: OddTxn): Txn {
  return { compare: compares, then: then.map(toOperation), else: otherwise.map(toOperation) };
}

function toOperation(step: TxnStep): TxnOperation {
  if (step.type !== 'put') return step;
  const { type, key, value, lease } = step;
  return { type, key, value, ...(lease === undefined ? {} : { lease }) };
}

function answerOf(worker: Worker, { revision, succeeded, results }: TxnResult): Answer {
  sawRevision(worker, revision);
  return { type: 'steps', revision, succeeded, steps: results.map(seenStep) };
}

function seenStep(result: TxnOperationResult): TxnStepResult {
  if (result.type !== 'get') return result;
  return { type: 'get', record: result.record && seenRecord(result.record) };
}

/** An arbitrary transaction. The values of its puts are filled in later. */
interface OddTxn {
  readonly compares: readonly RecordedCompare[];
  readonly then: readonly TxnStep[];
  readonly otherwise: readonly TxnStep[];
}

/** The information available when a transaction is generated. */
interface Known {
  /** A recently read key. `record` is undefined if the key was missing or the read failed. */
  readonly key: string;
  readonly record: KeyValue | undefined;
  /** A lease of this client. */
  readonly lease: string | undefined;
}

const KEYS = 4;
const STEPS_MAX = 3;
const COMPARES = [0, 1, 1, 2] as const;
const TARGETS = ['value', 'version', 'create-revision', 'mod-revision'] as const;
const OPERATORS = ['=', '!=', '<', '>'] as const;
/**
 * The step types from which a transaction is drawn. Most are puts, so that versions and revisions
 * diverge.
 */
const STEPS = ['put', 'put', 'put', 'put', 'get', 'get', 'delete', 'delete-range'] as const;
/** The offsets of a comparison's operand from the actual value, to expose off-by-one errors. */
const OFF_BY = [-1, 0, 0, 0, 1] as const;
/** The percentage of comparisons that use the recently read key, `Known.key`. */
const OF_KNOWN_PERCENT = 75;
const LEASED_PERCENT = 30;
const PLAIN_PERCENT = 60;
const NUMBER_MAX = 1_000;

/** Picks a key to compare or read. Prefers plain keys, because they have changed many times. */
function drawComparedKey(rng: RandomStream): string {
  return rng.percent(PLAIN_PERCENT) ? keyName(rng.whole(0, KEYS - 1)) : drawOddKey(rng);
}

function drawOddKey(rng: RandomStream): string {
  return uncheckedKeyName(rng.whole(0, KEYS - 1));
}

/**
 * Generates an arbitrary transaction. It may read ordinary keys, but writes only keys that are not
 * checked for linearizability.
 */
function drawOddTxn(rng: RandomStream, known: Known): OddTxn {
  const arm = (): readonly TxnStep[] =>
    Array.from({ length: rng.whole(0, STEPS_MAX) }, () => drawStep(rng, known));
  return {
    compares: Array.from({ length: rng.pick(COMPARES) }, () => drawCompare(rng, known)),
    then: arm(),
    otherwise: arm(),
  };
}

function drawCompare(rng: RandomStream, known: Known): RecordedCompare {
  const target = rng.pick(TARGETS);
  const operator = rng.pick(OPERATORS);
  const isOfKnown = rng.percent(OF_KNOWN_PERCENT);
  const key = isOfKnown ? known.key : drawOddKey(rng);
  const record = isOfKnown ? known.record : undefined;
  if (target === 'value') {
    return {
      target,
      key,
      operator,
      operand: record?.valueText ?? String(rng.whole(0, NUMBER_MAX - 1)),
    };
  }
  // Use either revision as the operand, to detect code that confuses them.
  const { version = 0, createRevision = 0, modRevision = 0 } = record ?? {};
  const number = target === 'version' ? version : rng.pick([createRevision, modRevision]);
  const near = Math.max(0, number + rng.pick(OFF_BY));
  return { target, key, operator, operand: isOfKnown ? near : rng.whole(0, NUMBER_MAX - 1) };
}

function drawStep(rng: RandomStream, { lease }: Known): TxnStep {
  const type = rng.pick(STEPS);
  const key = type === 'get' ? drawComparedKey(rng) : drawOddKey(rng);
  if (type === 'delete-range') return { type, start: key, end: uncheckedKeyName(KEYS) };
  if (type !== 'put') return { type, key };
  return { type, key, value: '', lease: rng.percent(LEASED_PERCENT) ? lease : undefined };
}
