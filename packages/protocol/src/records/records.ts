import type {
  CampaignId,
  CampaignState,
  KeyRecord,
  LeaderRecord,
  LeaseId,
  LeaseRecord,
  LiveGrant,
  Revision,
} from '@raftd/coordinator';
import { bytesOf } from '../wire/byte-string.js';
import { invalid } from '../wire/decoded.js';
import {
  bytes,
  expectLength,
  flag,
  integer,
  key,
  list,
  name,
  natural,
  optional,
  packToken,
  row,
  taggedRow,
  token,
} from '../wire/fields.js';
import { retain } from '../wire/pack.js';

/**
 * Field lengths are not limited here, because the server's limits may differ from the client's. The
 * frame size still bounds them.
 */
const ANY = Number.MAX_SAFE_INTEGER;

/** Validates a decoded value as a revision. */
export function revision(value: unknown): Revision {
  return natural(value, 'revision') as Revision;
}

function lease(value: unknown): LeaseId {
  return name<LeaseId>(value, 'lease', ANY);
}

export function packKeyRecord(record: KeyRecord): readonly unknown[] {
  const { value, createRevision, modRevision, version } = record;
  return [bytesOf(record.key), value, createRevision, modRevision, version, record.lease];
}

/** Decodes a key record. By default, `keep` copies the value out of the input buffer. */
export function readKeyRecord(value: unknown, keep: typeof retain = retain): KeyRecord {
  const fields = row(value, 'record', 6);
  return {
    key: key(fields[0], 'key', ANY),
    value: keep(bytes(fields[1], 'value', ANY)),
    createRevision: revision(fields[2]),
    modRevision: revision(fields[3]),
    version: natural(fields[4], 'version'),
    lease: optional(fields[5], lease),
  };
}

/** Omits `shared` if false. The state checksum depends on that. */
export function packLeader(leader: LeaderRecord): readonly unknown[] {
  return [
    leader.election,
    leader.candidate,
    leader.holder,
    leader.lease,
    packToken(leader.token),
    leader.metadata,
    leader.grantedAtMs,
    leader.grantedAtWallMs,
    leader.ending,
    ...(leader.shared ? [true] : []),
  ];
}

export function readLeader(value: unknown): LeaderRecord {
  const fields = taggedRow(value, 'leader');
  const isPlain = fields.length <= 9;
  expectLength(fields, 'leader', isPlain ? 9 : 10);
  return {
    election: name(fields[0], 'election', ANY),
    candidate: name(fields[1], 'candidate', ANY),
    holder: name<CampaignId>(fields[2], 'holder', ANY),
    lease: lease(fields[3]),
    token: token(fields[4], 'token'),
    metadata: retain(bytes(fields[5], 'metadata', ANY)),
    grantedAtMs: natural(fields[6], 'grantedAtMs'),
    grantedAtWallMs: natural(fields[7], 'grantedAtWallMs'),
    ending: flag(fields[8], 'ending'),
    shared: !isPlain && flag(fields[9], 'shared'),
  };
}

export function packLiveGrant(grant: LiveGrant): readonly unknown[] {
  return [grant.election, grant.campaignId, packToken(grant.token), grant.ending];
}

/**
 * A template that `readLiveGrant` copies to create each record. If it used a plain object literal
 * instead, V8 would allocate the records in the old generation, which delays freeing them.
 */
const LIVE_GRANT = { election: '', campaignId: '', token: 0n, ending: false };

function readLiveGrant(value: unknown): LiveGrant {
  const fields = row(value, 'grant', 4);
  return {
    ...LIVE_GRANT,
    election: name(fields[0], 'election', ANY),
    campaignId: name<CampaignId>(fields[1], 'campaignId', ANY),
    token: token(fields[2], 'token'),
    ending: flag(fields[3], 'ending'),
  };
}

export function readLiveGrants(value: unknown): readonly LiveGrant[] {
  return list(value, 'grants', ANY, readLiveGrant);
}

export function packLeaseRecord(record: LeaseRecord): readonly unknown[] {
  const { ttlMs, remainingMs, attempt, ending, keys, grants } = record;
  return [record.lease, ttlMs, remainingMs, attempt, ending, keys, grants.map(packLiveGrant)];
}

export function readLeaseRecord(value: unknown): LeaseRecord {
  const fields = row(value, 'lease', 7);
  return {
    lease: lease(fields[0]),
    ttlMs: natural(fields[1], 'ttlMs'),
    remainingMs: integer(fields[2], 'remainingMs'),
    attempt: natural(fields[3], 'attempt'),
    ending: flag(fields[4], 'ending'),
    keys: natural(fields[5], 'keys'),
    grants: readLiveGrants(fields[6]),
  };
}

const CAMPAIGN = { absent: 0, queued: 1, granted: 2 } as const satisfies Readonly<
  Record<CampaignState['state'], number>
>;

export function packCampaignState(campaign: CampaignState): readonly unknown[] {
  switch (campaign.state) {
    case 'absent':
      return [CAMPAIGN.absent];
    case 'queued':
      return [CAMPAIGN.queued, campaign.position];
    case 'granted':
      return [CAMPAIGN.granted, packLeader(campaign.leader)];
  }
}

export function readCampaignState(value: unknown): CampaignState {
  const fields = taggedRow(value, 'campaign');
  switch (fields[0]) {
    case CAMPAIGN.absent:
      return { state: 'absent' };
    case CAMPAIGN.queued:
      return { state: 'queued', position: natural(fields[1], 'position') };
    case CAMPAIGN.granted:
      return { state: 'granted', leader: readLeader(fields[1]) };
    default:
      throw invalid('campaign', 'has an unknown state');
  }
}
