import {
  byteString,
  type ByteString,
  type ChangeEvent,
  type CommandResult,
  type Compare,
  type EtcdTxn,
  type KeyRecord,
  type LeaseId,
  type LoggedCommand,
  type Operation,
  type OperationResult,
  type RefusalCode,
  type Revision,
  type Settings,
} from '@raftd/protocol';
import { type HistoryContext, wasRejected } from './canonical-log.js';
import {
  formatTime,
  compareText,
  type CanonicalEntry,
  describeCommand,
  type StormChecker,
} from './checker.js';
import type { KeyTable } from './key-table.js';
import type { LeaseTable } from './lease-table.js';
import { isSameContent } from './same-content.js';

type Command = LoggedCommand['command'];

/** A command that reads or writes keys. */
type KeyCommand = Extract<Command, { readonly type: 'put' | 'delete' | 'delete-range' | 'txn' }>;

/** The expected changes and result of an entry. */
interface KeyEffects {
  readonly events: readonly ChangeEvent[];
  readonly result: CommandResult;
}

export function isKeyCommand(command: Command): command is KeyCommand {
  const { type } = command;
  return type === 'put' || type === 'delete' || type === 'delete-range' || type === 'txn';
}

/**
 * Converts an etcd transaction to raftd's own command. It handles only what the workload sends:
 * version comparisons, gets and puts.
 */
export function asNative({ compares, success }: EtcdTxn): KeyCommand {
  return {
    type: 'txn',
    compares: compares.map(({ start: key, operator, operand }) => ({
      target: 'version',
      key,
      operator,
      operand: Number(operand),
    })),
    success: success.flatMap((step): Operation[] => {
      if (step.type === 'range') return [{ type: 'get', key: step.start }];
      return step.type === 'put' && step.value ? [{ ...step, value: step.value }] : [];
    }),
    failure: [],
    guards: [],
  };
}

/**
 * Computes the effects of an accepted key command, independently of the state machine's code.
 * `entryMax` is the number of keys that one entry may touch.
 */
function keyEffects(table: KeyTable, command: KeyCommand, entryMax: number): KeyEffects {
  const draft = new Draft(table, entryMax);
  if (command.type !== 'txn') {
    const told = draft.run(command);
    const { revision, events } = draft;
    return { events, result: { ...told, revision } as CommandResult };
  }
  const succeeded = isEveryTrue(table, command.compares);
  const results = (succeeded ? command.success : command.failure).map((one) => draft.run(one));
  const { revision, events } = draft;
  return { events, result: { type: 'txn', revision, succeeded, results } };
}

function isEveryTrue(table: KeyTable, compares: readonly Compare[]): boolean {
  return compares.every((compare) => isTrue(table, compare));
}

/** The state of the keys while an entry is being applied. */
class Draft {
  readonly events: ChangeEvent[] = [];
  readonly #table: KeyTable;
  readonly #entryMax: number;
  /** The revision that the entry gets if it changes a key. */
  readonly #next: Revision;
  /** The keys that this entry has changed. Undefined marks a deletion. */
  readonly #changed = new Map<ByteString, KeyRecord | undefined>();

  constructor(table: KeyTable, entryMax: number) {
    this.#table = table;
    this.#entryMax = entryMax;
    this.#next = (table.lastRevision + 1) as Revision;
  }

