import {
  byteString,
  type CommandResult,
  type ErrorCode,
  ERRORS,
  isErrorCode,
  type KeyRecord,
  type LoggedCommand,
  type OperationResult,
  utf8ByteString,
} from '@raftd/protocol';
import type {
  Answer,
  RecordedCompare,
  TxnStep,
  Call,
  OperationReturned,
  SeenRecord,
  TxnStepResult,
} from '../../harnesses/storm/events.js';
import { describeOutcome } from '../../report/describe-event.js';
import { type HistoryContext, wasRejected } from './canonical-log.js';
import {
  formatTime,
  describeCaller,
  type CanonicalEntry,
  type ClientCall,
  describeCommand,
  nameEntry,
  type Outcome,
  type StormChecker,
} from './checker.js';
import type { KeyVersion } from './key-table.js';
import { checkpointKey } from './checkpoints.js';
import { isSameContent } from './same-content.js';

/** Identifies a write by its key and unique value. */
export function writeName(key: string, value: string): string {
  return `${key}\0${value}`;
}

/**
 * I14: across retries and failovers, a write takes effect at most once: exactly as reported if it
 * succeeded, and never if it was rejected. It uses the requested lease. A repeated request gets its
 * first reply. Deletes have no unique value, so `linearizability.ts` counts them at the end.
 */
export class ExactlyOnce implements StormChecker {
  readonly ids = ['I14'] as const;
  readonly #context: HistoryContext;
  /** The call behind each write, by `writeName`. */
  readonly #writers = new Map<string, ClientCall>();
  /** The rejections that clients received. */
  readonly #rejections = new Map<ClientCall, string>();
  /** The key version that each write created, by `writeName`. */
  readonly #written = new Map<string, KeyVersion>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  onCalled(asked: ClientCall): void {
    for (const name of writesOf(asked.call)) this.#writers.set(name, asked);
  }

  onEntry(entry: CanonicalEntry): void {
    const { index, appliedAtMs, result, firstResult, changes } = entry;
    if (firstResult === undefined) return;
    const again = `entry ${index}, ${describeCommand(entry.logged)}, (${formatTime(appliedAtMs)})`;
    if (changes !== undefined) {
      const what = `${changes.events.length} changes at revision ${changes.revision}`;
      this.#broken(`${again} is a duplicate request but was applied again: ${what}`);
    } else if (!wasRejected(result) && !isSameContent(result, firstResult)) {
      this.#broken(`${again} is a duplicate request but returned a different result`);
    }
  }

  afterEntry(entry: CanonicalEntry): void {
    for (const event of entry.events) {
      if (event.type !== 'put') continue;
      const version = this.#context.log.keys.current(event.record.key);
      // If a transaction deletes a key that it has put, the put does not count as a write.
      if (version?.record !== undefined) this.#onWritten(version);
    }
  }

  #onWritten(version: KeyVersion): void {
    const name = writeName(version.key, version.value);
    const earlier = this.#written.get(name);
    const asked = this.#writers.get(name);
    this.#written.set(name, version);
    if (earlier !== undefined && earlier.index !== version.index) {
      const and = `by ${where(earlier)} and again by ${where(version)}`;
      this.#broken(`${describeWrite(version, asked)} was written ${and}`);
    }
    if (asked === undefined) return;
    this.#expectRequestedLease(version, asked);
    const denied = this.#rejections.get(asked);
    if (denied === undefined) return;
    const told = `after its client was told: ${denied}`;
    this.#broken(`${describeWrite(version, asked)} was written by ${where(version)}, ${told}`);
  }

  #expectRequestedLease(version: KeyVersion, { client, operation, call }: ClientCall): void {
    const bound = version.record?.lease;
    const asked = call.type === 'put' ? call.lease : undefined;
    if (bound === asked) return;
    const what = `${version.key} = ${version.value} was written by ${where(version)}`;
    const wanted = `${client} (operation ${operation}) asked for ${asked ?? 'no lease'}`;
    this.#broken(`${what} bound to ${bound ?? 'no lease'}; ${wanted}`);
  }

  onReturned(asked: ClientCall, outcome: Outcome): void {
    if (outcome.type === 'answered') this.#onAnswered(asked, outcome.answer);
    else if (outcome.class !== 'indeterminate') {
      this.#onRejected(asked, `${outcome.class}, ${outcome.code}`);
    }
  }

  #onAnswered(asked: ClientCall, answer: Answer): void {
    if (answer.type === 'written') {
      const { revision, version } = answer;
      for (const name of writesOf(asked.call)) this.#expectWritten(asked, name, revision, version);
    } else if (answer.type === 'transacted') {
      if (!answer.succeeded) return this.#onRejected(asked, 'a comparison failed');
      const { revision } = answer;
      for (const name of writesOf(asked.call))
        this.#expectWritten(asked, name, revision, undefined);
    } else if (answer.type === 'deleted') this.#expectDeleted(asked, answer);
  }

  #expectWritten(
    asked: ClientCall,
    name: string,
    revision: number,
    version: number | undefined,
  ): void {
    const written = this.#written.get(name);
    const stands = written?.record?.version;
    if (written?.revision === revision && (version === undefined || version === stands)) return;
    const answer = version === undefined ? `${revision}` : `${revision}, version ${version}`;
    const told = `returned revision ${answer} at ${formatTime(this.#context.probe.trueMs)}`;
    const log =
      written === undefined
        ? 'no node has applied it'
        : `the log has it at revision ${written.revision}, version ${stands ?? 0}`;
    this.#broken(`the write ${describeCaller(asked)} ${told}; ${log}`);
  }

  /**
   * Checks a delete that removed a key. The linearizability checker covers deletes that found
   * nothing.
   */
  #expectDeleted(asked: ClientCall, answer: Extract<Answer, { readonly type: 'deleted' }>): void {
    const { revision, deleted } = answer;
    if (deleted === 0) return;
    const changes = this.#context.log.keys.changesAt(revision)?.events ?? [];
    let found = 0;
    for (const event of changes) {
      if (event.type === 'delete' && event.reason === 'user' && isInScope(asked.call, event.key)) {
        found += 1;
      }
    }
    if (found === deleted) return;
    const told = `returned ${deleted} deleted at revision ${revision}`;
    this.#broken(
      `the delete ${describeCaller(asked)} ${told}; in the log that revision deletes ${found}`,
    );
  }

  #onRejected(asked: ClientCall, how: string): void {
    this.#rejections.set(asked, how);
    for (const name of writesOf(asked.call)) {
      const written = this.#written.get(name);
      if (written === undefined) continue;
      const told = `returned at ${formatTime(this.#context.probe.trueMs)}: ${how}`;
      this.#broken(`the write ${describeCaller(asked)} ${told}; but ${where(written)} wrote it`);
    }
  }

  #broken(sentence: string): void {
    this.#context.broken('I14', sentence);
  }
}

