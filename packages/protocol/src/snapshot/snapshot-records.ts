import type { CampaignId, LeaseId, SessionId, SnapshotRecord } from '@raftd/coordinator';
import { assertNever } from '../assert.js';
import { packCommandResult, readCommandResult } from '../commands/command-results.js';
import { packAuth, packUser, readAuth, readUser, rowWithUser } from '../records/auth.js';
import { packChanges, readChanges, REASONS } from '../records/changes.js';
import {
  isPlainElection,
  packCampaignOptions,
  packElectionSettings,
  PLAIN_ELECTION,
  readCampaignOptions,
  readElectionSettings,
} from '../records/elections.js';
import {
  packHandOver,
  packIntervened,
  packPause,
  readHandOver,
  readIntervened,
  readPause,
} from '../records/history.js';
import { packKeyRecord, packLeader, readKeyRecord, readLeader } from '../records/records.js';
import {
  bytes,
  choice,
  expectLength,
  flag,
  integer,
  name,
  natural,
  optional,
  packToken,
  taggedRow,
  token,
  unknownTag,
} from '../wire/fields.js';
import { retain } from '../wire/pack.js';
import { SNAPSHOT_RECORD } from '../wire/tags.js';

type RecordOf<T extends SnapshotRecord['type']> = Extract<SnapshotRecord, { type: T }>;

/** No field limits, because replicas must be able to read any snapshot. */
const ANY = Number.MAX_SAFE_INTEGER;

/** Encodes a snapshot record as its type tag followed by its fields. */
export function packSnapshotRecord(record: SnapshotRecord): readonly unknown[] {
  const tag = SNAPSHOT_RECORD[record.type];
  switch (record.type) {
    case 'auth':
      return [tag, ...packAuth(record.auth)];
    case 'session': {
      const { id, openedAtMs, touchedAtMs, mark, closed, user } = record.session;
      return [tag, id, openedAtMs, touchedAtMs, mark, closed, record.replies, ...packUser(user)];
    }
    case 'etcd': {
      const { compacted, lastChanges } = record.etcd;
      return [tag, compacted, lastChanges && packChanges({ ...lastChanges, more: false })];
    }
    case 'reply': {
      const { sequence, result } = record;
      return [tag, sequence, result === undefined ? undefined : packCommandResult(result)];
    }
    case 'lease': {
      const { id, ttlMs, owner, expiresAtMs, renewals, attempt, ending, graceMs } = record.lease;
      const { campaignIds } = record;
      const plain = [tag, id, ttlMs, owner, expiresAtMs, renewals, attempt, ending, campaignIds];
      const { user, instance } = record.lease;
      if (instance !== undefined) return [...plain, graceMs, user, instance];
      if (user !== undefined) return [...plain, graceMs, user];
      return graceMs === undefined ? plain : [...plain, graceMs];
    }
    case 'campaign-id':
      return [tag, record.campaignId, record.election];
    case 'election': {
      const leader = record.leader === undefined ? undefined : packLeader(record.leader);
      const { name, vacantSinceMs, queue } = record;
      const since3 = packOptionalFields(record);
      return [tag, name, leader, packEnding(record), vacantSinceMs, queue, ...since3];
    }
    case 'shared-grant':
      return [tag, packLeader(record.leader), packEnding(record)];
    case 'candidate': {
      const { campaignId, candidate, lease, metadata } = record.candidate;
      return [
        tag,
        campaignId,
        candidate,
        lease,
        metadata,
        ...packCampaignOptions(record.candidate),
      ];
    }
    case 'fence':
      return [tag, record.fence.resource, record.fence.election, packToken(record.fence.token)];
    case 'hand-over':
      return [tag, packHandOver(record.handOver)];
    case 'key':
      return [tag, packKeyRecord(record.key)];
    default:
      return assertNever(record);
  }
}

/**
 * Returns the value as is, so that it remains a view of the snapshot's buffer. Copying values would
 * add one second per million keys.
 */
