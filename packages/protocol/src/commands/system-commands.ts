import type {
  CarriedLease,
  HistoryLimits,
  LeaseId,
  NumericSetting,
  SessionId,
  Settings,
  SystemCommand,
} from '@raftd/coordinator';
import {
  expectLength,
  integer,
  list,
  name,
  natural,
  packToken,
  row,
  taggedRow,
  token,
} from '../wire/fields.js';
import { UNLIMITED } from '../wire/limits.js';
import { SYSTEM_COMMAND } from '../wire/tags.js';
import { CodecTable } from './codec-table.js';

const CODECS = new CodecTable<SystemCommand>(SYSTEM_COMMAND, {
  initialize: {
    count: 3,
    pack: (c) => [packToken(c.tokenBase), packSettings(c.settings), c.featureLevel],
    read: (f) => ({
      type: 'initialize',
      tokenBase: token(f[0], 'tokenBase'),
      settings: readSettings(f[1]),
      featureLevel: natural(f[2], 'featureLevel'),
    }),
  },
  'expire-leases': {
    count: 1,
    pack: (c) => [c.leases.map(({ lease, renewals }) => [lease, renewals])],
    read: (f) => ({ type: 'expire-leases', leases: listOf(f[0], 'leases', readLeaseExpiry) }),
  },
  'shorten-leases': {
    count: 1,
    pack: (c) => [c.leases.map(packCarriedLease)],
    read: (f) => ({ type: 'shorten-leases', leases: listOf(f[0], 'leases', readCarriedLease) }),
  },
  'expire-sessions': {
    count: 1,
    pack: (c) => [c.sessions.map(({ session, touchedAtMs }) => [session, touchedAtMs])],
    read: (f) => ({
      type: 'expire-sessions',
      sessions: listOf(f[0], 'sessions', readSessionExpiry),
    }),
  },
  'end-grants': {
    count: 1,
    pack: (c) => [c.grants.map((grant) => [grant.election, packToken(grant.token)])],
    read: (f) => ({ type: 'end-grants', grants: listOf(f[0], 'grants', readGrantEnd) }),
  },
  'end-lock-delays': {
    count: 1,
    pack: (c) => [c.elections],
    read: (f) => ({ type: 'end-lock-delays', elections: listOf(f[0], 'elections', readName) }),
  },
  'remove-elections': {
    count: 1,
    pack: (c) => [c.elections],
    read: (f) => ({ type: 'remove-elections', elections: listOf(f[0], 'elections', readName) }),
  },
  trim: {
    count: 2,
    pack: (c) => [c.elections, c.handOvers],
    read: (f) => ({
      type: 'trim',
      elections: listOf(f[0], 'elections', readName),
      handOvers: natural(f[1], 'handOvers'),
    }),
  },
  'set-wall-offset': {
    count: 1,
    pack: (c) => [c.wallOffsetMs],
    read: (f) => ({ type: 'set-wall-offset', wallOffsetMs: integer(f[0], 'wallOffsetMs') }),
  },
  'raise-feature-level': {
    count: 1,
    pack: (c) => [c.level],
    read: (f) => ({ type: 'raise-feature-level', level: natural(f[0], 'level') }),
  },
  'check-state': { count: 0, pack: () => [], read: () => ({ type: 'check-state' }) },
});

/** Encodes a command that only the leader proposes, as its type tag followed by its fields. */
export function packSystemCommand(command: SystemCommand): readonly unknown[] {
  return [SYSTEM_COMMAND[command.type], ...CODECS.pack(command)];
}

/** Decodes a command that only the leader proposes. It comes from the log, so no limits apply. */
export function readSystemCommand(fields: readonly unknown[]): SystemCommand {
  return CODECS.read(fields, 1, UNLIMITED);
}

function listOf<T>(value: unknown, field: string, read: (item: unknown) => T): readonly T[] {
  return list(value, field, Number.MAX_SAFE_INTEGER, read);
}

function readName(item: unknown): string {
  return name(item, 'election', UNLIMITED.nameCharsMax);
}