/** The `writeName` of each write that the call would make. */
function writesOf(call: Call): readonly string[] {
  switch (call.type) {
    case 'put':
      return [nameOf(call)];
    case 'transact':
      return call.writes.map(nameOf);
    case 'checkpoint': {
      const { election } = call.guarded;
      return [nameOf({ key: checkpointKey(election), value: JSON.stringify(call.value) })];
    }
    default:
      return [];
  }
}

function nameOf({ key, value }: { readonly key: string; readonly value: string }): string {
  return writeName(utf8ByteString(key), utf8ByteString(value));
}

function describeWrite({ key, value }: KeyVersion, asked: ClientCall | undefined): string {
  return `${key} = ${value}${asked === undefined ? '' : ` ${describeCaller(asked)}`}`;
}

function where({ index, revision, appliedAtMs }: KeyVersion): string {
  return `entry ${index} (revision ${revision}, ${formatTime(appliedAtMs)})`;
}

function isInScope(call: Call, key: string): boolean {
  if (call.type === 'delete') return utf8ByteString(call.key) === key;
  if (call.type !== 'delete-range') return false;
  return key >= utf8ByteString(call.start) && key < utf8ByteString(call.end);
}

/** The calls whose replies `RepliesMatchLog` compares with the log. */
type Judged = Extract<Call, { readonly type: 'odd-transaction' | 'delete-range' }>;
type Command = LoggedCommand['command'];
type Txn = Extract<Command, { readonly type: 'txn' }>;

/**
 * I14 for transactions and range deletes, which have no unique value in the log. Each successful
 * call must match an entry with the same request and result. I15 checks the result itself. Calls
 * with equal requests and replies are interchangeable.
 */
export class RepliesMatchLog implements StormChecker {
  readonly ids = ['I14'] as const;
  readonly #context: HistoryContext;
  /** The applied transactions and range deletes, without duplicate requests. */
  readonly #candidateEntries: CanonicalEntry[] = [];

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  onEntry(entry: CanonicalEntry): void {
    const { type } = entry.result;
    if (entry.isRepeat) return;
    if (type === 'txn' || type === 'delete-range') this.#candidateEntries.push(entry);
  }

