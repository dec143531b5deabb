import {
  DEFAULT_SETTINGS,
  type FencingToken,
  type LeaseId,
  type LoggedCommand,
  type SessionId,
  type SystemCommand,
} from '@raftd/coordinator';
import type { Rng } from '../../kernel/random.js';

/** The state machine values that `fuzzSystemCommand` uses to build commands. */
export interface Knowledge {
  readonly clusterTimeMs: number;
  readonly lastSession: SessionId | undefined;
  tokenOf(election: string): bigint;
}

/** Generates a system command that may be outdated, as if a deposed leader had proposed it. */
export function fuzzSystemCommand(rng: Rng, around: Knowledge): LoggedCommand {
  const lease = `l${rng.whole(1, 5)}` as LeaseId;
  const session = around.lastSession ?? ('s1' as SessionId);
  const election = `e${rng.whole(1, 4)}`;
  const latest = around.tokenOf(election) as FencingToken;
  const token = rng.pick([latest, latest - 1n]) as FencingToken;
  const touchedAtMs = rng.pick([0, around.clusterTimeMs]);
  const command = rng.pick<SystemCommand>([
    { type: 'expire-leases', leases: [{ lease, renewals: rng.whole(0, 3) }] },
    { type: 'expire-sessions', sessions: [{ session, touchedAtMs }] },
    { type: 'shorten-leases', leases: [{ lease, renewals: rng.whole(0, 3) }] },
    { type: 'end-lock-delays', elections: [election, 'never heard of'] },
    { type: 'end-grants', grants: [{ election, token }] },
    { type: 'remove-elections', elections: [election, 'never heard of'] },
    { type: 'set-wall-offset', wallOffsetMs: rng.whole(-5_000, 5_000) },
    { type: 'raise-feature-level', level: 1 },
    { type: 'initialize', tokenBase: token, settings: DEFAULT_SETTINGS, featureLevel: 1 },
  ]);
  return { stamp: undefined, command };
}
