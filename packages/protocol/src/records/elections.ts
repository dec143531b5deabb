import type {
  CampaignId,
  ElectionRecord,
  ElectionSettings,
  HolderRecord,
  LeaderRecord,
  LeaseId,
  QueuedCandidate,
} from '@raftd/coordinator';
import { bytesOf } from '../wire/byte-string.js';
import {
  expectLength,
  flag,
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
import { packLeader, readLeader } from './records.js';

/**
 * Field lengths are not limited here: the frame size already bounds replies, and a replica must be
 * able to read any snapshot.
 */
const ANY = Number.MAX_SAFE_INTEGER;

/** The optional fields of a campaign. */
interface CampaignOptions {
  readonly shared: boolean;
  readonly priority: number;
}

/** Omits default values. The state checksum depends on that. */
export function packCampaignOptions({ shared, priority }: CampaignOptions): readonly unknown[] {
  return shared || priority > 0 ? [shared, priority] : [];
}

/** Reads the optional `shared` and `priority` at position `at`, and checks the array's length. */
export function readCampaignOptions(
  fields: readonly unknown[],
  field: string,
  at: number,
): CampaignOptions {
  if (fields.length <= at) {
    expectLength(fields, field, at);
    return { shared: false, priority: 0 };
  }
  expectLength(fields, field, at + 2);
  return { shared: flag(fields[at], 'shared'), priority: natural(fields[at + 1], 'priority') };
}

/** The settings of an unconfigured election. */
export const PLAIN_ELECTION: ElectionSettings = { permits: 0, lockDelayMs: 0, prefixes: [] };

/** Whether the settings equal `PLAIN_ELECTION`, those of an unconfigured election. */
export function isPlainElection({ permits, lockDelayMs, prefixes }: ElectionSettings): boolean {
  return permits === 0 && lockDelayMs === 0 && prefixes.length === 0;
}

export function packElectionSettings(settings: ElectionSettings): readonly unknown[] {
  return [settings.permits, settings.lockDelayMs, settings.prefixes.map(bytesOf)];
}

export function readElectionSettings(value: unknown): ElectionSettings {
  const fields = row(value, 'settings', 3);
  return {
    permits: natural(fields[0], 'permits'),
    lockDelayMs: natural(fields[1], 'lockDelayMs'),
    prefixes: list(fields[2], 'prefixes', ANY, (prefix) => key(prefix, 'prefix', ANY)),
  };
}

export function packElection(record: ElectionRecord): readonly unknown[] {
  const { election, leader, holders, queue, paused, settings } = record;
  const led = leader === undefined ? undefined : packLeader(leader);
  const isShared = leader === undefined && holders.length > 0;
  const isPlain = !isShared && isPlainElection(settings);
  const extra = isPlain ? [] : [packElectionSettings(settings)];
  const sharing = isShared ? [holders.map(packHolder)] : [];
  return [election, led, queue.map(packQueued), paused, ...extra, ...sharing];
}

export function readElection(value: unknown): ElectionRecord {
  const fields = taggedRow(value, 'election');
  const { length } = fields;
  expectLength(fields, 'election', Math.min(Math.max(length, 4), 6));
  const leader = optional(fields[1], readLeader);
  const alone = leader === undefined ? [] : [holderOf(leader)];
  return {
    election: name(fields[0], 'election', ANY),
    leader,
    holders: length > 5 ? list(fields[5], 'holders', ANY, readHolder) : alone,
    queue: list(fields[2], 'queue', ANY, readQueued),
    paused: flag(fields[3], 'paused'),
    settings: length > 4 ? readElectionSettings(fields[4]) : PLAIN_ELECTION,
  };
}

function holderOf(leader: LeaderRecord): HolderRecord {
  const { candidate, holder, lease, token: granted, ending } = leader;
  const { grantedAtMs, grantedAtWallMs } = leader;
  return { candidate, holder, lease, token: granted, grantedAtMs, grantedAtWallMs, ending };
}

function packHolder(holder: HolderRecord): readonly unknown[] {
  const { candidate, lease, grantedAtMs, grantedAtWallMs, ending } = holder;
  const granted = packToken(holder.token);
  return [candidate, holder.holder, lease, granted, grantedAtMs, grantedAtWallMs, ending];
}

function readHolder(value: unknown): HolderRecord {
  const fields = row(value, 'holder', 7);
  return {
    candidate: name(fields[0], 'candidate', ANY),
    holder: name<CampaignId>(fields[1], 'holder', ANY),
    lease: name<LeaseId>(fields[2], 'lease', ANY),
    token: token(fields[3], 'token'),
    grantedAtMs: natural(fields[4], 'grantedAtMs'),
    grantedAtWallMs: natural(fields[5], 'grantedAtWallMs'),
    ending: flag(fields[6], 'ending'),
  };
}

function packQueued(waiting: QueuedCandidate): readonly unknown[] {
  const { candidate, campaignId, lease, position, shared } = waiting;
  return [candidate, campaignId, lease, position, ...(shared ? [true] : [])];
}

function readQueued(value: unknown): QueuedCandidate {
  const fields = taggedRow(value, 'candidate');
  const isPlain = fields.length <= 4;
  expectLength(fields, 'candidate', isPlain ? 4 : 5);
  return {
    candidate: name(fields[0], 'candidate', ANY),
    campaignId: name<CampaignId>(fields[1], 'campaignId', ANY),
    lease: name<LeaseId>(fields[2], 'lease', ANY),
    position: natural(fields[3], 'position'),
    shared: !isPlain && flag(fields[4], 'shared'),
  };
}