const withoutCopy = (value: Uint8Array): Uint8Array => value;

export function readSnapshotRecord(value: unknown): SnapshotRecord {
  const fields = taggedRow(value, 'record');
  switch (fields[0]) {
    case SNAPSHOT_RECORD.auth:
      expectLength(fields, 'auth', fields.length === 5 ? 5 : 4);
      return { type: 'auth', auth: readAuth(fields.slice(1)) };
    case SNAPSHOT_RECORD.session:
      return readSession(fields);
    case SNAPSHOT_RECORD.etcd: {
      expectLength(fields, 'etcd', 3);
      const last = optional(fields[2], readChanges);
      const lastChanges = last && { revision: last.revision, events: last.events };
      return { type: 'etcd', etcd: { compacted: integer(fields[1], 'compacted'), lastChanges } };
    }
    case SNAPSHOT_RECORD.reply:
      expectLength(fields, 'reply', 3);
      return {
        type: 'reply',
        sequence: natural(fields[1], 'sequence'),
        result: optional(fields[2], readCommandResult),
      };
    case SNAPSHOT_RECORD.lease:
      return readLease(fields);
    case SNAPSHOT_RECORD['campaign-id']:
      expectLength(fields, 'campaign-id', 3);
      return {
        type: 'campaign-id',
        campaignId: name<CampaignId>(fields[1], 'campaignId', ANY),
        election: optional(fields[2], (election) => name(election, 'election', ANY)),
      };
    case SNAPSHOT_RECORD.election:
      return readElection(fields);
    case SNAPSHOT_RECORD['shared-grant']:
      expectLength(fields, 'shared-grant', 3);
      return {
        type: 'shared-grant',
        leader: readLeader(fields[1]),
        ending: optional(fields[2], readEnding),
      };
    case SNAPSHOT_RECORD.candidate:
      return readCandidate(fields);
    case SNAPSHOT_RECORD.fence:
      return readFence(fields);
    case SNAPSHOT_RECORD['hand-over']:
      expectLength(fields, 'hand-over', 2);
      return { type: 'hand-over', handOver: readHandOver(fields[1]) };
    case SNAPSHOT_RECORD.key:
      expectLength(fields, 'key', 2);
      return { type: 'key', key: readKeyRecord(fields[1], withoutCopy) };
    default:
      throw unknownTag('record', fields[0]);
  }
}

function readSession(fields: readonly unknown[]): RecordOf<'session'> {
  rowWithUser(fields, 'session', 7);
  const session = {
    id: name<SessionId>(fields[1], 'session', ANY),
    // The client chooses this time, and it may be negative.
    openedAtMs: integer(fields[2], 'openedAtMs'),
    touchedAtMs: natural(fields[3], 'touchedAtMs'),
    mark: natural(fields[4], 'mark'),
    closed: flag(fields[5], 'closed'),
    ...readUser(fields, 7),
  };
  return { type: 'session', session, replies: natural(fields[6], 'replies') };
}

function readLease(fields: readonly unknown[]): RecordOf<'lease'> {
  expectLength(fields, 'lease', Math.min(Math.max(fields.length, 9), 12));
  const user = optional(fields[10], (value) => name(value, 'user', ANY));
  const graceMs = optional(fields[9], (value) => natural(value, 'graceMs'));
  const lease = {
    id: name<LeaseId>(fields[1], 'lease', ANY),
    ttlMs: natural(fields[2], 'ttlMs'),
    owner: name<SessionId>(fields[3], 'owner', ANY),
    expiresAtMs: natural(fields[4], 'expiresAtMs'),
    renewals: natural(fields[5], 'renewals'),
    attempt: natural(fields[6], 'attempt'),
    ending: flag(fields[7], 'ending'),
    ...(graceMs !== undefined && { graceMs }),
    ...(user !== undefined && { user }),
    ...(fields.length > 11 && { instance: name(fields[11], 'instance', ANY) }),
  };
  return { type: 'lease', lease, campaignIds: natural(fields[8], 'campaignIds') };
}