  onReturned(asked: ClientCall, outcome: Outcome): void {
    const { call, floorIndex } = asked;
    if (call.type !== 'odd-transaction' && call.type !== 'delete-range') return;
    if (outcome.type !== 'answered') return;
    let alike: CanonicalEntry | undefined;
    for (let place = this.#candidateEntries.length - 1; place >= 0; place -= 1) {
      const entry = this.#candidateEntries[place];
      if (entry === undefined || entry.index <= floorIndex) break;
      if (!isAskedBy(entry.logged?.command, call)) continue;
      if (isToldBy(entry.result, outcome.answer)) return;
      alike = entry;
    }
    const told =
      `returned at ${formatTime(this.#context.probe.trueMs)}: ` + `${describeOutcome(outcome)}`;
    const log =
      alike === undefined
        ? 'no node has applied the request since it was sent'
        : `${nameEntry(alike)} applied it with a different result`;
    this.#context.broken('I14', `the ${call.type} ${describeCaller(asked)} ${told}; ${log}`);
  }
}

/** Whether a logged command has the same content as the client's call. */
function isAskedBy(command: Command | undefined, call: Judged): boolean {
  if (call.type === 'delete-range') {
    return command?.type === 'delete-range' && isSameRange(command, call);
  }
  return (
    command?.type === 'txn' &&
    isAlike(command.compares, call.compares, isSameCompare) &&
    isAlike(command.success, call.then, isSameStep) &&
    isAlike(command.failure, call.otherwise, isSameStep)
  );
}

function isSameCompare(one: Txn['compares'][number], asked: RecordedCompare): boolean {
  if (one.key !== utf8ByteString(asked.key) || one.operator !== asked.operator) return false;
  if (one.target !== 'value' || asked.target !== 'value') {
    return one.target === asked.target && one.operand === asked.operand;
  }
  return byteString(one.operand) === utf8ByteString(asked.operand);
}

function isSameStep(one: Txn['success'][number], asked: TxnStep): boolean {
  if (one.type === 'delete-range' || asked.type === 'delete-range') {
    return one.type === 'delete-range' && asked.type === one.type && isSameRange(one, asked);
  }
  if (one.type !== asked.type || one.key !== utf8ByteString(asked.key)) return false;
  if (one.type !== 'put' || asked.type !== 'put') return true;
  return byteString(one.value) === utf8ByteString(asked.value) && one.lease === asked.lease;
}

function isSameRange(
  one: { readonly start: string; readonly end: string | undefined },
  asked: { readonly start: string; readonly end: string },
): boolean {
  return one.start === utf8ByteString(asked.start) && one.end === utf8ByteString(asked.end);
}

/** Whether the reply that the client got equals the entry's result. */
function isToldBy(result: CommandResult, answer: Answer): boolean {
  if (result.type === 'delete-range' && answer.type === 'deleted') {
    const { revision, deleted, more } = answer;
    return result.revision === revision && result.deleted === deleted && result.more === more;
  }
  return (
    result.type === 'txn' &&
    answer.type === 'steps' &&
    result.revision === answer.revision &&
    result.succeeded === answer.succeeded &&
    isAlike(result.results, answer.steps, isSameResult)
  );
}

function isSameResult(one: OperationResult, seen: TxnStepResult): boolean {
  switch (one.type) {
    case 'put':
      return seen.type === 'put' && one.version === seen.version;
    case 'delete':
      return seen.type === 'delete' && one.deleted === seen.deleted;
    case 'delete-range':
      return seen.type === one.type && one.deleted === seen.deleted && one.more === seen.more;
    case 'get':
      return seen.type === 'get' && isSameRecord(one.record, seen.record);
    default:
      return one satisfies never;
  }
}

function isSameRecord(one: KeyRecord | undefined, seen: SeenRecord | undefined): boolean {
  if (one === undefined || seen === undefined) return one === seen;
  return (
    one.key === utf8ByteString(seen.key) &&
    byteString(one.value) === utf8ByteString(seen.value) &&
    one.version === seen.version &&
    one.createRevision === seen.createRevision &&
    one.modRevision === seen.modRevision &&
    one.lease === seen.lease
  );
}

