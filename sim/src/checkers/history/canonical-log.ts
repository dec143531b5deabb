import {
  type CommandResult,
  decodeCommand,
  type LeaseId,
  type LoggedCommand,
  type Settings,
} from '@raftd/protocol';
import type { MachineApplied, StateSeen, StormEvent } from '../../harnesses/storm/events.js';
import type { StormProfile } from '../../harnesses/storm/plan.js';
import {
  formatTime,
  type ReportViolation,
  type CanonicalEntry,
  describeCommand,
  type HistoryProbe,
  type StormChecker,
} from './checker.js';
import { ElectionTable } from './election-table.js';
import { KeyTable } from './key-table.js';
import { LeaseTable } from './lease-table.js';
import { isSameBytes, isSameContent } from './same-content.js';

/**
 * The sequence of entries that all nodes must apply. Detects a node that applies different bytes
 * (I7), or the same bytes with a different outcome (L5).
 */
export class CanonicalLog implements StormChecker {
  readonly ids = ['I7', 'L5', 'C25'] as const;
  readonly wants = ['machine-applied', 'state-seen'] as const;
  readonly keys: KeyTable = new KeyTable();
  readonly leases: LeaseTable = new LeaseTable((lease) => this.#attachedCount(lease));
  readonly elections: ElectionTable = new ElectionTable(this.leases);
  readonly #probe: HistoryProbe;
  readonly #broken: ReportViolation;
  readonly #entries: CanonicalEntry[] = [];
  /** The checkers that receive each entry. */
  readonly #readers: StormChecker[] = [];
  /** The first state checksum that any node reported for each log index. */
  readonly #states = new Map<number, StateSeen>();
  /** The results of executed requests, by session and sequence. */
  readonly #executedResults = new Map<string, Map<number, CommandResult>>();
  #clusterTimeMs = 0;
  #settings: Settings | undefined;

  constructor(probe: HistoryProbe, broken: ReportViolation) {
    this.#probe = probe;
    this.#broken = broken;
  }

  /** Registers a checker that receives each entry. Checkers are called in registration order. */
  read(reader: StormChecker): void {
    this.#readers.push(reader);
  }

  get lastIndex(): number {
    return this.#entries.length;
  }

  /** Cluster time of the last entry. */
  get clusterTimeMs(): number {
    return this.#clusterTimeMs;
  }

  /** The cluster's settings, once it is initialized. */
  get settings(): Settings | undefined {
    return this.#settings;
  }

  observe(event: StormEvent): void {
    if (event.type === 'state-seen') this.#compareState(event);
    if (event.type !== 'machine-applied') return;
    const known = this.#entries[event.index - 1];
    if (known === undefined) this.#extend(event);
    else this.#compare(known, event);
  }

  /** Appends an entry that no node has applied before, and passes it to the checkers and tables. */
  #extend(event: MachineApplied): void {
    const { index, node } = event;
    if (index !== this.#entries.length + 1) {
      const expected = this.#entries.length + 1;
      this.#broken(
        'I7',
        `${node} applied entry ${index} before any node applied entry ${expected}`,
      );
      return;
    }
    const entry = this.#toEntry(event);
    this.#entries.push(entry);
    for (const reader of this.#readers) reader.onEntry?.(entry);
    this.#followRevision(entry);
    this.leases.follow(entry);
    this.elections.follow(entry);
    this.keys.follow(entry);
    for (const reader of this.#readers) reader.afterEntry?.(entry);
  }

  #toEntry(event: MachineApplied): CanonicalEntry {
    const { index, node, payload, result, changes } = event;
    if (event.clusterTimeMs > this.#clusterTimeMs) this.#clusterTimeMs = event.clusterTimeMs;
    const logged = readCommand(payload);
    if (logged?.command.type === 'initialize') this.#settings ??= logged.command.settings;
    const firstResult = this.#firstResult(logged, result);
    return {
      index,
      node,
      appliedAtMs: this.#probe.trueMs,
      stampMs: event.clusterTimeMs,
      clusterTimeMs: this.#clusterTimeMs,
      payload,
      logged,
      isRepeat: firstResult !== undefined,
      firstResult,
      result,
      changes,
      events: changes?.events ?? [],
      leasesGone: event.leasesGone,
    };
  }

  /** Returns the first result if the request has run before. Otherwise records `result`. */
  #firstResult(
    logged: LoggedCommand | undefined,
    result: CommandResult,
  ): CommandResult | undefined {
    if (logged?.stamp === undefined || !needsDeduplication(logged)) return undefined;
    const { session, sequence } = logged.stamp;
    const ran = this.#executedResults.get(session) ?? new Map<number, CommandResult>();
    const first = ran.get(sequence);
    if (first !== undefined || wasRejected(result)) return first;
    this.#executedResults.set(session, ran.set(sequence, result));
    return undefined;
  }

