import type { PutOperation } from '../commands/commands.js';
import type { Changes } from '../commands/events.js';
import { invalidArgument, limitExceeded } from '../commands/refusals.js';
import type { Refusal } from '../commands/results.js';
import { guardMissing } from '../elections/binds.js';
import { nextRecord, putRefusal } from '../keys/kv.js';
import { recordBytes } from '../state/sizes.js';
import type { KeyTable, State } from '../state/state.js';
import type { KeyRecord, LeaseId, Revision, Settings } from '../types.js';
import { ETCD_LIMITS_FROM_LEVEL } from '../replay-levels.js';
import { type Pausable, STEP_RECORDS } from './pausable.js';
import {
  type Budget,
  countIn,
  needsScan,
  comparisonHolds,
  pastKeys,
  recordsIn,
  scan,
  visitInSteps,
} from './ranges.js';
import type {
  ChangeHistory,
  EtcdDelete,
  EtcdOutput,
  EtcdPut,
  EtcdRange,
  EtcdResult,
  EtcdTxn,
} from './types.js';

/** INVALID_ARGUMENT reasons that the etcd API translates to specific etcd errors. */
export const ETCD_REASONS = {
  compacted: 'is compacted',
  future: 'is in the future',
  missing: 'does not exist',
} as const;

/**
 * The maximum number of keys that one request may compare, filter or sort. All replicas must
 * enforce the same limit, so changing it requires raising `FEATURE_LEVEL`.
 */
const SCANNED_KEYS_MAX = 100_000;
const SCAN_TOO_LARGE: Refusal = {
  code: 'LIMIT_EXCEEDED',
  field: 'scannedKeys',
  limit: SCANNED_KEYS_MAX,
};

/**
 * A value that is compared or sorted counts as one extra key towards SCANNED_KEYS_MAX for each
 * block of this many bytes.
 */
const BYTES_PER_SCANNED_KEY = 128;

/**
 * From `ETCD_LIMITS_FROM_LEVEL`, a key that is only filtered counts as this share of a scanned key.
 */
const VISITED_KEY = 1 / 4;

/** A budget that never runs out. */
const NO_BUDGET: Budget = { visit: () => true, keep: () => true };

/** A past revision is read by undoing later events. One request may undo at most this many. */
const UNDONE_EVENTS_MAX = 500_000;

/**
 * A query's reply ends after this many records, so that it is quick to encode and decode. The limit
 * does not apply to a range that is filtered or sorted, or once this many events have been undone
 * to read past revisions, because each page would repeat that work.
 */
const PAGE_RECORDS_MAX = 4_000;

const NO_VALUE = new Uint8Array();

type Step = EtcdRange | EtcdPut | EtcdDelete;

/**
 * Whether the transaction runs as a logged command or as a query. Only a query may read past
 * revisions, because each node retains a different history.
 */
type Mode =
  | { readonly type: 'command' }
  | { readonly type: 'query'; readonly history: ChangeHistory | undefined };

/** Computes the result and the writes of one transaction, without changing the state. */
export class Evaluation {
  /** The writes that the caller must apply, in order, if `run` returns no refusal. */
  readonly writes: (PutOperation | EtcdDelete)[] = [];
  #writtenKeys = 0;
  #state: State;
  readonly #settings: Settings;
  readonly #mode: Mode;
  /** For each transaction visited, nested ones included, whether its compares succeeded. */
  readonly #branches: boolean[] = [];
  readonly #outputs: EtcdOutput[] = [];
  /** For each lease, the number of puts with that lease that have been validated so far. */
  readonly #attachedKeyCounts = new Map<LeaseId | undefined, number>();
  /**
   * A copy-on-write clone of the keys that includes the transaction's writes so far. Undefined for
   * a query or a single operation.
   */
  #draft: KeyTable | undefined;
  /** For each range of a past revision that the history reaches, the changes since then. */
  #changesSince: Map<Step, readonly Changes[] | 'too-many'> | undefined;
  /** The number of keys scanned so far, which `SCANNED_KEYS_MAX` limits. */
  #scanned = 0;
  /** The number of events undone so far to read past revisions. */
  #undone = 0;
  #replyBytes = 0;
  #replyRecords = 0;

  constructor(state: State, settings: Settings, mode: Mode) {
    this.#state = state;
    this.#settings = settings;
    this.#mode = mode;
  }

