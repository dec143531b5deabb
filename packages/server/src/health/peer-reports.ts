import type { PeerReport, StateCheck } from '@raftd/protocol';
import type { Membership, NodeId } from '@raftd/raft';
import type { Ports } from '../ports.js';

/** The interval of reports. It is below the stall time, so a leader learns why a member stalls. */
const REPORT_EVERY_MS = 1_000;

/** A peer that has been silent for this long is unreachable. One lost report is not enough. */
export const REACHABLE_MS: number = 3 * REPORT_EVERY_MS;

/** The shorter interval for a learner, and for a node that is receiving a large frame. */
const AWAITED_EVERY_MS = 250;

/** Unknown free disk space counts as unlimited, so that it does not block writes. */
const UNLIMITED_BYTES = Number.MAX_SAFE_INTEGER;

interface OwnHealth {
  readonly writingMs: number;
  /** Whether the node can store entries promptly. */
  readonly isHealthy: boolean;
}

/** Exchanges free disk space, health and state checksums with peers. */
export class PeerReports {
  readonly #self: NodeId;
  readonly #ports: Pick<Ports, 'storage' | 'peers'>;
  /** Each member's last report. It is kept, because it may explain why the member has exited. */
  readonly #lastReports = new Map<NodeId, { readonly report: PeerReport; readonly atMs: number }>();
  /** The peers from which part of a frame or snapshot has arrived since the last report. */
  readonly #receivingFrom = new Set<NodeId>();
  /** The most bytes received of an unfinished frame from each peer, since the log last changed. */
  readonly #receivedFrameBytes = new Map<
    NodeId,
    { readonly logEnd: string; readonly bytes: number }
  >();
  /** The incarnation of each member. When it changes, the member's last report is dropped. */
  #disks = new Map<NodeId, string>();
  /** This node's own health, as last measured. */
  #own: OwnHealth = { writingMs: 0, isHealthy: true };
  /** Undefined until the disk has answered. */
  #freeBytes: number | undefined;
  /** This node's latest state checksum, which its reports include. */
  #checked: StateCheck | undefined;
  #nowMs = 0;
  /** When the next periodic report is due. */
  #dueMs = 0;
  #sentAtMs = 0;
  /** Whether a query for the disk's free space is in progress. */
  #isQuerying = false;
  #stopped = false;

  constructor(self: NodeId, ports: Pick<Ports, 'storage' | 'peers'>) {
    this.#self = self;
    this.#ports = ports;
  }

  /** Free space on the local disk, if known. */
  get freeBytes(): number | undefined {
    return this.#freeBytes === UNLIMITED_BYTES ? undefined : this.#freeBytes;
  }

  /** The member's last known free space. */
  freeBytesOf(id: NodeId): number {
    const known = id === this.#self ? this.#freeBytes : this.#lastReports.get(id)?.report.freeBytes;
    return known ?? UNLIMITED_BYTES;
  }

  /** The peer's last report, if that is recent. */
  recent(id: NodeId): PeerReport | undefined {
    const last = this.#lastReports.get(id);
    return last && this.#nowMs - last.atMs <= REACHABLE_MS ? last.report : undefined;
  }

  /** Whether the peer says that it can store entries promptly. Undefined if it says nothing. */
  isHealthy(id: NodeId): boolean | undefined {
    return this.recent(id)?.health.healthy.includes(id);
  }

  /**
   * Sends this node's report once a second. Sends it sooner if the node's health has changed, or if
   * the leader could otherwise mistake a delay for a stall.
   */
  observe(nowMs: number, { configuration, voters }: Membership, own: OwnHealth): void {
    // Forget the report of a member that was removed, or has rejoined with a new disk.
    const disks = new Map(configuration.members.map(({ id, incarnation }) => [id, incarnation]));
    for (const id of this.#lastReports.keys())
      if (!disks.has(id) || disks.get(id) !== this.#disks.get(id)) this.#lastReports.delete(id);
    this.#disks = disks;
    const hasChanged = own.isHealthy !== this.#own.isHealthy;
    this.#nowMs = nowMs;
    this.#own = own;
    const isAwaited = this.#receivingFrom.size > 0 || !voters.includes(this.#self);
    if (hasChanged || (isAwaited && nowMs - this.#sentAtMs >= AWAITED_EVERY_MS)) this.#send();
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + REPORT_EVERY_MS;
    // Queries to a hung disk must neither pile up nor stop the reports.
    if (this.#isQuerying) return this.#send();
    this.#isQuerying = true;
    this.#ports.storage.freeBytes((bytes) => {
      this.#isQuerying = false;
      this.#freeBytes = bytes ?? UNLIMITED_BYTES;
      this.#send();
    });
  }

  /** Sends a new state checksum immediately and repeats it in later reports. */
  checked(check: StateCheck): void {
    this.#checked = check;
    this.#send();
  }

  /** Reports to the peers that this node's disk is full. Called just before the node exits. */
  diskFilled(): void {
    this.#freeBytes = 0;
    this.#own = { writingMs: 0, isHealthy: false };
    this.#send();
  }

  /**
   * Records that `bytes` of an unfinished frame have arrived. Bytes that are sent again after a
   * reconnection do not count as progress. `logEnd` identifies this node's term and last log index.
   */
  onReceiving(from: NodeId, bytes: number, logEnd: string): void {
    const receivedFrameBytes = this.#receivedFrameBytes.get(from);
    if (receivedFrameBytes?.logEnd === logEnd && bytes <= receivedFrameBytes.bytes) return;
    this.#receivedFrameBytes.set(from, { logEnd, bytes });
    this.#receivingFrom.add(from);
  }

  /** Records that a snapshot part has arrived, which the next report shows as progress. */
  onSnapshotPart(from: NodeId): void {
    this.#receivedFrameBytes.delete(from);
    this.#receivingFrom.add(from);
  }

  onReport(from: NodeId, report: PeerReport): void {
    this.#lastReports.set(from, { report, atMs: this.#nowMs });
  }

  stop(): void {
    this.#stopped = true;
  }

  #send(): void {
    // Send nothing until the free space is measured, because a leader promotes a learner by it.
    if (this.#stopped || this.#freeBytes === undefined) return;
    const healthy = [...this.#lastReports.keys()].filter((id) => this.isHealthy(id));
    if (this.#own.isHealthy) healthy.push(this.#self);
    const receivingFrom = [...this.#receivingFrom];
    this.#receivingFrom.clear();
    this.#sentAtMs = this.#nowMs;
    this.#ports.peers.report({
      type: 'peer-report',
      freeBytes: this.#freeBytes,
      checked: this.#checked,
      health: { writingMs: Math.round(this.#own.writingMs), receivingFrom, healthy },
    });
  }
}