function readLeaseExpiry(item: unknown): { lease: LeaseId; renewals: number } {
  const fields = row(item, 'expiry', 2);
  return {
    lease: name<LeaseId>(fields[0], 'lease', UNLIMITED.nameCharsMax),
    renewals: natural(fields[1], 'renewals'),
  };
}

function packCarriedLease({ lease, renewals, instance }: CarriedLease): readonly unknown[] {
  return instance === undefined ? [lease, renewals] : [lease, renewals, instance];
}

function readCarriedLease(item: unknown): CarriedLease {
  if (!Array.isArray(item) || item.length !== 3) return readLeaseExpiry(item);
  const instance = name(item[2], 'instance', UNLIMITED.nameCharsMax);
  return { ...readLeaseExpiry(item.slice(0, 2)), instance };
}

function readSessionExpiry(item: unknown): { session: SessionId; touchedAtMs: number } {
  const fields = row(item, 'expiry', 2);
  return {
    session: name<SessionId>(fields[0], 'session', UNLIMITED.nameCharsMax),
    touchedAtMs: natural(fields[1], 'touchedAtMs'),
  };
}

function readGrantEnd(item: unknown): { election: string; token: ReturnType<typeof token> } {
  const fields = row(item, 'grant', 2);
  return {
    election: name(fields[0], 'election', UNLIMITED.nameCharsMax),
    token: token(fields[1], 'token'),
  };
}

/** The order of the settings in the encoded array. */
const SETTINGS_ORDER = {
  keysPerEntryMax: 0,
  keysPerLeaseMax: 1,
  leasesMax: 2,
  leaseTtlMinMs: 3,
  leaseTtlMaxMs: 4,
  electionsMax: 5,
  candidatesPerElectionMax: 6,
  fencesMax: 7,
  sessionsMax: 8,
  sessionTtlMs: 9,
  sessionWindow: 10,
  sessionReplyBytesMax: 11,
  withdrawalsPerLeaseMax: 12,
  txnReplyBytesMax: 13,
} as const satisfies Readonly<Record<NumericSetting, number>>;

const SETTING_NAMES = Object.keys(SETTINGS_ORDER) as readonly NumericSetting[];

export function packSettings(settings: Settings): readonly unknown[] {
  const numbers = SETTING_NAMES.map((setting) => settings[setting]);
  const { history } = settings;
  // Unset history limits are left out. The state checksum depends on that.
  return history === undefined ? numbers : [...numbers, [history.perElectionMax, history.bytesMax]];
}

function readHistoryLimits(value: unknown): HistoryLimits {
  const fields = row(value, 'history', 2);
  return {
    perElectionMax: natural(fields[0], 'perElectionMax'),
    bytesMax: natural(fields[1], 'bytesMax'),
  };
}

export function readSettings(value: unknown): Settings {
  const fields = taggedRow(value, 'settings');
  const hasHistory = fields.length > SETTING_NAMES.length;
  expectLength(fields, 'settings', SETTING_NAMES.length + (hasHistory ? 1 : 0));
  const read = (setting: NumericSetting): number =>
    natural(fields[SETTINGS_ORDER[setting]], setting);
  return {
    keysPerEntryMax: read('keysPerEntryMax'),
    keysPerLeaseMax: read('keysPerLeaseMax'),
    leasesMax: read('leasesMax'),
    leaseTtlMinMs: read('leaseTtlMinMs'),
    leaseTtlMaxMs: read('leaseTtlMaxMs'),
    electionsMax: read('electionsMax'),
    candidatesPerElectionMax: read('candidatesPerElectionMax'),
    fencesMax: read('fencesMax'),
    sessionsMax: read('sessionsMax'),
    sessionTtlMs: read('sessionTtlMs'),
    sessionWindow: read('sessionWindow'),
    sessionReplyBytesMax: read('sessionReplyBytesMax'),
    withdrawalsPerLeaseMax: read('withdrawalsPerLeaseMax'),
    txnReplyBytesMax: read('txnReplyBytesMax'),
    ...(hasHistory && { history: readHistoryLimits(fields[SETTING_NAMES.length]) }),
  };
}
