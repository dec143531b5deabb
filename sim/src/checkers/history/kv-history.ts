import { type ByteString, type LoggedCommand, utf8ByteString } from '@raftd/protocol';
import type { Answer, Call, SeenRecord } from '../../harnesses/storm/events.js';
import type {
  KvAction,
  KvActionOutput,
  KvInput,
  KvOperation,
  KvOutput,
  KvPut,
  KvReplyRecord,
} from '../linearizability/kv-operations.js';
import type { HistoryContext } from './canonical-log.js';
import { compareText, type CanonicalEntry, type ClientCall, type Outcome } from './checker.js';
import type { KeyVersion } from './key-table.js';

/** A client call that reads or writes keys, with its outcome. */
interface KvCall extends ClientCall {
  returned: Returned | undefined;
  /** Whether to omit the call, because it was rejected or has neither an effect nor a reply. */
  isOmitted: boolean;
}

interface Returned {
  readonly atMs: number;
  readonly answer: Answer;
}

/**
 * A call may be split into several operations. Part n gets the id n * PART + the call's id, which
 * no other call has.
 */
const PART = 1_000_000;

/** Returns the id of the client call that a history operation came from. */
export function callOf(id: number): number {
  return id % PART;
}

/**
 * The key history as clients saw it, without rejected calls and failed or stale reads. As in etcd's
 * robustness tests, the log shortens the search. A write with an unknown outcome took effect by the
 * time that a node first applied it, or never if no entry has its value. A delete with an unknown
 * outcome is matched to a delete in the log that no reply accounts for, or else had no effect. A
 * range becomes one read per key at the returned revision, so keys can be searched separately.
 */
