import type { MemberAddress, SnapshotRequest } from '@raftd/protocol';
import type { Snapshot, SnapshotFetch } from '@raftd/raft';
import type { NodeFault } from '../faults.js';
import type { NodeHistory } from '../history/node-history.js';
import type { ServerLimits } from '../options.js';
import type { Ports, SnapshotStream } from '../ports.js';
import type { Replica } from '../replica/replica.js';
import { SnapshotFetcher } from './snapshot-fetcher.js';
import { SnapshotMaker } from './snapshot-maker.js';
import { SnapshotRestorer } from './snapshot-restorer.js';
import { serveSnapshot } from './snapshot-serving.js';

export interface SnapshotsHandlers {
  readonly addressOf: (id: MemberAddress['id']) => string | undefined;
  /** The state machine is now at the snapshot's index. */
  readonly onRestored: (snapshot: Snapshot) => void;
  /** A part of a snapshot has arrived. */
  readonly onReceiving: (from: MemberAddress['id']) => void;
  /** Snapshots cannot be written, and the log is near its size limit. */
  readonly onFailing: () => void;
  readonly onFault: (fault: NodeFault) => void;
  readonly history: NodeHistory;
}

/** Coordinates creating, fetching, restoring and serving snapshots (§5). */
export class Snapshots {
  readonly #ports: Ports;
  readonly #history: NodeHistory;
  readonly #maker: SnapshotMaker;
  readonly #restorer: SnapshotRestorer;
  readonly #fetcher: SnapshotFetcher;

  constructor(ports: Ports, limits: ServerLimits, replica: Replica, handlers: SnapshotsHandlers) {
    this.#ports = ports;
    this.#maker = new SnapshotMaker(ports, limits, replica, handlers.history, handlers.onFailing);
    this.#history = handlers.history;
    this.#restorer = new SnapshotRestorer(ports, handlers);
    const install = (snapshot: Snapshot): void => replica.installSnapshot(snapshot);
    this.#fetcher = new SnapshotFetcher(ports, handlers.addressOf, install, handlers.onReceiving);
  }

  /** Identifies the disk operation that a download waits for. */
  get pendingWrite(): object | undefined {
    return this.#fetcher.pendingWrite;
  }

  /** The log size at which the leader rejects commands. */
  get logCapBytes(): number {
    return this.#maker.logCapBytes;
  }

  /** Starts a snapshot if one is due. Called on every tick. */
  observe(nowMs: number): void {
    this.#maker.observe(nowMs);
  }

  restore(snapshot: Snapshot): void {
    this.#maker.stop();
    this.#restorer.restore(snapshot);
  }

  fetch(fetch: SnapshotFetch): void {
    this.#fetcher.fetch(fetch);
  }

  /** Answers a peer's request for a snapshot or for event history. */
  serve(request: SnapshotRequest, stream: SnapshotStream): void {
    if (this.#history.serve(request, stream)) return;
    serveSnapshot(this.#ports.storage, request, stream, (error) => {
      const details = { index: request.position.index, error: error.message };
      this.#ports.log.error(
        { event: 'snapshot_read_failed', ...details },
        'failed to read a snapshot; a new one will replace it',
      );
      this.#maker.replaceDamaged();
    });
  }

  stop(): void {
    this.#maker.stop();
    this.#restorer.stop();
    this.#fetcher.stop();
    this.#history.stop();
  }
}