function isAlike<One, Other>(
  ones: readonly One[],
  others: readonly Other[],
  isSame: (one: One, other: Other) => boolean,
): boolean {
  return (
    ones.length === others.length &&
    ones.every((one, place) => {
      const other = others[place];
      return other !== undefined && isSame(one, other);
    })
  );
}

type Failed = Extract<OperationReturned['outcome'], { readonly type: 'failed' }>;

/**
 * Error codes that the client may report as `rejected` (the call had no effect), although the
 * protocol's `ERRORS` table gives them another class. The client knows that there was no effect if
 * the session had expired before a call's only attempt, or if a campaign timed out and was
 * withdrawn.
 */
const SURELY_NOT: ReadonlySet<ErrorCode> = new Set(['SESSION_EXPIRED', 'TIMEOUT']);

/** Codes that may be indeterminate: a call during `close()`, or a checkpoint on a lost grant. */
const MAYBE: ReadonlySet<ErrorCode> = new Set(['CLIENT_CLOSED', 'LEADERSHIP_LOST']);

/**
 * The `invalid` errors that are allowed. The workload sends only valid requests, but a watch may
 * ask for events that were already discarded.
 */
const INVALID_ALLOWED: ReadonlySet<ErrorCode> = new Set(['COMPACTED']);

/**
 * The error that is expected for certain calls, by call name. In order, the causes are a compacted
 * revision, a lease id that is in use, and a permission that is already revoked.
 */
const EXPECTED: Readonly<Partial<Record<string, ErrorCode>>> = {
  'past-range': 'INVALID_ARGUMENT',
  'named-lease': 'LEASE_EXISTS',
  'auth-change': 'INVALID_ARGUMENT',
};

/**
 * The error for a transaction that is too large for one entry. It is allowed only in runs that
 * lower `keysPerEntryMax`.
 */
const TOO_MUCH = 'LIMIT_EXCEEDED';

/** Codes for abandoned requests, which a pending call must never get. */
const NEVER_TOLD: ReadonlySet<ErrorCode> = new Set(['STALE_REQUEST']);

/** An abort rejects with the caller's own reason, which is not in the error table. */
const ABORTED = 'ABORTED';

/** C20: every failed call has a documented error code and a class allowed for that code. */
export function errorsDocumented({ broken, profile }: HistoryContext): StormChecker {
  const hasSmallEntries = profile.tight?.settings.keysPerEntryMax !== undefined;
  const expected = new Map<number, ErrorCode | undefined>();
  let hasUsers = false;
  const isWrong = (code: ErrorCode, operation: number): boolean =>
    !INVALID_ALLOWED.has(code) &&
    code !== expected.get(operation) &&
    !(code === TOO_MUCH && hasSmallEntries) &&
    !(code === 'PERMISSION_DENIED' && hasUsers);

  const onFailed = ({ client, operation }: OperationReturned, failed: Failed): void => {
    const { code } = failed;
    const what = `operation ${operation} of ${client} failed as ${failed.class} with ${code}`;
    if (code === ABORTED && failed.class === 'indeterminate') return;
    if (!isErrorCode(code)) broken('C20', `${what}, which is not a documented error code`);
    else if (NEVER_TOLD.has(code))
      broken('C20', `${what}: the client was still waiting for its first response`);
    else if (failed.class === 'invalid' && isWrong(code, operation)) {
      broken('C20', `${what}: the workload sends no invalid requests`);
    } else if (!isAllowed(code, failed.class)) {
      broken('C20', `${what}; the documented class is ${ERRORS[code].class}`);
    }
  };

  return {
    ids: ['C20'],
    wants: ['operation-invoked', 'operation-returned'],
    observe: (event) => {
      if (event.type === 'operation-invoked') {
        const { call, operation } = event;
        expected.set(operation, EXPECTED[call.type === 'other' ? call.name : call.type]);
        hasUsers ||= call.type === 'other' && call.name === 'auth-change';
      }
      if (event.type !== 'operation-returned' || event.outcome.type !== 'failed') return;
      onFailed(event, event.outcome);
    },
  };
}

function isAllowed(code: ErrorCode, given: Failed['class']): boolean {
  const row = ERRORS[code];
  if (given === row.class) return true;
  if (given === 'rejected') return SURELY_NOT.has(code);
  // A single attempt that failed with a retryable code may still have been applied.
  return (
    given === 'indeterminate' && row.class === 'rejected' && (row.retryable || MAYBE.has(code))
  );
}
