import type {
  HistoryLimits,
  LeaseId,
  NumericSetting,
  SessionId,
  Settings,
  SystemCommand,
} from '@raftd/coordinator';
import { assertNever } from './assert.js';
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
} from './fields.js';
import { unknownKind } from './decoded.js';
import { UNLIMITED } from './limits.js';
import { SYSTEM_COMMAND } from './tags.js';

/** `[tag, …fields]`. Written by a leader, read back from the log: no limits but the types. */
export function packSystemCommand(command: SystemCommand): readonly unknown[] {
  const tag = SYSTEM_COMMAND[command.type];
  switch (command.type) {
    case 'initialize': {
      const { tokenBase, settings, featureLevel } = command;
      return [tag, packToken(tokenBase), packSettings(settings), featureLevel];
    }
    case 'expire-leases':
    case 'shorten-leases':
      return [tag, command.leases.map(({ lease, renewals }) => [lease, renewals])];
    case 'expire-sessions':
      return [tag, command.sessions.map(({ session, touchedAtMs }) => [session, touchedAtMs])];
    case 'end-grants':
      return [tag, command.grants.map((grant) => [grant.election, packToken(grant.token)])];
    case 'end-lock-delays':
    case 'remove-elections':
      return [tag, command.elections];
    case 'trim':
      return [tag, command.elections, command.handOvers];
    case 'set-wall-offset':
      return [tag, command.wallOffsetMs];
    case 'raise-feature-level':
      return [tag, command.level];
    case 'check-state':
      return [tag];
    default:
      return assertNever(command);
  }
}

export function readSystemCommand(fields: readonly unknown[]): SystemCommand {
  const only = fields[1];
  if (fields[0] === SYSTEM_COMMAND.initialize) return readInitialize(fields);
  if (fields[0] === SYSTEM_COMMAND['check-state']) {
    expectLength(fields, 'command', 1);
    return { type: 'check-state' };
  }
  if (fields[0] === SYSTEM_COMMAND.trim) {
    expectLength(fields, 'command', 3);
    const elections = listOf(only, 'elections', readName);
    return { type: 'trim', elections, handOvers: natural(fields[2], 'handOvers') };
  }
  expectLength(fields, 'command', 2);
  switch (fields[0]) {
    case SYSTEM_COMMAND['expire-leases']:
      return { type: 'expire-leases', leases: listOf(only, 'leases', readLeaseExpiry) };
    case SYSTEM_COMMAND['shorten-leases']:
      return { type: 'shorten-leases', leases: listOf(only, 'leases', readLeaseExpiry) };
    case SYSTEM_COMMAND['expire-sessions']:
      return { type: 'expire-sessions', sessions: listOf(only, 'sessions', readSessionExpiry) };
    case SYSTEM_COMMAND['end-grants']:
      return { type: 'end-grants', grants: listOf(only, 'grants', readGrantEnd) };
    case SYSTEM_COMMAND['end-lock-delays']:
      return { type: 'end-lock-delays', elections: listOf(only, 'elections', readName) };
    case SYSTEM_COMMAND['remove-elections']:
      return { type: 'remove-elections', elections: listOf(only, 'elections', readName) };
    case SYSTEM_COMMAND['set-wall-offset']:
      return { type: 'set-wall-offset', wallOffsetMs: integer(only, 'wallOffsetMs') };
    case SYSTEM_COMMAND['raise-feature-level']:
      return { type: 'raise-feature-level', level: natural(only, 'level') };
    default:
      throw unknownKind('command', fields[0]);
  }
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

function readInitialize(fields: readonly unknown[]): SystemCommand {
  expectLength(fields, 'initialize', 4);
  return {
    type: 'initialize',
    tokenBase: token(fields[1], 'tokenBase'),
    settings: readSettings(fields[2]),
    featureLevel: natural(fields[3], 'featureLevel'),
  };
}

/** The position of each setting in its row. */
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
  // Omit unset history limits, for members below feature level 3.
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
