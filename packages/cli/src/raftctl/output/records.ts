import {
  bytesOf,
  type ElectionHistory,
  type ElectionRecord,
  type ElectionSettings,
  type HandOver,
  type HolderRecord,
  jsonBytes,
  type JsonBytes,
  type KeyRecord,
  type LeaderRecord,
  type LeaseRecord,
  type PastLeader,
} from '@raftd/protocol';

// The field names of `-o json` are part of the public API.

export interface JsonRecord {
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: string | null;
}

export function jsonRecord(
  record: Omit<KeyRecord, 'key' | 'lease'> & { key: Uint8Array; lease: string | undefined },
): JsonRecord {
  return {
    key: jsonBytes(record.key),
    value: jsonBytes(record.value),
    createRevision: record.createRevision,
    modRevision: record.modRevision,
    version: record.version,
    lease: record.lease ?? null,
  };
}

export interface JsonHolder {
  readonly candidate: string;
  readonly holder: string;
  readonly lease: string;
  /** A decimal string, as for all tokens in JSON. */
  readonly token: string;
  readonly grantedAt: string;
  /** True if the holder has been told to stop. Its token is already invalid. */
  readonly ending: boolean;
}

export interface JsonLeader extends JsonHolder {
  readonly metadata: JsonBytes;
}

function jsonHolder({
  candidate,
  holder,
  lease,
  token,
  grantedAtWallMs,
  ending,
}: HolderRecord): JsonHolder {
  const grantedAt = isoTime(grantedAtWallMs);
  return { candidate, holder, lease, token: token.toString(), grantedAt, ending };
}

export function jsonLeader(leader: LeaderRecord): JsonLeader {
  const { grantedAt, ending, ...names } = jsonHolder(leader);
  return { ...names, metadata: jsonBytes(leader.metadata), grantedAt, ending };
}

export function jsonElection(record: ElectionRecord): object {
  return {
    election: record.election,
    leader: record.leader === undefined ? null : jsonLeader(record.leader),
    holders: record.holders.map(jsonHolder),
    queue: record.queue.map(({ candidate, campaignId, lease, position, shared }) => {
      return { candidate, holder: campaignId, lease, position, shared };
    }),
    paused: record.paused,
    ...jsonSettings(record.settings),
  };
}

/** An election's settings as JSON. `permits` is null if the number of holders is unlimited. */
export function jsonSettings({ permits, lockDelayMs, prefixes }: ElectionSettings): object {
  const bound = prefixes.map((prefix) => jsonBytes(bytesOf(prefix)));
  return { permits: permits === 0 ? null : permits, lockDelayMs, prefixes: bound };
}

export function jsonHistory(history: ElectionHistory): object {
  const { election, handOvers, more, pause, refusedWrites } = history;
  return {
    election,
    handOvers: handOvers.map(jsonHandOver),
    more,
    pause: pause === undefined ? null : { reason: pause.reason, since: isoTime(pause.sinceWallMs) },
    refusedWrites,
  };
}

function jsonHandOver({ from, to, cause, reason, user, atMs, atWallMs }: HandOver): object {
  const sides = { from: jsonPastLeader(from), to: jsonPastLeader(to) };
  return { at: isoTime(atWallMs), clusterTimeMs: atMs, ...sides, cause, reason, user };
}

function jsonPastLeader(leader: PastLeader | undefined): object | null {
  if (leader === undefined) return null;
  const { candidate, holder, token } = leader;
  return { candidate, holder, token: token.toString() };
}

const isoTime = (wallMs: number): string => new Date(wallMs).toISOString();

export function jsonLease(lease: LeaseRecord): object {
  return {
    lease: lease.lease,
    ttlMs: lease.ttlMs,
    remainingMs: lease.remainingMs,
    ending: lease.ending,
    keys: lease.keys,
    grants: lease.grants.map(({ election, campaignId, token, ending }) => {
      return { election, holder: campaignId, token: token.toString(), ending };
    }),
  };
}
