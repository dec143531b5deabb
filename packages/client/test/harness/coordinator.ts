import { Coordinator, DEFAULT_SETTINGS, FEATURE_LEVEL } from '@raftd/coordinator';
import type { Changes, ClientCommand, CommandResult, LoggedCommand, Stamp } from '@raftd/protocol';
import { commandCodec, snapshotCodec } from '@raftd/protocol';
import { START_WALL_MS } from './world.js';

const START_MS = 1_000;
const LIST_LIMIT = 10_000;

const PARTS = { acquire: ['lease-grant', 'campaign'], release: ['withdraw', 'lease-revoke'] };

/** Whether the command is of this type, or includes the work of such a command. */
export function does(command: { readonly type: string }, type: string): boolean {
  return command.type === type || PARTS[command.type]?.includes(type) === true;
}

/** Drives the real coordinator without Raft. Leases expire only when a test asks for it. */
export class TestCoordinator {
  readonly machine = new Coordinator({ codec: commandCodec, snapshotCodec });
  /** The client commands in order, except duplicates and commands of expired sessions. */
  readonly applied: ClientCommand[] = [];
  /** The changes that watches receive. */
  readonly history: Changes[] = [];
  compactedBelow = 1;
  /** Renewals that did not extend their lease. */
  superseded = 0;
  /** The speed of the cluster's clock relative to the test's clock. */
  clockRate = 1;
  readonly #now: () => number;
  readonly #stamps = new Map<string, Stamp>();

  constructor(now: () => number) {
    this.#now = now;
    // `tokenBase` is small so that tokens are easy to assert. The TTL limit is raised because one
    // test needs a TTL above the longest Node.js timer.
    const settings = { ...DEFAULT_SETTINGS, leaseTtlMaxMs: 2 ** 33 };
    const command = { type: 'initialize', tokenBase: 100n, settings, featureLevel: FEATURE_LEVEL };
    this.#append(commandCodec.encode({ stamp: undefined, command }));
  }

  get timeMs(): number {
    return START_MS + Math.floor(this.#now() * this.clockRate);
  }

  get revision(): number {
    return this.machine.revision;
  }

  get keys() {
    const { records } = this.machine.query({ type: 'range', start: '', limit: LIST_LIMIT });
    return new Map(records.map((record) => [record.key, record]));
  }

  get leases() {
    this.#append(); // Brings `remainingMs` up to date.
    const { leases } = this.machine.query({ type: 'lease-list', limit: LIST_LIMIT });
    return new Map(leases.map((record) => [record.lease, record]));
  }

  get withdrawn(): string[] {
    return this.applied.filter((one) => does(one, 'withdraw')).map((one) => one.campaignId);
  }

  election(election: string) {
    return this.machine.query({ type: 'election-show', election }).election;
  }

  apply(logged: LoggedCommand): CommandResult {
    const { stamp, command } = logged;
    const result = this.#append(commandCodec.encode(logged));
    if (['SESSION_EXPIRED', 'FEATURE_UNAVAILABLE'].includes(result.refusal?.code)) return result;
    if (result.type === 'lease-renew') {
      this.superseded += result.renewals.filter(({ applied }) => applied === false).length;
    }
    const id = `${stamp.session}/${stamp.sequence}`;
    if (command.type === 'lease-renew' || !this.#stamps.has(id)) this.applied.push(command);
    if (command.type !== 'lease-renew') this.#stamps.set(id, stamp);
    return result;
  }

  /** Applies a command from another session. Throws if it is refused. */
  execute(command: ClientCommand): void {
    const session = `other-${this.machine.appliedIndex}`;
    const stamp = { session, openedAtMs: this.timeMs, sequence: 1, mark: 1 };
    const result = this.#append(commandCodec.encode({ stamp, command }));
    if (result.type === 'refused') throw new Error(`${command.type}: ${result.refusal.code}`);
  }

  put(key: string, lease?: string): void {
    this.execute({ type: 'put', key, value: new Uint8Array(), lease, guards: [] });
  }

  /**
   * Evicts the election's leader. Unless `now` is set, the successor waits until the evicted leader
   * has stopped.
   */
  evict(election: string, { now = false } = {}): void {
    const expectToken = this.election(election).leader.token;
    this.execute({ type: 'election-evict', election, expectToken, now, reason: 'test' });
  }

  /**
   * Renews every lease from another session, with an attempt number that is `ahead` higher than the
   * lease's last one.
   */
  renewAll(ahead: number): void {
    for (const { lease, attempt } of this.leases.values()) {
      this.execute({ type: 'lease-renew', renewals: [{ lease, attempt: attempt + ahead }] });
    }
  }

  forget(): void {
    this.applied.length = 0;
    this.history.length = 0;
    this.compactedBelow = this.revision + 1;
    this.#stamps.clear();
  }

  /** Makes a change that watches never receive. */
  silently(change: () => void): void {
    const { length } = this.history;
    change();
    this.history.length = length;
  }

  /** Applies the expiries and other system commands that are due. */
  expire(): void {
    const due = this.machine.due(this.timeMs, START_WALL_MS + Math.floor(this.#now()));
    for (const payload of due) this.#append(payload);
  }

  /** Closes the clients' sessions, so that their next commands get SESSION_EXPIRED. */
  expireSessions(): void {
    for (const stamp of this.#stamps.values()) {
      this.#append(commandCodec.encode({ stamp, command: { type: 'session-close' } }));
    }
  }

  /** Ends one lease now, regardless of its remaining time. */
  endLease(lease: string, reason: 'lease-expired' | 'lease-revoked'): void {
    if (reason === 'lease-revoked') this.execute({ type: 'lease-revoke', lease });
    this.editLease(lease, { expiresAtMs: this.timeMs, renewals: 0 });
    const command = { type: 'expire-leases', leases: [{ lease, renewals: 0 }] };
    this.#append(commandCodec.encode({ stamp: undefined, command }));
  }

  /** Sets fields of a lease that no command sets directly, by restoring an edited snapshot. */
  editLease(id: string, fields: object): void {
    const snapshot = this.machine.snapshot();
    const restore = this.machine.beginRestore();
    for (let bytes = snapshot.next(); bytes !== undefined; bytes = snapshot.next()) {
      const part = snapshotCodec.decode(bytes).value;
      for (const { lease } of part.records ?? [])
        if (lease?.id === id) Object.assign(lease, fields);
      restore.add(snapshotCodec.encode(part));
    }
    restore.finish();
  }

  #append(payload = new Uint8Array()): CommandResult {
    const { machine } = this;
    const { result, changes } = machine.apply(machine.appliedIndex + 1, this.timeMs, payload);
    if (changes !== undefined) this.history.push(changes);
    return result;
  }
}
