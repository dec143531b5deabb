import type { Schedule } from '../schedule/schedule.js';
import { CALM_PROFILE } from '../../kernel/profile.js';

export type DirectedSchedule = 'late-acknowledgement' | 'equal-timing' | 'needless-snapshot';

/**
 * Scripted scenarios that randomized runs almost never produce. The scenarios run only the Raft
 * core, without servers or clients.
 */
export const DIRECTED_SCHEDULES: Readonly<Record<DirectedSchedule, (seed: number) => Schedule>> = {
  'late-acknowledgement': lateAcknowledgement,
  'equal-timing': equalTiming,
  'needless-snapshot': needlessSnapshot,
};

/** An acknowledgement arrives two terms late, when its index holds a different entry. */
function lateAcknowledgement(seed: number): Schedule {
  const settle = { type: 'advance', ms: 3_000 } as const;
  const firstLeads = { type: 'transfer', from: 'leader', to: 0 } as const;
  const delayReplies = { type: 'cut-one-way', from: 1, to: 0, mode: 'hold' } as const;
  const propose = { type: 'propose', to: 0, count: 8, bytes: 8 } as const;
  return {
    profile: { ...CALM_PROFILE, seed, nodeCount: 5 },
    commands: [
      settle,
      firstLeads,
      settle,
      // Only n2 receives the entries of n1. The other three elect a new leader.
      { type: 'split', mask: 0b00011, mode: 'drop' },
      delayReplies,
      propose,
      settle,
      // That leader overwrites the entries, then n1 leads again.
      { type: 'heal' },
      delayReplies,
      settle,
      firstLeads,
      settle,
      // n1 reuses the indexes. n2 does not receive these entries, but its old replies arrive.
      { type: 'heal' },
      { type: 'cut-one-way', from: 0, to: 1, mode: 'drop' },
      propose,
      settle,
    ],
  };
}

/** The leader crashes and all delays are equal: only random timeouts end a split vote. */
function equalTiming(seed: number): Schedule {
  return {
    profile: { ...CALM_PROFILE, seed, latencyMs: [5, 5], writeMs: [5, 5] },
    commands: [
      { type: 'advance', ms: 3_000 },
      { type: 'crash', node: 'leader', landed: true },
    ],
  };
}

/** A follower is offered a snapshot that ends inside its log, after its commit index. */
function needlessSnapshot(seed: number): Schedule {
  const settle = { type: 'advance', ms: 3_000 } as const;
  const replicate = [
    { type: 'propose', to: 0, count: 4, bytes: 8 },
    { type: 'advance', ms: 20 },
  ] as const;
  return {
    profile: { ...CALM_PROFILE, seed, logTailBytesMax: 1, snapshotMs: [1_000, 1_000] },
    commands: [
      settle,
      { type: 'transfer', from: 'leader', to: 0 },
      settle,
      // While n3 is cut off, the leader starts a slow snapshot and appends more entries.
      { type: 'isolate', node: 2, mode: 'drop' },
      ...replicate,
      { type: 'snapshot', node: 0 },
      ...replicate,
      // For some seeds, n3 stores all entries and its acknowledgement is lost.
      { type: 'heal' },
      { type: 'advance', ms: seed % 150 },
      { type: 'mute', node: 2, mode: 'drop' },
      { type: 'advance', ms: 20 },
      // The restart resets its commit index.
      { type: 'crash', node: 2, landed: true },
      settle,
      { type: 'heal' },
      { type: 'restart', node: 2 },
      settle,
    ],
  };
}