export class KvHistory {
  readonly #context: HistoryContext;
  readonly #calls = new Map<number, KvCall>();
  /** Every key that a get, put, delete or transaction of the workload has named. */
  readonly #keys = new Set<string>();
  /** The deletes in the log, which are matched to calls at the end of the run. */
  readonly #unclaimed = new UnclaimedDeletes();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  onCalled(asked: ClientCall): void {
    if (isOfNoModel(asked.call)) return;
    this.#calls.set(asked.operation, { ...asked, returned: undefined, isOmitted: false });
    this.#noteKeys(asked.call);
  }

  onReturned({ operation }: ClientCall, outcome: Outcome): void {
    const made = this.#calls.get(operation);
    if (made === undefined) return;
    if (outcome.type === 'answered') {
      made.returned = { atMs: this.#context.probe.trueMs, answer: outcome.answer };
    } else made.isOmitted = outcome.class !== 'indeterminate' || isRead(made.call);
  }

  followEntry(entry: CanonicalEntry): void {
    this.#unclaimed.follow(entry);
  }

  /**
   * Returns the history for the linearizability checker. Call it once, at the end of the run,
   * because it matches deletes with unknown outcomes to log entries and each entry matches only
   * once.
   */
  operations(): readonly KvOperation[] {
    const operations: KvOperation[] = [];
    const claimed = this.#claimedRevisions();
    for (const made of this.#calls.values()) {
      if (made.isOmitted) continue;
      if (made.returned !== undefined) this.#addAnswered(operations, made, made.returned);
      else if (isDelete(made.call)) this.#addUnknownDelete(operations, made, claimed);
      else if (!isRead(made.call)) this.#addUnknown(operations, made);
    }
    return operations;
  }

  /** A logged delete that matches no call. Call `operations` first. */
  unmatchedDelete(): LoggedDelete | undefined {
    return this.#unclaimed.firstUnmatched(this.#claimedRevisions());
  }

  /** Returns the revisions that replies to deletes report as having deleted a key. */
  #claimedRevisions(): ReadonlySet<number> {
    const claimed = new Set<number>();
    for (const { returned } of this.#calls.values()) {
      const answer = returned?.answer;
      // If nothing was deleted, the reply has the revision that it read, not one that it created.
      if (answer?.type === 'deleted' && answer.deleted > 0) claimed.add(answer.revision);
    }
    return claimed;
  }

  #noteKeys(call: Call): void {
    if (call.type === 'get' || call.type === 'put' || call.type === 'delete') {
      this.#keys.add(call.key);
    } else if (call.type === 'transact') {
      for (const { key } of call.compares) this.#keys.add(key);
      for (const key of call.reads) this.#keys.add(key);
      for (const { key } of call.writes) this.#keys.add(key);
    }
  }

  #addAnswered(operations: KvOperation[], made: KvCall, { atMs, answer }: Returned): void {
    const { call } = made;
    if (answer.type === 'page' && call.type === 'range') {
      const seen = new Map(answer.records.map((record) => [record.key, record]));
      const { revision } = answer;
      this.#keysIn(call).forEach((key, part) => {
        const output = { type: 'get', record: shown(seen.get(key)), revision } as const;
        operations.push(toOperation(made, part + 1, { type: 'get', key }, { atMs, output }));
      });
    } else {
      const isCut = answer.type === 'deleted' && answer.more === true;
      const last = isCut ? lastOf([...this.#deletedAt(answer.revision)]) : undefined;
      const input = this.#inputOf(call, last);
      if (input === undefined) return;
      operations.push(toOperation(made, 0, input, { atMs, output: this.#outputOf(input, answer) }));
    }
  }

  /** Adds a write with an unknown outcome, if the log shows that it took effect. */
  #addUnknown(operations: KvOperation[], made: KvCall): void {
    const { call } = made;
    const input = this.#inputOf(call);
    if (input === undefined) return;
    const written = firstWrite(call);
    const version = written === undefined ? undefined : this.#versionOf(written);
    if (version?.record === undefined) return;
    const { revision, appliedAtMs } = version;
    const output: KvOutput =
      input.type === 'txn'
        ? { type: 'txn', succeeded: true, revision }
        : { type: 'put', version: version.record.version, revision };
    const atMs = Math.max(made.callMs, appliedAtMs);
    operations.push(toOperation(made, 0, input, { atMs, output }));
  }

  #addUnknownDelete(operations: KvOperation[], made: KvCall, claimed: ReadonlySet<number>): void {
    const { call } = made;
    const asked = deletedKeys(call);
    const done = asked && this.#unclaimed.take(asked, made.callMs, claimed);
    if (done === undefined) return;
    const input = this.#inputOf(call, done.more ? lastOf(done.keys) : undefined);
    if (input === undefined) return;
    const { revision, appliedAtMs: atMs } = done;
    const output = this.#deletedOutput(input, { revision, deleted: done.keys.length });
    operations.push(toOperation(made, 0, input, { atMs, output }));
  }

  /**
   * Converts a call to the model's input. Returns undefined if the call touches no key or is split
   * into parts. `last` is the last deleted key of a range delete that stopped at the limit on keys
   * per log entry.
   */
  #inputOf(call: Call, last?: string): KvInput | undefined {
    switch (call.type) {
      case 'get':
      case 'delete':
        return { type: call.type, key: call.key };
      case 'put':
        return this.#put(call);
      case 'transact':
        return {
          type: 'txn',
          compare: call.compares.map(({ key, version: operand }) => {
            return { key, target: 'version', operator: '=', operand } as const;
          }),
          then: [
            ...call.reads.map((key): KvAction => ({ type: 'get', key })),
            ...call.writes.map((write) => this.#put(write)),
          ],
          else: [],
        };
      case 'delete-range': {
        const keys = this.#keysIn(call).filter((key) => last === undefined || key <= last);
        const deletes = keys.map((key): KvAction => ({ type: 'delete', key }));
        return { type: 'txn', compare: [], then: deletes, else: [] };
      }
      default:
        return undefined;
    }
  }

  /**
   * Converts a write to the model's put. If the log shows that the end of a lease deleted the
   * written value, the put also has the time of that deletion.
   */
  #put(write: Write): KvPut {
    const { key, value } = write;
    const version = this.#versionOf(write);
    if (version?.record?.lease === undefined) return { type: 'put', key, value };
    const versions = this.#context.log.keys.versions(version.key);
    const next = versions[versions.indexOf(version) + 1];
    const isTaken = next?.reason === 'lease-expired' || next?.reason === 'lease-revoked';
    if (next === undefined || !isTaken) return { type: 'put', key, value };
    return { type: 'put', key, value, leaseEndsFromMs: next.appliedAtMs };
  }

  #versionOf({ key, value }: Write): KeyVersion | undefined {
    return this.#context.log.keys.written(utf8ByteString(key), utf8ByteString(value));
  }

  #outputOf(input: KvInput, answer: Answer): KvOutput {
    switch (answer.type) {
      case 'record':
        return { type: 'get', record: shown(answer.record) };
      case 'written':
        return { type: 'put', version: answer.version, revision: answer.revision };
      case 'deleted':
        return this.#deletedOutput(input, answer);
      case 'transacted': {
        const { revision, succeeded, records } = answer;
        const results = succeeded ? resultsOf(input, records) : [];
        return { type: 'txn', succeeded, results, revision };
      }
      default:
        throw new Error('assertion failed: expected the result of a single-operation call');
    }
  }

  /**
   * Converts a delete's reply to the model's output. For a range, the log shows which keys were
   * deleted.
   */
  #deletedOutput(
    input: KvInput,
    { revision, deleted }: { readonly revision: number; readonly deleted: number },
  ): KvOutput {
    if (input.type !== 'txn') return { type: 'delete', deleted, revision };
    const gone = this.#deletedAt(deleted === 0 ? 0 : revision);
    const results = input.then.map(({ key }) => {
      return { type: 'delete', deleted: gone.has(key) ? 1 : 0 } as const;
    });
    return { type: 'txn', succeeded: true, results, revision };
  }

  #deletedAt(revision: number): ReadonlySet<string> {
    const gone = new Set<string>();
    for (const event of this.#context.log.keys.changesAt(revision)?.events ?? []) {
      if (event.type === 'delete') gone.add(event.key);
    }
    return gone;
  }

  /** The workload's keys in this range. */
  #keysIn({ start, end }: { readonly start: string; readonly end: string }): readonly string[] {
    return [...this.#keys].filter((key) => key >= start && key < end).sort(compareText);
  }
}

