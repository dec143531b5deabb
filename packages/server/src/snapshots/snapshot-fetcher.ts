import type { MemberAddress } from '@raftd/protocol';
import type { Snapshot, SnapshotFetch } from '@raftd/raft';
import type { Clock, Logger, PeerTransport, Ports, SnapshotResult, Storage } from '../ports.js';
import type { SnapshotWriter } from './snapshot-ports.js';

interface Fetching {
  readonly fetch: SnapshotFetch;
  cancel: () => void;
  /** Identifies the disk operation that the download waits for. */
  writing: object | undefined;
}

/**
 * A snapshot part that was received but not written yet. The sender's flow control limits the
 * number of such parts.
 */
interface Arrived {
  readonly bytes: Uint8Array;
  /** Tells the transport that the part has been handled, so that the peer can send more. */
  readonly taken: () => void;
}

/**
 * The delay before retrying a failed download, by cause. Without a delay, every heartbeat would
 * trigger a new attempt.
 */
const RETRY_MS = { peer: 500, ownDisk: 10_000 } as const;

/**
 * Downloads a snapshot from the leader and passes it to the replica once it is durable. An
 * interrupted download resumes when the same snapshot is offered again.
 */
export class SnapshotFetcher {
  readonly #storage: Storage;
  readonly #peers: PeerTransport;
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #addressOf: (id: MemberAddress['id']) => string | undefined;
  readonly #onFetched: (snapshot: Snapshot) => void;
  readonly #onPart: (from: MemberAddress['id']) => void;
  #fetching: Fetching | undefined;
  #retryAtMs = 0;

  constructor(
    ports: Pick<Ports, 'storage' | 'peers' | 'clock' | 'log'>,
    addressOf: (id: MemberAddress['id']) => string | undefined,
    onFetched: (snapshot: Snapshot) => void,
    onPart: (from: MemberAddress['id']) => void,
  ) {
    this.#storage = ports.storage;
    this.#peers = ports.peers;
    this.#clock = ports.clock;
    this.#log = ports.log;
    this.#addressOf = addressOf;
    this.#onFetched = onFetched;
    this.#onPart = onPart;
  }

  /** Identifies the disk operation that the download waits for, if any. */
  get pendingWrite(): object | undefined {
    return this.#fetching?.writing;
  }

  /**
   * Starts a download when the leader offers a snapshot. A running download from that node
   * continues even if the offer is for a newer snapshot, because the leader keeps the log entries
   * after the older one.
   */
  fetch(fetch: SnapshotFetch): void {
    if (this.#fetching?.fetch.from === fetch.from) return;
    const address = this.#addressOf(fetch.from);
    if (address === undefined || this.#clock.monotonicMs() < this.#retryAtMs) return;
    this.stop();
    const fetching: Fetching = { fetch, cancel: () => undefined, writing: {} };
    this.#fetching = fetching;
    this.#storage.snapshots.resume(fetch.snapshot, (error, writer) => {
      if (this.#fetching !== fetching) return;
      if (writer === undefined)
        this.#fail('ownDisk', error?.message ?? 'the snapshot file could not be opened');
      else this.#receive(fetching, writer, { id: fetch.from, address });
    });
  }

  /** Cancels the download and keeps its parts for the next attempt. */
  stop(): void {
    this.#fetching?.cancel();
    this.#fetching = undefined;
  }

  #receive(fetching: Fetching, writer: SnapshotWriter, from: MemberAddress): void {
    const { snapshot } = fetching.fetch;
    const { index } = snapshot;
    this.#log.info(
      { event: 'snapshot_fetch_started', index, from: from.id, part: writer.parts },
      'fetching a snapshot',
    );
    fetching.writing = undefined;
    const arrived: Arrived[] = [];
    const writeNext = (): void => {
      const [next] = arrived;
      fetching.writing = next;
      if (next === undefined) return;
      writer.write(next.bytes, (error) => {
        if (this.#fetching !== fetching) return;
        if (error !== undefined) {
          this.#fail('ownDisk', error.message);
          return;
        }
        arrived.shift();
        next.taken();
        writeNext();
      });
    };
    const { cancel } = this.#peers.fetchSnapshot({
      from,
      position: snapshot,
      fromPart: writer.parts,
      onPart: (_part, bytes, taken) => {
        this.#onPart(from.id);
        arrived.push({ bytes, taken });
        if (arrived.length === 1) writeNext();
      },
      onEnd: (result) => this.#onEnd(fetching, writer, result),
    });
    fetching.cancel = cancel;
  }

  #onEnd(fetching: Fetching, writer: SnapshotWriter, result: SnapshotResult): void {
    if (this.#fetching !== fetching) return;
    if (result.type === 'failed') {
      this.#fail('peer', result.error.message);
      return;
    }
    if (writer.checksum !== result.checksum || writer.parts !== result.parts) {
      writer.abort();
      this.#fail('peer', 'the downloaded snapshot has the wrong checksum or number of parts');
      return;
    }
    fetching.writing = {};
    writer.finish((error) => {
      if (this.#fetching !== fetching) return;
      if (error !== undefined) {
        this.#fail('ownDisk', error.message);
        return;
      }
      this.#fetching = undefined;
      this.#onFetched(fetching.fetch.snapshot);
    });
  }

  #fail(whose: keyof typeof RETRY_MS, reason: string): void {
    this.stop();
    this.#retryAtMs = this.#clock.monotonicMs() + RETRY_MS[whose];
    this.#log.warn({ event: 'snapshot_fetch_failed', reason }, 'failed to fetch a snapshot');
  }
}