  /**
   * Evaluates the transaction. The caller may pause a query and change the state meanwhile, but
   * must run a command to its end without a pause.
   */
  *run(txn: EtcdTxn): Pausable<EtcdResult | Refusal> {
    const steps = this.#chooseSteps(txn);
    if (this.#scanned > SCANNED_KEYS_MAX) return SCAN_TOO_LARGE;
    // Validate all writes before any read, because etcd reports errors in that order.
    for (const step of steps) {
      const refusal = step.type === 'range' ? undefined : this.#writeRefusal(step);
      if (refusal !== undefined) return refusal;
    }
    if (steps.length > 1 && this.#mode.type === 'command') this.#draft = this.#state.keys.clone();
    // Keep a clone of the keys, unless only one key is read: a clone makes later writes copy nodes.
    const ranges = steps as readonly EtcdRange[];
    if (this.#mode.type === 'query' && !isOneKey(ranges)) this.#freeze(ranges, this.#mode.history);
    let pauseAt = this.#scanned + STEP_RECORDS;
    for (const step of steps) {
      if (this.#scanned + this.#undone >= pauseAt) {
        pauseAt = this.#scanned + this.#undone + STEP_RECORDS;
        yield;
      }
      const refusal = step.type === 'range' ? yield* this.#read(step) : this.#write(step);
      if (refusal !== undefined) return refusal;
    }
    if (this.#mode.type === 'command' && this.#replyBytes > this.#settings.txnReplyBytesMax) {
      return limitExceeded('txnReplyBytesMax', this.#settings);
    }
    return {
      type: 'etcd-result',
      revision: this.#revision,
      branches: this.#branches,
      outputs: this.#outputs,
    };
  }

  get #keys(): KeyTable {
    return this.#draft ?? this.#state.keys;
  }

  get #revision(): Revision {
    return (this.#state.revision + Math.sign(this.#writtenKeys)) as Revision;
  }

  /** Evaluates the compares, and returns the operations of the chosen branches as a flat list. */
  #chooseSteps(txn: EtcdTxn): readonly Step[] {
    const succeeded = txn.compares.every((compare) => {
      const weight = compare.target === 'value' ? weightOf(compare.operand.length) : 0;
      const keys = countIn(this.#keys, compare);
      return this.#mayScan(keys * (1 + weight)) && comparisonHolds(this.#keys, compare);
    });
    this.#branches.push(succeeded);
    return (succeeded ? txn.success : txn.failure).flatMap((operation) =>
      operation.type === 'txn' ? this.#chooseSteps(operation) : operation,
    );
  }

  /**
   * Keeps the current keys and the history that the ranges need, so that log entries applied during
   * a pause do not change the result.
   */
  #freeze(ranges: readonly EtcdRange[], history: ChangeHistory | undefined): void {
    const { keys, revision } = this.#state;
    this.#state = { ...this.#state, keys: keys.clone() };
    let undone = 0;
    for (const range of ranges) {
      const isPast = range.revision > 0 && range.revision < revision;
      const changes = isPast ? history?.changesAfter(range.revision) : undefined;
      if (changes === undefined) continue;
      const changesSince = undone > UNDONE_EVENTS_MAX ? [] : [...changes];
      for (const { events } of changesSince) undone += events.length;
      this.#changesSince ??= new Map();
      this.#changesSince.set(range, undone > UNDONE_EVENTS_MAX ? 'too-many' : changesSince);
    }
  }

  /** Counts `keys` more scanned keys, and returns whether the total is within the limit. */
  #mayScan(keys: number): boolean {
    this.#scanned += keys;
    return this.#scanned <= SCANNED_KEYS_MAX;
  }

  #writeRefusal(step: EtcdPut | EtcdDelete): Refusal | undefined {
    if (this.#mode.type === 'query') return invalidArgument('txn', 'must not write');
    if (step.type === 'delete-range') return guardMissing(this.#state, [], step);
    if ((step.value === undefined || step.keepLease) && !this.#keys.has(step.key)) {
      return invalidArgument('key', ETCD_REASONS.missing);
    }
    const put = this.#resolve(step);
    const attachedKeyCounts = this.#attachedKeyCounts.get(put.lease) ?? 0;
    this.#attachedKeyCounts.set(put.lease, attachedKeyCounts + 1);
    return (
      guardMissing(this.#state, [], put) ??
      putRefusal(this.#state, this.#settings, put, attachedKeyCounts)
    );
  }

  /** Converts an etcd put to a native one, filling in a value or lease that it keeps. */
  #resolve({ key, value, lease, keepLease }: EtcdPut): PutOperation {
    const old = this.#state.keys.get(key);
    return {
      type: 'put',
      key,
      value: value ?? (old as KeyRecord).value,
      lease: keepLease ? old?.lease : lease,
    };
  }

  #write(step: EtcdPut | EtcdDelete): Refusal | undefined {
    const count = step.type === 'put' ? 1 : countIn(this.#keys, step);
    if (this.#writtenKeys + count > this.#settings.keysPerEntryMax) {
      return limitExceeded('keysPerEntryMax', this.#settings);
    }
    this.#writtenKeys += count;
    const replaced = step.type === 'put' ? this.#put(step) : this.#delete(step);
    const records = step.previous ? replaced : [];
    for (const record of records) this.#charge(record);
    this.#outputs.push({ revision: this.#revision, records, count, truncated: undefined });
    return undefined;
  }

  #put(step: EtcdPut): readonly KeyRecord[] {
    const put = this.#resolve(step);
    const previous = this.#keys.get(put.key);
    this.writes.push(put);
    this.#draft?.set(put.key, nextRecord(previous, put, this.#revision));
    return previous === undefined ? [] : [previous];
  }

  #delete(step: EtcdDelete): readonly KeyRecord[] {
    const records = step.previous ? Array.from(recordsIn(this.#keys, step)) : [];
    const { start, end } = step;
    const last = end ?? this.#keys.maxKey();
    if (last === undefined || last < start) return records;
    this.writes.push(step);
    this.#draft?.deleteRange(start, last, end === undefined);
    return records;
  }

  *#read(range: EtcdRange): Pausable<Refusal | undefined> {
    const keys = range.revision === 0 ? this.#keys : yield* this.#keysAt(range);
    if ('code' in keys) return keys;
    const count = countIn(keys, range);
    const records: KeyRecord[] = [];
    let truncated: EtcdOutput['truncated'];
    if (range.returns !== 'count') {
      const budget = this.#budgetFor(range, count);
      if (budget === undefined) return SCAN_TOO_LARGE;
      if (range.sortBy === 'value') {
        yield* visitInSteps(keys, range, (record) =>
          this.#mayScan(weightOf(record.valueBytes ?? record.value.length)),
        );
        if (this.#scanned > SCANNED_KEYS_MAX) return SCAN_TOO_LARGE;
      }
      const isPaged =
        this.#mode.type === 'query' && !needsScan(range) && this.#undone < PAGE_RECORDS_MAX;
      yield* scan(keys, range, budget, (found) => {
        const record = range.returns === 'keys' ? withoutValue(found) : found;
        if (range.limit > 0 && records.length === range.limit) truncated = 'limit';
        else if (isPaged && this.#replyRecords >= PAGE_RECORDS_MAX) truncated = 'size';
        else if (!this.#charge(record)) truncated = 'size';
        else records.push(record);
        return truncated === undefined;
      });
      if (this.#scanned > SCANNED_KEYS_MAX) return SCAN_TOO_LARGE;
    }
    this.#outputs.push({ revision: this.#revision, records, count, truncated });
    return undefined;
  }

  /**
   * The work budget for a range, or undefined if it is already exceeded. Below
   * `ETCD_LIMITS_FROM_LEVEL`, all keys of a filtered or sorted range count in advance.
   */
  #budgetFor(range: EtcdRange, count: number): Budget | undefined {
    if (this.#state.featureLevel < ETCD_LIMITS_FROM_LEVEL)
      return !needsScan(range) || this.#mayScan(count) ? NO_BUDGET : undefined;
    return { visit: () => this.#mayScan(VISITED_KEY), keep: () => this.#mayScan(1) };
  }

  /**
   * Adds the record's size to the reply size and returns whether the record may be included. The
   * first record is allowed whatever its size, so that every page has at least one.
   */
  #charge(record: KeyRecord): boolean {
    const isFirst = this.#replyBytes === 0;
    this.#replyRecords += 1;
    this.#replyBytes += recordBytes(record) + (record.lease?.length ?? 0);
    return isFirst || this.#replyBytes <= this.#settings.txnReplyBytesMax;
  }

  /** Returns the keys as they were at the range's revision, or a refusal if that is impossible. */
  *#keysAt(range: EtcdRange): Pausable<KeyTable | Refusal> {
    const { keys, revision, etcd } = this.#state;
    if (range.revision === revision) return keys;
    if (range.revision > revision) return invalidArgument('revision', ETCD_REASONS.future);
    const compacted = invalidArgument('revision', ETCD_REASONS.compacted);
    if (range.revision < (etcd?.compacted ?? 0)) return compacted;
    if (this.#mode.type === 'command') {
      return invalidArgument('revision', 'must be current in a transaction that writes');
    }
    const changesSince = this.#changesSince?.get(range);
    if (changesSince === undefined) return compacted;
    if (changesSince === 'too-many')
      return { code: 'LIMIT_EXCEEDED', field: 'undoneEvents', limit: UNDONE_EVENTS_MAX };
    for (const { events } of changesSince) this.#undone += events.length;
    return yield* pastKeys(keys, range, changesSince);
  }
}

function isOneKey([range, other]: readonly EtcdRange[]): boolean {
  if (range === undefined) return true;
  return other === undefined && range.revision === 0 && range.end === `${range.start}\0`;
}

function withoutValue(record: KeyRecord): KeyRecord {
  const { key, createRevision, modRevision, version, lease } = record;
  return { key, value: NO_VALUE, createRevision, modRevision, version, lease };
}

function weightOf(valueBytes: number): number {
  return Math.floor(valueBytes / BYTES_PER_SCANNED_KEY);
}
