import type { AuthRecord } from '../auth/records.js';
import type { CommandResult } from '../commands/results.js';
import type { EtcdState } from '../etcd/types.js';
import type {
  Candidate,
  Counters,
  Fence,
  GrantEnd,
  LeaseFields,
  PermitsSource,
  SessionFields,
} from '../state/state.js';
import type {
  CampaignId,
  ElectionSettings,
  HandOver,
  KeyRecord,
  LeaderRecord,
  Pause,
} from '../types.js';

/**
 * The snapshot format version. Increment it if a release writes a new format without waiting for
 * the cluster to raise its feature level. Older releases then reject those snapshots. Also
 * increment `FEATURE_LEVEL` in that release: the new format changes the snapshot checksum, and
 * members that support different levels do not compare checksums.
 */
export const SNAPSHOT_FORMAT = 1;

/**
 * The first part of a snapshot (part 0). It holds the state's counters and the number of records of
 * each kind.
 */
export interface SnapshotHead extends Readonly<Counters> {
  readonly type: 'head';
  readonly format: typeof SNAPSHOT_FORMAT;
  /** This and the following fields count the snapshot's records of each kind. */
  readonly sessions: number;
  readonly leases: number;
  readonly elections: number;
  readonly fences: number;
  readonly handOvers: number;
  readonly keys: number;
}

/**
 * A part after the header. Its log index and part number are used to detect a missing part or a
 * part of another snapshot.
 */
export interface SnapshotRecords {
  readonly type: 'records';
  readonly appliedIndex: number;
  readonly part: number;
  readonly records: readonly SnapshotRecord[];
}

export type SnapshotPart = SnapshotHead | SnapshotRecords;

/**
 * Records appear in this order: sessions, leases, elections, fencing tokens of resources, history,
 * keys. A record with a long list, such as a session with its replies, holds only the number of
 * items. Each item follows as a separate record.
 */
export type SnapshotRecord =
  /** Users and roles. This record comes first, and is omitted if there are none. */
  | { readonly type: 'auth'; readonly auth: AuthRecord }
  /** The etcd API state, if that API has been used. This record comes before the sessions. */
  | { readonly type: 'etcd'; readonly etcd: EtcdState }
  | { readonly type: 'session'; readonly session: SessionFields; readonly replies: number }
  | {
      readonly type: 'reply';
      readonly sequence: number;
      /** Undefined if the command succeeded but its reply was not cached. */
      readonly result: CommandResult | undefined;
    }
  | { readonly type: 'lease'; readonly lease: LeaseFields; readonly campaignIds: number }
  | {
      readonly type: 'campaign-id';
      readonly campaignId: CampaignId;
      /** The campaign's election. Undefined if the campaign has ended or was withdrawn. */
      readonly election: string | undefined;
    }
  | {
      readonly type: 'election';
      readonly name: string;
      /** The exclusive holder. Unlike a shared holder, it is stored in the election's record. */
      readonly leader: LeaderRecord | undefined;
      readonly ending: GrantEnd | undefined;
      readonly vacantSinceMs: number | undefined;
      readonly pause: Pause | undefined;
      readonly refusedWrites: number;
      readonly settings: ElectionSettings;
      readonly permitsFrom?: PermitsSource | undefined;
      readonly delayedSinceMs: number | undefined;
      /**
       * The number of shared holders. Their records follow this one, oldest first, and then come
       * the records of the queued candidates.
       */
      readonly sharing: number;
      /** The number of queued candidates. */
      readonly queue: number;
    }
  | {
      readonly type: 'shared-grant';
      readonly leader: LeaderRecord;
      readonly ending: GrantEnd | undefined;
    }
  | { readonly type: 'candidate'; readonly candidate: Candidate }
  | { readonly type: 'fence'; readonly fence: Fence }
  /** History records of all elections, oldest first. */
  | { readonly type: 'hand-over'; readonly handOver: HandOver }
  | { readonly type: 'key'; readonly key: KeyRecord };

export type DecodedPart =
  | { readonly ok: true; readonly value: SnapshotPart }
  | { readonly ok: false; readonly error: { readonly message: string } };

/** Encodes snapshot parts. It is injected because `@raftd/protocol` owns the format. */
export interface SnapshotCodec {
  /** Must be deterministic, because replicas compare the bytes. */
  encode(part: SnapshotPart): Uint8Array;
  /** The result may refer to `bytes`, so the caller must not modify them. */
  decode(bytes: Uint8Array): DecodedPart;
}
