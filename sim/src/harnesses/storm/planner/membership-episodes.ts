import type { StormProfile } from '../plan.js';
import type { Episode, EpisodeBuilder } from './episode.js';
import { drawPersistedPart } from './node-episodes.js';

/** Membership changes and leadership transfers. */
export const MEMBERSHIP_EPISODES: readonly Episode[] = [
  { weight: 3, needs: ['member-change'], write: grow },
  { weight: 3, needs: ['member-change'], write: replace },
  { weight: 3, needs: ['member-change'], write: leaveAndReturn },
  { weight: 2, needs: ['member-change', 'crash'], write: leaderFallsDuringChange },
  {
    weight: 8,
    needs: ['member-change', 'crash'],
    appliesTo: hasSpare,
    write: leaderFallsMidChange,
  },
  { weight: 3, needs: ['member-change', 'disk-stall'], write: leaderRemovesItself },
  { weight: 3, needs: ['member-change', 'partition'], write: changeInTheMinority },
  { weight: 1, needs: ['transfer'], write: checkStates },
  { weight: 2, needs: ['rejoin'], write: rejoin },
  { weight: 2, needs: ['corrupt-snapshot'], write: corruptSnapshot },
  { weight: 3, needs: ['transfer'], write: transfer },
  { weight: 1, needs: ['transfer', 'partition'], write: transferToTheDeaf },
  { weight: 3, needs: ['graceful-stop'], write: stop },
  { weight: 1, needs: ['graceful-stop'], write: rollingRestart },
];

/** Picks a spare host, or any node if there are no spares. */
function newcomer(script: EpisodeBuilder): number {
  const { profile, machineCount } = script;
  const isThere = machineCount > profile.nodeCount;
  return isThere ? script.rng.whole(profile.nodeCount, machineCount - 1) : script.anyNode();
}

function grow(script: EpisodeBuilder): void {
  script.add({ type: 'join', node: newcomer(script), replaces: undefined });
  script.wait(script.rng.skewed(50, 8_000));
  if (script.rng.percent(60)) script.add({ type: 'remove-member', node: script.target() });
}

function replace(script: EpisodeBuilder): void {
  script.add({ type: 'join', node: newcomer(script), replaces: script.target() });
  script.wait(script.rng.skewed(50, 6_000));
}

function leaveAndReturn(script: EpisodeBuilder): void {
  const node = script.anyNode();
  script.add({ type: 'remove-member', node });
  script.wait(script.rng.skewed(50, 6_000));
  // A removed node exits. If restarted, it must not disrupt the cluster.
  if (script.rng.percent(40)) {
    script.add({ type: 'restart', node });
    script.wait(script.rng.skewed(50, 2_000));
  }
  script.add({ type: 'join', node, replaces: undefined });
}

/** The leader crashes during a change. Its successor must finish or discard the change. */
function leaderFallsDuringChange(script: EpisodeBuilder): void {
  if (script.rng.percent(50)) {
    script.add({ type: 'join', node: newcomer(script), replaces: script.target() });
  } else script.add({ type: 'remove-member', node: script.target() });
  const falls = script.rng.whole(1, 4);
  for (let fall = 0; fall < falls; fall += 1) {
    script.wait(script.rng.skewed(1, 1_000));
    script.add({ type: 'crash', node: 'leader', landed: drawPersistedPart(script) });
    script.waitElections(0.2, 2.5);
    script.add({ type: 'restart-all' });
  }
}

function hasSpare({ spareCount = 0 }: StormProfile): boolean {
  return spareCount > 0;
}

/**
 * The leader crashes during joint consensus. A successor whose log has the joint configuration must
 * finish the membership change.
 */
function leaderFallsMidChange(script: EpisodeBuilder): void {
  const [low, high] = script.profile.latencyMs;
  const afterMs = script.rng.between(low, 3 * high);
  script.add({ type: 'crash-mid-change', landed: drawPersistedPart(script), afterMs });
  script.add({ type: 'join', node: newcomer(script), replaces: 'follower' });
  script.wait(script.rng.between(1_000, 4_000));
  script.waitElections(1, 2.5);
  script.add({ type: 'restart-all' });
}

/**
 * Removes the leader while the other nodes' disks are stalled. The stall prevents a leadership
 * transfer, so the leader commits its own removal (§4.2.2).
 */
function leaderRemovesItself(script: EpisodeBuilder): void {
  const extraMs = Math.round(script.profile.electionTimeoutMs * script.rng.between(1.2, 3));
  stallDisks(script, extraMs);
  script.add({ type: 'stall-disk', node: 'leader', extraMs: 0 });
  script.wait(script.rng.between(20, 300));
  script.add({ type: 'remove-member', node: 'leader' });
  script.waitElections(1.5, 3);
  stallDisks(script, 0);
  script.waitElections(1, 3);
}

function stallDisks(script: EpisodeBuilder, extraMs: number): void {
  script.addForNodes((node) => ({ type: 'stall-disk', node, extraMs }));
}

function checkStates(script: EpisodeBuilder): void {
  script.add({ type: 'check-states' });
  script.wait(script.rng.skewed(5, 500));
}

/** A leader in a minority partition proposes a change, which must be rolled back. */
function changeInTheMinority(script: EpisodeBuilder): void {
  script.add({ type: 'isolate', node: 'leader' });
  script.waitElections(0, 0.3);
  script.add({ type: 'remove-member', node: 'follower' });
  script.waitElections(1.5, 4);
  script.add({ type: 'heal' });
}

function rejoin(script: EpisodeBuilder): void {
  script.add({ type: 'join', node: script.target(), replaces: undefined });
  script.wait(script.rng.skewed(50, 5_000));
}

function corruptSnapshot(script: EpisodeBuilder): void {
  const node = script.anyNode();
  const part = script.rng.whole(0, 20);
  script.add({ type: 'corrupt-snapshot', node, part, crash: script.rng.percent(60) });
  script.wait(script.rng.skewed(1, 2_000));
  script.add({ type: 'restart', node });
  script.wait(script.rng.skewed(100, 4_000));
  script.add({ type: 'join', node, replaces: undefined });
}

function transfer(script: EpisodeBuilder): void {
  const to = script.rng.percent(50) ? undefined : script.anyNode();
  script.add({ type: 'transfer', to });
  script.wait(script.rng.skewed(10, 1_500));
  if (script.has('crash') && script.rng.percent(30)) {
    script.add({ type: 'crash', node: 'leader', landed: drawPersistedPart(script) });
    script.waitElections(0.2, 2);
    script.add({ type: 'restart-all' });
  }
}

/** The transfer target is unreachable, so the old leader continues. */
function transferToTheDeaf(script: EpisodeBuilder): void {
  const to = script.anyNode();
  script.add({ type: 'deafen', node: to });
  script.add({ type: 'transfer', to });
  script.waitElections(0.5, 3);
  script.add({ type: 'heal' });
}

function stop(script: EpisodeBuilder): void {
  script.add({ type: 'stop', node: script.target() });
  script.wait(script.rng.skewed(50, 5_000));
  script.add({ type: 'restart-all' });
}

/** Restarts one node at a time, as in an upgrade. */
function rollingRestart(script: EpisodeBuilder): void {
  for (const node of script.rng.shuffled(script.machineCount)) {
    script.add({ type: 'stop', node });
    script.waitElections(1, 2.5);
    script.add({ type: 'restart', node });
    script.waitElections(0.2, 2.5);
  }
  script.add({ type: 'restart-all' });
}
