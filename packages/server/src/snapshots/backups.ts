import { type ClientRequest, errorBody, type ErrorBody } from '@raftd/protocol';
import type { Snapshot } from '@raftd/raft';
import type { Checksum, Ports, StateMachine } from '../ports.js';
import type { Connection } from '../requests/connections.js';
import { limitReached } from '../requests/error-bodies.js';
import { freezeState } from './frozen-state.js';
import type { StateSnapshot } from './snapshot-ports.js';

type BackupRequest = Extract<ClientRequest, { readonly type: 'backup' }>;

/** An open snapshot that a client is downloading. */
interface Backup {
  readonly id: number;
  readonly state: StateSnapshot;
  readonly snapshot: Snapshot;
  /** Number of the part that was read last. */
  part: number;
  /** The content of the part that was read last. */
  bytes: Uint8Array;
  /** The running checksum of all parts up to `part`. */
  checksum: number;
  /** The next part, read ahead so that the last part can be flagged. */
  next: Uint8Array | undefined;
  askedAtMs: number;
}

/**
 * A backup is dropped if its client requests nothing for this long, because the backup's snapshot
 * keeps old versions of changed records in memory.
 */
const IDLE_MAX_MS = 60_000;

/**
 * Serves consistent backups. The client requests one part at a time, which bounds buffering. A
 * backup is released when its connection closes.
 */
export class Backups {
  readonly #machine: StateMachine;
  readonly #checksum: Checksum;
  readonly #openMax: number;
  readonly #snapshotPoint: () => Snapshot | undefined;
  readonly #open = new Map<Connection, Backup>();
  #lastId = 0;

  constructor(
    ports: Pick<Ports, 'machine' | 'checksum'>,
    openMax: number,
    snapshotPoint: () => Snapshot | undefined,
  ) {
    this.#machine = ports.machine;
    this.#checksum = ports.checksum;
    this.#openMax = openMax;
    this.#snapshotPoint = snapshotPoint;
  }

  /** Replies with one part of a backup. A request without an id starts a new backup. */
  answer(connection: Connection, request: BackupRequest, nowMs: number): void {
    const { requestId, id, part } = request;
    const backup = id === undefined ? this.#begin(connection, nowMs) : this.#find(connection, id);
    if ('code' in backup) {
      connection.replyError(requestId, backup);
      return;
    }
    backup.askedAtMs = nowMs;
    // Advance only for the next part. A client may request the same part again after a lost reply.
    if (part === backup.part + 1 && backup.next !== undefined) this.#advance(backup);
    if (part !== backup.part) {
      const message = `part ${part} was requested out of order, after part ${backup.part}`;
      const details = { field: 'part', part: backup.part };
      connection.replyError(requestId, errorBody('INVALID_ARGUMENT', message, details));
      return;
    }
    connection.reply(requestId, {
      type: 'backup-part',
      id: backup.id,
      snapshot: part === 0 ? backup.snapshot : undefined,
      bytes: backup.bytes,
      last: backup.next === undefined,
      checksum: backup.checksum,
    });
  }

  /** Releases the connection's backup, if it has one. */
  forget(connection: Connection): void {
    this.#open.get(connection)?.state.release();
    this.#open.delete(connection);
  }

  /** Releases the backups that have been idle for too long. Called on every tick. */
  sweep(nowMs: number): void {
    for (const [connection, { askedAtMs }] of this.#open) {
      if (nowMs - askedAtMs > IDLE_MAX_MS) this.forget(connection);
    }
  }

  stop(): void {
    for (const connection of this.#open.keys()) this.forget(connection);
  }

  #find(connection: Connection, id: number): Backup | ErrorBody {
    const backup = this.#open.get(connection);
    return backup?.id === id ? backup : GONE;
  }

  /** Starts a backup, replacing any that the connection has open. */
  #begin(connection: Connection, askedAtMs: number): Backup | ErrorBody {
    this.forget(connection);
    if (this.#open.size >= this.#openMax) {
      return limitReached('OVERLOADED', 'backups', this.#openMax);
    }
    const snapshot = this.#snapshotPoint();
    if (snapshot === undefined) return EMPTY;
    const state = freezeState(this.#machine, snapshot);
    const bytes = state.next() ?? new Uint8Array(0);
    this.#lastId += 1;
    const backup: Backup = {
      id: this.#lastId,
      state,
      snapshot,
      part: 0,
      bytes,
      checksum: this.#checksum(bytes, 0),
      next: state.next(),
      askedAtMs,
    };
    this.#open.set(connection, backup);
    return backup;
  }

  /** Moves the backup on to its next part, and updates the checksum. */
  #advance(backup: Backup): void {
    backup.part += 1;
    backup.bytes = backup.next ?? new Uint8Array(0);
    backup.checksum = this.#checksum(backup.bytes, backup.checksum);
    backup.next = backup.state.next();
  }
}

const GONE: ErrorBody = errorBody(
  'SNAPSHOT_GONE',
  'this backup is no longer open on this connection; restart the backup',
);

const EMPTY: ErrorBody = errorBody('UNAVAILABLE', 'this node has no state to back up yet');
