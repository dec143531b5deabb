import type {
  CampaignId,
  ElectionHistory,
  HandOver,
  HandOverCause,
  Intervention,
  InterventionCause,
  PastLeader,
  Pause,
} from '@raftd/coordinator';
import {
  choice,
  flag,
  list,
  name,
  natural,
  optional,
  packToken,
  row,
  text,
  token,
} from '../wire/fields.js';
import { packUser, readUser, rowWithUser } from './auth.js';

/**
 * Passed as a field's size limit to disable the limit, because replicas must be able to read any
 * snapshot.
 */
const ANY = Number.MAX_SAFE_INTEGER;

/** Values are stored and sent as their position in this list, so only append to it. */
const CAUSES: readonly HandOverCause[] = [
  'campaigned',
  'resigned',
  'withdrawn',
  'lease-expired',
  'lease-revoked',
  'evicted',
  'transferred',
  'paused',
  'resumed',
];

const INTERVENTION_CAUSES: readonly InterventionCause[] = [
  'evicted',
  'transferred',
  'paused',
  'resumed',
];

export function packHandOver(handOver: HandOver): readonly unknown[] {
  const { election, from, to, cause, reason, atMs, atWallMs } = handOver;
  const sides = [packPastLeader(from), packPastLeader(to)];
  return [
    election,
    ...sides,
    CAUSES.indexOf(cause),
    reason,
    atMs,
    atWallMs,
    ...packUser(handOver.user),
  ];
}

export function readHandOver(value: unknown): HandOver {
  const fields = rowWithUser(value, 'hand-over', 7);
  return {
    election: name(fields[0], 'election', ANY),
    from: optional(fields[1], readPastLeader),
    to: optional(fields[2], readPastLeader),
    cause: choice(fields[3], 'cause', CAUSES),
    reason: text(fields[4], 'reason', ANY),
    atMs: natural(fields[5], 'atMs'),
    atWallMs: natural(fields[6], 'atWallMs'),
    ...readUser(fields, 7),
  };
}

function packPastLeader(leader: PastLeader | undefined): readonly unknown[] | undefined {
  return leader && [leader.candidate, leader.holder, packToken(leader.token)];
}

function readPastLeader(value: unknown): PastLeader {
  const fields = row(value, 'leader', 3);
  return {
    candidate: name(fields[0], 'candidate', ANY),
    holder: name<CampaignId>(fields[1], 'holder', ANY),
    token: token(fields[2], 'token'),
  };
}

export function packPause(pause: Pause | undefined): readonly unknown[] | undefined {
  return pause && [pause.reason, pause.sinceMs, pause.sinceWallMs];
}

export function readPause(value: unknown): Pause {
  const fields = row(value, 'pause', 3);
  return {
    reason: text(fields[0], 'reason', ANY),
    sinceMs: natural(fields[1], 'sinceMs'),
    sinceWallMs: natural(fields[2], 'sinceWallMs'),
  };
}

/** Encodes an operator's action on an election as `[cause, reason]`, plus the user if known. */
export function packIntervened({ cause, reason, user }: Intervention): readonly unknown[] {
  return [INTERVENTION_CAUSES.indexOf(cause), reason, ...packUser(user)];
}

/** Decodes the array that `packIntervened` produces. */
export function readIntervened(value: unknown): Intervention {
  const fields = rowWithUser(value, 'intervention', 2);
  return {
    cause: choice(fields[0], 'cause', INTERVENTION_CAUSES),
    reason: text(fields[1], 'reason', ANY),
    ...readUser(fields, 2),
  };
}

export function packHistory(history: ElectionHistory): readonly unknown[] {
  const { election, handOvers, more, pause, refusedWrites } = history;
  return [election, handOvers.map(packHandOver), more, packPause(pause), refusedWrites];
}

export function readHistory(value: unknown): ElectionHistory {
  const fields = row(value, 'history', 5);
  return {
    election: name(fields[0], 'election', ANY),
    handOvers: list(fields[1], 'handOvers', ANY, readHandOver),
    more: flag(fields[2], 'more'),
    pause: optional(fields[3], readPause),
    refusedWrites: natural(fields[4], 'refusedWrites'),
  };
}