const PERMITS_SOURCES = ['semaphore', 'operator'] as const;

type Ending = RecordOf<'election'>['ending'];

function packEnding({ ending }: { readonly ending: Ending }): readonly unknown[] | undefined {
  if (ending === undefined) return undefined;
  const { endsAtMs, reason, intervention } = ending;
  const extra = intervention === undefined ? [] : [packIntervened(intervention)];
  return [endsAtMs, REASONS.indexOf(reason), ...extra];
}

/**
 * Encodes the optional fields of an election, and omits trailing ones that have default values. The
 * state checksum depends on that.
 */
function packOptionalFields(record: RecordOf<'election'>): readonly unknown[] {
  const { pause, refusedWrites, settings, permitsFrom, delayedSinceMs, sharing } = record;
  const watched = [packPause(pause), refusedWrites];
  const isDelayed = delayedSinceMs !== undefined;
  const source = permitsFrom === undefined ? [] : [PERMITS_SOURCES.indexOf(permitsFrom)];
  if (!isPlainElection(settings) || isDelayed || sharing > 0 || source.length > 0) {
    return [...watched, packElectionSettings(settings), delayedSinceMs, sharing, ...source];
  }
  return pause === undefined && refusedWrites === 0 ? [] : watched;
}

function readEnding(value: unknown): NonNullable<Ending> {
  const fields = taggedRow(value, 'ending');
  const isOrdered = fields.length > 2;
  expectLength(fields, 'ending', isOrdered ? 3 : 2);
  return {
    endsAtMs: natural(fields[0], 'endsAtMs'),
    reason: choice(fields[1], 'reason', REASONS),
    intervention: isOrdered ? readIntervened(fields[2]) : undefined,
  };
}

function readElection(fields: readonly unknown[]): RecordOf<'election'> {
  const isPlain = fields.length <= 6;
  const isConfigured = fields.length > 8;
  const hasSource = fields.length > 11;
  expectLength(fields, 'election', isPlain ? 6 : isConfigured ? 11 + Number(hasSource) : 8);
  return {
    type: 'election',
    name: name(fields[1], 'election', ANY),
    leader: optional(fields[2], readLeader),
    ending: optional(fields[3], readEnding),
    vacantSinceMs: optional(fields[4], (since) => natural(since, 'vacantSinceMs')),
    queue: natural(fields[5], 'queue'),
    pause: optional(fields[6], readPause),
    refusedWrites: isPlain ? 0 : natural(fields[7], 'refusedWrites'),
    settings: isConfigured ? readElectionSettings(fields[8]) : PLAIN_ELECTION,
    ...(hasSource && { permitsFrom: choice(fields[11], 'permitsFrom', PERMITS_SOURCES) }),
    delayedSinceMs: optional(fields[9], (since) => natural(since, 'delayedSinceMs')),
    sharing: isConfigured ? natural(fields[10], 'sharing') : 0,
  };
}

function readCandidate(fields: readonly unknown[]): RecordOf<'candidate'> {
  const candidate = {
    campaignId: name<CampaignId>(fields[1], 'campaignId', ANY),
    candidate: name(fields[2], 'candidate', ANY),
    lease: name<LeaseId>(fields[3], 'lease', ANY),
    metadata: retain(bytes(fields[4], 'metadata', ANY)),
    ...readCampaignOptions(fields, 'candidate', 5),
  };
  return { type: 'candidate', candidate };
}

function readFence(fields: readonly unknown[]): RecordOf<'fence'> {
  expectLength(fields, 'fence', 4);
  const fence = {
    resource: name(fields[1], 'resource', ANY),
    election: name(fields[2], 'election', ANY),
    token: token(fields[3], 'token'),
  };
  return { type: 'fence', fence };
}
