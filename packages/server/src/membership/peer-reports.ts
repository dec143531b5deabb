import type { PeerReport, StateCheck } from '@raftd/protocol';
import type { NodeId } from '@raftd/raft';
import type { PeerTransport, Ports, StateMachine, Storage } from '../ports.js';

const REPORT_EVERY_MS = 1_000;

/**
 * A peer's report expires after this time, so that a dead member's full disk cannot block writes.
 */
const REPORT_COUNTS_MS = 5 * REPORT_EVERY_MS;

/** Free space that every voter needs in addition to one snapshot and a full log. */
const SPARE_BYTES = 256 * 1024 * 1024;

/** Unknown free disk space counts as unlimited, so that it does not block writes. */
const UNLIMITED_BYTES = Number.MAX_SAFE_INTEGER;

interface Heard {
  readonly freeBytes: number;
  readonly atMs: number;
}

/** Exchanges free disk space and state checksums with peers. */
export class PeerReports {
  readonly #self: NodeId;
  readonly #machine: StateMachine;
  readonly #storage: Storage;
  readonly #peers: PeerTransport;
  readonly #heard = new Map<NodeId, Heard>();
  #freeBytes: number | undefined;
  #shortOfSpace: NodeId | undefined;
  #checked: StateCheck | undefined;
  /**
   * When to report next. Undefined during a disk query, so that queries to a hung disk do not pile
   * up.
   */
  #dueMs: number | undefined = 0;
  #stopped = false;

  constructor(self: NodeId, ports: Pick<Ports, 'machine' | 'storage' | 'peers'>) {
    this.#self = self;
    this.#machine = ports.machine;
    this.#storage = ports.storage;
    this.#peers = ports.peers;
  }

  /** Free space on the local disk, if known. */
  get freeBytes(): number | undefined {
    return this.#freeBytes;
  }

  /**
   * A voter whose disk, as of the last tick, has no room for another snapshot plus a log of the
   * maximum size. While such a voter exists, writes are rejected, so that no disk fills up.
   */
  get shortOfSpace(): NodeId | undefined {
    return this.#shortOfSpace;
  }

  /**
   * Looks for a voter that is low on disk space. Once a second, also sends this node's free space
   * to its peers.
   */
  observe(nowMs: number, voters: readonly NodeId[], logCapBytes: number): void {
    for (const [id, { atMs }] of this.#heard) {
      if (nowMs - atMs > REPORT_COUNTS_MS) this.#heard.delete(id);
    }
    // All members have the same state, so this node's state size also tells how much disk space
    // each voter needs.
    const needed = this.#machine.sizeBytes + logCapBytes + SPARE_BYTES;
    this.#shortOfSpace = voters.find((id) => this.#freeBytesOf(id) < needed);
    if (this.#dueMs === undefined || nowMs < this.#dueMs) return;
    this.#dueMs = undefined;
    this.#storage.freeBytes((bytes) => {
      this.#dueMs = nowMs + REPORT_EVERY_MS;
      this.#freeBytes = bytes;
      this.#send();
    });
  }

  /** Sends a new state checksum immediately and repeats it in later reports. */
  checked(check: StateCheck): void {
    this.#checked = check;
    this.#send();
  }

  onReport(from: NodeId, { freeBytes }: PeerReport, nowMs: number): void {
    this.#heard.set(from, { freeBytes, atMs: nowMs });
  }

  stop(): void {
    this.#stopped = true;
  }

  #freeBytesOf(id: NodeId): number {
    const known = id === this.#self ? this.#freeBytes : this.#heard.get(id)?.freeBytes;
    return known ?? UNLIMITED_BYTES;
  }

  #send(): void {
    if (this.#stopped) return;
    const freeBytes = this.#freeBytes ?? UNLIMITED_BYTES;
    this.#peers.report({ type: 'peer-report', freeBytes, checked: this.#checked });
  }
}
