import { lastIndex, type NodeId, type RaftState } from '@raftd/raft';
import type { WriteTime } from './write-time.js';

/** The leader's measurements of one member's progress in storing entries. */
interface Track {
  /** The highest index that the member is known to have stored. */
  match: number;
  /**
   * The lowest index that was probed. Searching for a peer's last matching entry counts as
   * progress.
   */
  probed: number;
  /** When the member last had every entry, or last made progress toward having them. */
  movedAtMs: number;
  readonly writeTime: WriteTime;
}

/** Measures how long a leader's entries have waited. On other nodes, all times are 0. */
export class ReplicationProgress {
  /** Keyed by Raft's record of the member, which a new term or a rejoin replaces. */
  readonly #tracks = new WeakMap<object, Track>();
  readonly #byId = new Map<NodeId, Track>();
  /** The leader's last index at earlier times, oldest first, until that index commits. */
  #uncommitted: { readonly lastIndex: number; readonly atMs: number }[] = [];
  #nowMs = 0;
  readonly #newWriteTime: () => WriteTime;

  constructor(newWriteTime: () => WriteTime) {
    this.#newWriteTime = newWriteTime;
  }

  /** The age of the oldest uncommitted entry. */
  get uncommittedMs(): number {
    return this.#nowMs - (this.#uncommitted[0]?.atMs ?? this.#nowMs);
  }

  /** How long the member has lacked entries without coming closer to storing them. */
  waitingMs(id: NodeId): number {
    return this.#nowMs - (this.#byId.get(id)?.movedAtMs ?? this.#nowMs);
  }

  /** How long the member usually takes to store more entries. */
  writeMs(id: NodeId): number {
    return this.#byId.get(id)?.writeTime.usualMs ?? 0;
  }

  /** The longest of the member's usual write time, its last write time and its current wait. */
  longestMs(id: NodeId): number {
    const lastMs = this.#byId.get(id)?.writeTime.lastMs ?? 0;
    return Math.max(this.writeMs(id), lastMs, this.waitingMs(id));
  }

  /** Records that the member has received more of a large frame or a snapshot. */
  noteProgress(id: NodeId): void {
    const track = this.#byId.get(id);
    if (track !== undefined) track.movedAtMs = this.#nowMs;
  }

  /** Updates the measurements from Raft's state. Called on every tick. */
  observe(state: Readonly<RaftState>, nowMs: number): void {
    const { role, log, commitIndex, options, persistence } = state;
    this.#nowMs = nowMs;
    this.#byId.clear();
    if (!this.#tracks.has(role)) this.#uncommitted = [];
    if (role.type !== 'leader') return;
    const last = lastIndex(log);
    const uncommitted = this.#uncommitted;
    while (uncommitted[0] && uncommitted[0].lastIndex <= commitIndex) uncommitted.shift();
    if (last > (uncommitted.at(-1)?.lastIndex ?? commitIndex))
      uncommitted.push({ lastIndex: last, atMs: nowMs });
    this.#follow(role, { id: options.id, match: persistence.durableIndex, next: last }, last);
    for (const progress of role.progress) this.#follow(progress, progress, last);
  }

  /** Updates a member's `Track` from its match index and next index. */
  #follow(
    key: object,
    { id, match, next }: { readonly id: NodeId; readonly match: number; readonly next: number },
    last: number,
  ): void {
    const track = this.#tracks.get(key) ?? {
      match,
      probed: next,
      movedAtMs: this.#nowMs,
      writeTime: this.#newWriteTime(),
    };
    if (match > track.match) track.writeTime.add(this.#nowMs - track.movedAtMs);
    if (match === last || match > track.match || next < track.probed) track.movedAtMs = this.#nowMs;
    track.match = match;
    track.probed = Math.min(track.probed, next);
    this.#tracks.set(key, track);
    this.#byId.set(id, track);
  }
}
