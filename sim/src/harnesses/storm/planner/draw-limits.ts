import type { Settings } from '@raftd/coordinator';
import type { RaftLimits } from '@raftd/raft';
import { Rng } from '../../../kernel/random.js';
import type { SnapshotProfile, TightLimits } from '../profile.js';

/**
 * The percentages of seeds that run with low limits: `SMALL_CLUSTER_PERCENT` for the state
 * machine's limits, and `SMALL_CORES_PERCENT` for Raft's limits.
 */
const SMALL_CLUSTER_PERCENT = 10;
const SMALL_CORES_PERCENT = 10;

/**
 * Generates limits that clients will reach, but that still allow progress and every single request.
 */
export function drawTightLimits(seed: number): { readonly tight?: TightLimits } {
  const rng = new Rng(seed, 'limits');
  const isSmallCluster = rng.percent(SMALL_CLUSTER_PERCENT);
  const hasSmallCores = rng.percent(SMALL_CORES_PERCENT);
  if (!isSmallCluster && !hasSmallCores) return {};
  const settings = isSmallCluster ? { ...drawSettings(rng), ...drawEntry(seed) } : {};
  return { tight: { settings, core: hasSmallCores ? drawCore(rng) : {} } };
}

/**
 * Sessions are not limited, because a slot frees up only after ten minutes, which is longer than a
 * storm. `test/storm/odd-configurations` and `test/machines` cover that limit.
 */
function drawSettings(rng: Rng): Partial<Settings> {
  return {
    leasesMax: rng.pick([2, 4, 1_000_000]),
    electionsMax: rng.pick([1, 2, 100_000]),
    candidatesPerElectionMax: rng.pick([1, 2, 10_000]),
    fencesMax: rng.pick([1, 100_000]),
    sessionReplyBytesMax: rng.pick([1, 300, 1_048_576]),
  };
}

/** An entry must allow at least one key, so that expiries and plain writes still work. */
function drawEntry(seed: number): Partial<Settings> {
  return { keysPerEntryMax: new Rng(seed, 'entries').pick([1, 2, 3, 10_000]) };
}

function drawCore(rng: Rng): Partial<RaftLimits> {
  return {
    uncommittedBytesMax: rng.pick([8_192, 65_536]),
    pendingReadsMax: rng.pick([1, 3, 100_000]),
    inflightMessagesMax: rng.pick([2, 8, 256]),
    appendBytesMax: rng.pick([3_000, 262_144]),
  };
}

/** From one snapshot every few seconds to one per storm. A storm's log is about 60 KiB. */
export function drawSnapshots(seed: number): SnapshotProfile {
  const rng = new Rng(seed, 'snapshots');
  const logBytesMin = rng.weighted([
    [1, 4_096],
    [2, 16_384],
    [2, 49_152],
  ] as const);
  return {
    logBytesMin,
    logBytesMax: 4 * logBytesMin,
    partBytesMax: rng.pick([256, 1_024, 65_536]),
    windowBytes: rng.pick([1, 2_048, 1_048_576]),
  };
}
