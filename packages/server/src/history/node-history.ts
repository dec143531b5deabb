import type { MemberAddress, SnapshotRequest } from '@raftd/protocol';
import type { ServerLimits } from '../options.js';
import type { Ports, SnapshotStream } from '../ports.js';
import { HistoryFetcher, isHistoryRequest, serveHistory } from './history-transfer.js';
import { History } from './history.js';
import { PastReads } from './past-reads.js';
import { StoredHistory } from './stored-history.js';

export interface HistoryHandlers {
  /** Schedules a loop iteration. */
  readonly wake: () => void;
  /** The members to copy missing history from. Empty while this node is catching up. */
  readonly peers: () => readonly MemberAddress[];
}

/** Connects the parts of a node's history. */
export class NodeHistory {
  /** The recent changes in memory and the older ones on disk, from which watches resume. */
  readonly changes: History;
  readonly pastReads: PastReads;
  readonly #ports: Ports;
  readonly #stored: StoredHistory;
  readonly #fetcher: HistoryFetcher;

  constructor(limits: ServerLimits, ports: Ports, { wake, peers }: HistoryHandlers) {
    const stored = new StoredHistory(ports.storage.history, limits, ports);
    this.changes = new History(limits, stored, wake);
    this.pastReads = new PastReads(this.changes, stored, limits, ports.timers, wake);
    this.#ports = ports;
    this.#stored = stored;
    this.#fetcher = new HistoryFetcher(stored, ports, peers);
  }

  /** Starts to copy missing history if that is due. Called in each loop iteration. */
  observe(): void {
    this.#fetcher.observe();
  }

  /** Calls `done` once the changes so far are durable, or cannot be written. */
  flush(done: () => void): void {
    this.#stored.flush(done);
  }

  /** Answers a peer's request for history. Returns false if it asks for a snapshot. */
  serve(request: SnapshotRequest, stream: SnapshotStream): boolean {
    if (!isHistoryRequest(request)) return false;
    serveHistory(this.#stored, this.#ports, request, stream);
    return true;
  }

  stop(): void {
    this.#fetcher.stop();
    this.pastReads.stop();
    this.#stored.stop();
  }
}