  /** An entry's changes share one revision. Without changes, it keeps the previous one. */
  get revision(): Revision {
    return this.events.length === 0 ? ((this.#next - 1) as Revision) : this.#next;
  }

  run(operation: Operation): OperationResult {
    switch (operation.type) {
      case 'get':
        return { type: 'get', record: this.#at(operation.key) };
      case 'put':
        return { type: 'put', version: this.#put(operation) };
      case 'delete':
        return { type: 'delete', deleted: this.#delete(operation.key) };
      case 'delete-range': {
        const { start, end } = operation;
        const there = this.#keysIn(start, end);
        const taken = there.slice(0, this.#entryMax);
        for (const key of taken) this.#delete(key);
        const more = there.length > taken.length;
        return { type: 'delete-range', deleted: taken.length, more };
      }
      default:
        return operation satisfies never;
    }
  }

  #at(key: ByteString): KeyRecord | undefined {
    return this.#changed.has(key) ? this.#changed.get(key) : this.#table.current(key)?.record;
  }

  #put({ key, value, lease }: Extract<Operation, { readonly type: 'put' }>): number {
    const before = this.#at(key);
    const version = (before?.version ?? 0) + 1;
    const createRevision = before?.createRevision ?? this.#next;
    const record = { key, value, createRevision, modRevision: this.#next, version, lease };
    this.#changed.set(key, record);
    this.events.push({ type: 'put', record, previous: before });
    return version;
  }

  #delete(key: ByteString): 0 | 1 {
    const previous = this.#at(key);
    if (previous === undefined) return 0;
    this.#changed.set(key, undefined);
    this.events.push({ type: 'delete', key, reason: 'user', previous });
    return 1;
  }

  #keysIn(start: ByteString, end: ByteString | undefined): readonly ByteString[] {
    const known = new Set(this.#table.keysIn(start, end));
    for (const key of this.#changed.keys()) {
      if (key >= start && (end === undefined || key < end)) known.add(key);
    }
    return [...known].filter((key) => this.#at(key) !== undefined).sort(compareText);
  }
}

/**
 * Evaluates a comparison. A missing key has version and revisions 0, and differs from every value.
 */
function isTrue(table: KeyTable, compare: Compare): boolean {
  const record = table.current(compare.key)?.record;
  switch (compare.target) {
    case 'value':
      if (record === undefined) return compare.operator === '!=';
      return isInOrder(byteString(record.value), compare.operator, byteString(compare.operand));
    case 'version':
      return isInOrder(record?.version ?? 0, compare.operator, compare.operand);
    case 'create-revision':
      return isInOrder(record?.createRevision ?? 0, compare.operator, compare.operand);
    case 'mod-revision':
      return isInOrder(record?.modRevision ?? 0, compare.operator, compare.operand);
    default:
      return compare satisfies never;
  }
}

function isInOrder<Item extends string | number>(
  one: Item,
  operator: Compare['operator'],
  other: Item,
): boolean {
  switch (operator) {
    case '=':
      return one === other;
    case '!=':
      return one !== other;
    case '<':
      return one < other;
    case '>':
      return one > other;
    default:
      return operator satisfies never;
  }
}

/** The error codes that `keyRefusal` can predict. Other checkers verify the remaining codes. */
const KEY_REFUSALS: ReadonlySet<RefusalCode> = new Set<RefusalCode>([
  'LEASE_NOT_FOUND',
  'LEASE_ENDING',
  'CAPACITY_REACHED',
  'LIMIT_EXCEEDED',
]);

interface Tables {
  readonly keys: KeyTable;
  readonly leases: LeaseTable;
}

/**
 * Computes why a key command with valid guards must be rejected. A key that two steps of a
 * transaction touch counts twice toward the limit.
 */
function keyRefusal(
  tables: Tables,
  command: KeyCommand,
  settings: Settings,
): RefusalCode | undefined {
  const isReplaced = command.instances?.some(
    ({ lease }) => !tables.leases.targetOf(command, lease),
  );
  if (isReplaced === true) return 'LEASE_NOT_FOUND';
  if (command.type === 'put') return putRefusal(tables, command, settings, 0);
  if (command.type !== 'txn') return undefined;
  const steps = isEveryTrue(tables.keys, command.compares) ? command.success : command.failure;
  let touched = 0;
  const bound = new Map<LeaseId, number>();
  for (const step of steps) {
    if (step.type === 'put' && step.lease !== undefined) {
      const before = bound.get(step.lease) ?? 0;
      const refusal = putRefusal(tables, step, settings, before);
      if (refusal !== undefined) return refusal;
      bound.set(step.lease, before + 1);
    }
    touched += weightOf(tables, step);
    if (touched > settings.keysPerEntryMax) return 'LIMIT_EXCEEDED';
  }
  return undefined;
}

function putRefusal(
  { keys, leases }: Tables,
  { key, lease: id }: Extract<Operation, { readonly type: 'put' }>,
  { keysPerLeaseMax }: Settings,
  boundBefore: number,
): RefusalCode | undefined {
  if (id === undefined) return undefined;
  const lease = leases.get(id);
  if (lease === undefined) return 'LEASE_NOT_FOUND';
  if (lease.isEnding) return 'LEASE_ENDING';
  if (keys.current(key)?.record?.lease === id) return undefined;
  return keys.keyCountOfLease(id) + boundBefore >= keysPerLeaseMax ? 'CAPACITY_REACHED' : undefined;
}

/** The number of keys that a step counts towards `keysPerEntryMax`. */
function weightOf({ keys }: Tables, step: Operation): number {
  if (step.type !== 'delete-range') return 1;
  const there = keys.keysIn(step.start, step.end);
  return there.filter((key) => keys.current(key)?.record !== undefined).length;
}

/**
 * I15: a command on keys must have the effects and result that the preceding log entries imply. The
 * checker computes them from its own copy of the state, because comparing replicas would miss a bug
 * that they all share. Other checkers cover fencing tokens on writes (C3) and the end of leases
 * (L6, L7, L11).
 */
export function keyCommandsMatchModel({ log, broken }: HistoryContext): StormChecker {
  /**
   * The current entry's violation. It is reported last, because other checkers are more specific.
   */
  let sentence: string | undefined;
  const wrong = (entry: CanonicalEntry, what: string): void => {
    const which = `entry ${entry.index}, ${describeCommand(entry.logged)},`;
    sentence = `${which} (${formatTime(entry.appliedAtMs)}) ${what}`;
  };

  const check = (entry: CanonicalEntry, command: KeyCommand): void => {
    const { settings } = log;
    if (settings === undefined) return;
    const { result, changes, events } = entry;
    const refusal = keyRefusal(log, command, settings);
    if (result.type === 'refused') {
      const { code } = result.refusal;
      if (changes !== undefined) {
        return wrong(entry, `was refused with ${code} but changed the state`);
      }
      if (code === refusal || !KEY_REFUSALS.has(code)) return;
      const due = refusal === undefined ? 'success' : `${refusal}`;
      return wrong(entry, `was refused with ${code}; expected ${due}`);
    }
    if (refusal !== undefined) {
      return wrong(entry, `succeeded; expected it to be refused with ${refusal}`);
    }
    const due = keyEffects(log.keys, command, settings.keysPerEntryMax);
    if (!isSameContent(events, due.events)) {
      const did = describeEvents(events);
      return wrong(entry, `had the effect: ${did}; expected: ${describeEvents(due.events)}`);
    }
    if (isSameContent(result, due.result)) return;
    const told = `returned ${describeResult(result)}`;
    wrong(entry, `${told}; expected ${describeResult(due.result)}`);
  };

  /**
   * Checks the changes of an etcd transaction. The checkers of reads and replies cover its result.
   */
  const checkEtcd = (entry: CanonicalEntry, txn: EtcdTxn): void => {
    const { events } = keyEffects(log.keys, asNative(txn), Number.POSITIVE_INFINITY);
    const due = entry.result.type === 'refused' ? [] : events;
    if (isSameContent(entry.events, due)) return;
    wrong(
      entry,
      `had the effect: ${describeEvents(entry.events)}; expected: ${describeEvents(due)}`,
    );
  };

  return {
    ids: ['I15'],
    onEntry: (entry) => {
      const { logged, isRepeat, result, events } = entry;
      if (logged === undefined || isRepeat || wasRejected(result)) return;
      if (isKeyCommand(logged.command)) return check(entry, logged.command);
      if (logged.command.type === 'etcd-txn') return checkEtcd(entry, logged.command.txn);
      const stray = events.find(isWrite);
      if (stray !== undefined)
        wrong(entry, `is not a write, but had the effect: ${describeEvents([stray])}`);
    },
    afterEntry: () => {
      if (sentence === undefined) return;
      const told = sentence;
      sentence = undefined;
      broken('I15', told);
    },
  };
}

/** Whether only a key command can cause this event. */
function isWrite(event: ChangeEvent): boolean {
  return event.type === 'put' || (event.type === 'delete' && event.reason === 'user');
}

function describeEvents(events: readonly ChangeEvent[]): string {
  return events.length === 0 ? 'no change' : events.map(describeEvent).join(', ');
}

function describeEvent(event: ChangeEvent): string {
  if (event.type === 'delete') return `delete ${event.key}`;
  if (event.type !== 'put') return event.type;
  const { key, version, createRevision, modRevision, lease } = event.record;
  const since = `created at ${createRevision}, modified at ${modRevision}`;
  return `put ${key} (version ${version}, ${since}${lease === undefined ? '' : `, on ${lease}`})`;
}

function describeResult(result: CommandResult): string {
  return JSON.stringify(result, (_, value: unknown) =>
    value instanceof Uint8Array ? byteString(value) : value,
  );
}
