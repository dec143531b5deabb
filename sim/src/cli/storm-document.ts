import type { Sometimes } from '../harnesses/storm/sometimes/sometimes.js';
import { showSeed } from './flags.js';
import type { StormTotals } from './storm-totals.js';

/**
 * Maps each renamed situation that the simulator counts (`Sometimes`) to its old name, so that the
 * keys in the output of `storm --json` stay stable.
 */
const RELEASED_KEYS: Readonly<Partial<Record<Sometimes, string>>> = {
  'candidate hears from a leader of the same term': 'candidate meets a leader of its own term',
  'leader sees a term at least two higher': 'leader meets a term two above its own',
  'vote refused because the candidate log is behind': 'vote refused for the log',
  'leader isolated by a one-way partition': 'leader cut off one way',
  'follower truncates three or more entries': 'follower truncates three or more',
  'snapshot download resumed': 'snapshot resumed after a part',
  'snapshot ignored because the log already has its entries':
    'snapshot came in vain, the log has it',
  'corrupt snapshot detected during a restore': 'damaged snapshot refused at a restore',
  'membership change rolled back': 'change of members rolled back',
  'leader crashes during a membership change': 'leader dies during a change of members',
  'removed node exits': 'removed node ends',
  'node rejoins with an empty disk': 'node comes back with an empty disk',
  'replica states compared': 'states compared',
  'leadership transfer completed': 'transfer done',
  'leadership transfer failed': 'transfer failed',
  'leader transfers leadership on shutdown': 'leader told to stop hands over',
  'torn write truncated at startup': 'torn tail cut at start',
  'corrupt record detected at startup': 'damaged record refused at start',
  'node exits on a full disk': 'full disk ends a node',
  'write refused by the state quota': 'write refused for want of room',
  'node exits after a failed write': 'failed write ends a node',
  'pending read aborted by loss of leadership': 'read ends with its leader',
  'retry answered from the reply cache': 'retry answered from the kept reply',
  'unknown outcome, write applied': 'unknown outcome, effect there',
  'unknown outcome, write not applied': 'unknown outcome, effect not there',
  'watch fails with COMPACTED': 'watch ends because the window moved on',
  'two clients both consider themselves leader': 'two clients believe to lead',
  'renewal arrives after the lease ended': 'renewal too late',
  'lease grace period starts after a disconnect': 'grace begins with the end of a connection',
  'lease renewed within its grace period': 'lease renewed within its grace',
  'grant revoked by another client': 'grant ended by a stranger',
  'several clients share a lock': 'several share a lock',
  'leadership transferred to a named candidate': 'leadership handed to a candidate by name',
  'two holders overlap after an operator used --now':
    'two overlap because an operator did not wait',
  'leadership reclaimed by its previous holder': 'leadership taken back',
  'new leader resumes from a checkpoint': 'work taken over at a checkpoint',
  'request fails without a quorum': 'no majority, no progress',
  'single-node cluster': 'cluster of one',
};

function withReleasedKeys(counts: Readonly<Record<string, number>>): Record<string, number> {
  return Object.fromEntries(
    Object.entries(counts).map(([name, count]) => [
      RELEASED_KEYS[name as Sometimes] ?? name,
      count,
    ]),
  );
}

/** The output of `storm --json`. `complaints` are the requirements that the run did not meet. */
export function stormDocument(
  firstSeed: number,
  totals: StormTotals,
  complaints: readonly string[],
): object {
  return {
    seeds: totals.seeds,
    failures: totals.failed.length,
    clusterHours: rounded(totals.clusterHours),
    cpuSeconds: rounded(totals.cpuSeconds),
    leaderChanges: totals.leaderChanges,
    faults: totals.faults,
    operations: totals.operations,
    events: totals.events,
    // Simulated time divided by CPU time.
    speed: rounded((totals.clusterHours * 3600) / totals.cpuSeconds),
    yardstickMs: totals.calibrationMs,
    firstSeed: showSeed(firstSeed),
    failed: totals.failed.map(({ seed, failure }) => ({
      seed: showSeed(seed),
      checker: failure.checker,
      sentence: failure.sentence,
    })),
    faultsByKind: totals.faultsByKind,
    sometimes: withReleasedKeys(totals.sometimes),
    complaints,
  };
}

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}