  /** Checks that snapshots at the same index have the same state. */
  #compareState(event: StateSeen): void {
    const { node, index, checksum } = event;
    const known = this.#states.get(index);
    if (known === undefined) this.#states.set(index, event);
    else if (known.checksum !== checksum) {
      this.#broken('L5', `${node} and ${known.node} have different states after entry ${index}`);
    }
  }

  /** The number of keys and campaigns that end with a lease. */
  #attachedCount(lease: LeaseId): number {
    let weight = this.keys.keyCountOfLease(lease);
    for (const { grants, queue } of this.elections.all()) {
      for (const grant of grants.values()) if (grant.lease === lease) weight += 1;
      for (const waiting of queue.values()) if (waiting.lease === lease) weight += 1;
    }
    return weight;
  }

  #followRevision({ index, changes }: CanonicalEntry): void {
    const { lastRevision } = this.keys;
    if (changes === undefined || changes.revision === lastRevision + 1) return;
    const jump = `from revision ${lastRevision} to ${changes.revision}`;
    this.#broken('C25', `entry ${index} moved ${jump}; revisions must increase by one`);
  }

  /** Checks that a node applied the same entry, with the same outcome, as the first node did. */
  #compare(known: CanonicalEntry, event: MachineApplied): void {
    const { node, index } = event;
    if (!isSameBytes(known.payload, event.payload) || known.stampMs !== event.clusterTimeMs) {
      const first =
        `${known.node} applied ${describeEntry(known)} ` + `(${formatTime(known.appliedAtMs)})`;
      const other = describeCommand(readCommand(event.payload));
      const second = `${node} applied ${other}, stamped ${event.clusterTimeMs} ms`;
      this.#broken('I7', `at index ${index} ${first}, and ${second}`);
      return;
    }
    const isAlike =
      isSameContent(known.result, event.result) && isSameContent(known.changes, event.changes);
    if (isAlike) return;
    const what = `entry ${index}, ${describeEntry(known)}`;
    const outcomes = `${outcomeOf(known)} on ${known.node} and ${outcomeOf(event)} on ${node}`;
    this.#broken('L5', `${what}, had different results: ${outcomes}`);
  }
}

const NOT_RUN: ReadonlySet<string> = new Set([
  'SESSION_EXPIRED',
  'STALE_REQUEST',
  'SESSION_WINDOW_FULL',
  'REPLY_DROPPED',
]);

/** Whether deduplication rejected the command or had already dropped its reply. */
export function wasRejected(result: CommandResult): boolean {
  if (result.type !== 'refused') return false;
  const { refusal } = result;
  const hasNoSession = refusal.code === 'CAPACITY_REACHED' && refusal.what === 'sessionsMax';
  return hasNoSession || NOT_RUN.has(refusal.code);
}

/**
 * Whether the command must take effect at most once. Renewals are never deduplicated, and closing a
 * session twice is harmless.
 */
export function needsDeduplication({ command }: LoggedCommand): boolean {
  return command.type !== 'lease-renew' && command.type !== 'session-close';
}

function readCommand(payload: Uint8Array): LoggedCommand | undefined {
  if (payload.length === 0) return undefined;
  const decoded = decodeCommand(payload);
  // The state machine reports undecodable entries with a more specific assertion.
  return decoded.ok ? decoded.value : undefined;
}

function describeEntry({ logged, stampMs }: CanonicalEntry): string {
  return `${describeCommand(logged)}, stamped ${stampMs} ms`;
}

function outcomeOf({ result, changes }: Pick<MachineApplied, 'result' | 'changes'>): string {
  const revision = changes === undefined ? 'no changes' : `revision ${changes.revision}`;
  const count = changes === undefined ? '' : ` with ${changes.events.length} changes`;
  const code = result.type === 'refused' ? ` ${result.refusal.code}` : '';
  return `${result.type}${code}, ${revision}${count},`;
}

/** The state that all history checkers of one simulation run share. */
export interface HistoryContext {
  readonly probe: HistoryProbe;
  readonly profile: StormProfile;
  readonly log: CanonicalLog;
  /** Reports a violation by throwing, unless the invariant is disabled for this run. */
  readonly broken: ReportViolation;
}