interface Write {
  readonly key: string;
  readonly value: string;
}

function toOperation(
  { operation, client: process, callMs }: KvCall,
  part: number,
  input: KvInput,
  { atMs: returnMs, output }: { readonly atMs: number; readonly output: KvOutput },
): KvOperation {
  const id = part * PART + operation;
  return { id, process, callMs, returnMs, input, output };
}

/** Whether the model excludes the call: stale reads, and calls that use other keys or none. */
function isOfNoModel(call: Call): boolean {
  switch (call.type) {
    case 'odd-transaction':
    case 'fence-advance':
    case 'resume':
    case 'checkpoint':
    case 'look':
    case 'past-range':
    case 'rely-on-lease':
    case 'other':
      return true;
    case 'get':
      return call.stale;
    default:
      return false;
  }
}

function isDelete({ type }: Call): boolean {
  return type === 'delete' || type === 'delete-range';
}

function deletedKeys(call: Call): DeletedKeys | undefined {
  if (call.type === 'delete') return { start: utf8ByteString(call.key), end: undefined };
  if (call.type !== 'delete-range') return undefined;
  return { start: utf8ByteString(call.start), end: utf8ByteString(call.end) };
}

/** Returns the call's first write. Calls are atomic, so it shows whether all writes happened. */
function firstWrite(call: Call): Write | undefined {
  if (call.type === 'put') return call;
  return call.type === 'transact' ? call.writes[0] : undefined;
}

function isRead({ type }: Call): boolean {
  return type === 'get' || type === 'range';
}

function lastOf(keys: readonly string[]): string | undefined {
  return keys.toSorted(compareText).at(-1);
}

/**
 * Returns the results of a transaction's steps. Its reads come first, and its puts have no recorded
 * result.
 */
function resultsOf(
  input: KvInput,
  records: readonly (SeenRecord | undefined)[],
): readonly KvActionOutput[] {
  if (input.type !== 'txn') return [];
  return input.then.map((action, position) =>
    action.type === 'get' ? toGetResult(records[position]) : ({ type: 'put' } as const),
  );
}

function toGetResult(record: SeenRecord | undefined): KvActionOutput {
  return { type: 'get', record: shown(record) };
}

function shown(record: SeenRecord | undefined): KvReplyRecord | undefined {
  if (record === undefined) return undefined;
  const { value, version, createRevision, modRevision } = record;
  return { value, version, createRevision, modRevision };
}

/** The target of a delete: one key, or the range [start, end). */
export interface DeletedKeys {
  readonly start: ByteString;
  readonly end: ByteString | undefined;
}

/** A log entry in which a client's command deleted keys. */
interface LoggedDelete {
  readonly revision: number;
  /** When a node first applied the entry, on the simulator's clock. */
  readonly appliedAtMs: number;
  readonly target: DeletedKeys;
  /** The deleted keys. One entry deletes at most `keysPerEntryMax` keys. */
  readonly keys: readonly ByteString[];
  /** Whether keys remained in the range because of `keysPerEntryMax`. */
  readonly more: boolean;
}

/**
 * Matches the deletes in the log to calls, because the log does not identify the call behind a
 * delete. Each call with an unknown outcome takes the first matching delete that no reply accounts
 * for; such calls are interchangeable. A delete that is left over ran twice, or ran although it was
 * reported as rejected.
 */
export class UnclaimedDeletes {
  readonly #logged: LoggedDelete[] = [];
  /** The logged deletes that `take` has matched to a call. */
  readonly #taken = new Set<LoggedDelete>();

  /** Records the entry if its command is a delete that removed keys. */
  follow({ logged, result, changes, appliedAtMs }: CanonicalEntry): void {
    const target = logged === undefined ? undefined : keysOfCommand(logged.command);
    if (target === undefined || changes === undefined) return;
    const { revision, events } = changes;
    const keys = events.flatMap((event) => (event.type === 'delete' ? [event.key] : []));
    const more = result.type === 'delete-range' && result.more;
    this.#logged.push({ revision, appliedAtMs, target, keys, more });
  }

  /**
   * Takes a delete that matches a call made at `callMs`, if any. `claimed` holds the revisions that
   * replies already account for.
   */
  take(asked: DeletedKeys, callMs: number, claimed: ReadonlySet<number>): LoggedDelete | undefined {
    const found = this.#logged.find(
      (one) =>
        one.appliedAtMs >= callMs &&
        one.target.start === asked.start &&
        one.target.end === asked.end &&
        !claimed.has(one.revision) &&
        !this.#taken.has(one),
    );
    if (found !== undefined) this.#taken.add(found);
    return found;
  }

  /** The first delete that no reply or call accounts for. */
  firstUnmatched(claimed: ReadonlySet<number>): LoggedDelete | undefined {
    return this.#logged.find((one) => !claimed.has(one.revision) && !this.#taken.has(one));
  }
}

function keysOfCommand(command: LoggedCommand['command']): DeletedKeys | undefined {
  if (command.type === 'delete') return { start: command.key, end: undefined };
  if (command.type === 'delete-range') return { start: command.start, end: command.end };
  return undefined;
}
