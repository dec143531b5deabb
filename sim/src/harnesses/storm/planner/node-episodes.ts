import type { PersistedPart, NodeTarget } from '../plan.js';
import type { Episode, EpisodeBuilder } from './episode.js';

/** Crashes, restarts and freezes. */
export const NODE_EPISODES: readonly Episode[] = [
  { weight: 4, needs: ['crash'], write: crashAndRestart },
  { weight: 3, needs: ['crash'], write: turmoil },
  { weight: 2, needs: ['crash'], write: leadersFall },
  { weight: 1, needs: ['crash-all'], write: powerCut },
  { weight: 3, needs: ['freeze-node'], write: freeze },
  { weight: 1, needs: ['freeze-node', 'crash'], write: frozenWhileOthersRestart },
  { weight: 3, needs: ['freeze-node', 'partition', 'crash', 'client-cut'], write: overtakenTwice },
  { weight: 1, needs: ['clock-jump'], write: jump },
];

/** Draws how much of the write in flight reaches the disk when a node crashes. */
export function drawPersistedPart(script: EpisodeBuilder): PersistedPart {
  if (script.has('torn-write')) return script.rng.pick(['nothing', 'torn', 'whole']);
  return script.rng.pick(['nothing', 'whole']);
}

function crashAndRestart(script: EpisodeBuilder): void {
  const node = script.target();
  script.add({ type: 'crash', node, landed: drawPersistedPart(script) });
  script.wait(script.rng.skewed(1, 8_000));
  script.add({ type: 'restart-all' });
}

/**
 * Crashes the leader, then restarts voters rapidly during the election, to expose lost votes and
 * lease promises.
 */
function turmoil(script: EpisodeBuilder): void {
  script.add({ type: 'crash', node: 'leader', landed: drawPersistedPart(script) });
  if (script.rng.percent(50)) script.waitElections(0.5, 1);
  const shocks = script.rng.whole(4, 14);
  for (let shock = 0; shock < shocks; shock += 1) {
    script.wait(script.rng.skewed(1, script.profile.electionTimeoutMs / 3));
    const node: NodeTarget = script.anyNode();
    script.add({ type: 'crash', node, landed: drawPersistedPart(script) });
    script.wait(script.rng.skewed(0.1, 30));
    script.add({ type: 'restart', node });
  }
  script.add({ type: 'restart-all' });
}

/** Crashes each new leader before its entries are widely replicated. */
function leadersFall(script: EpisodeBuilder): void {
  const falls = script.rng.whole(2, 5);
  for (let fall = 0; fall < falls; fall += 1) {
    script.add({ type: 'crash', node: 'leader', landed: drawPersistedPart(script) });
    script.waitElections(0.1, 1);
    script.add({ type: 'restart-all' });
    script.waitElections(0.5, 2.2);
  }
}

function powerCut(script: EpisodeBuilder): void {
  script.add({ type: 'crash-all', landed: drawPersistedPart(script) });
  script.wait(script.rng.skewed(1, 5_000));
  const { machineCount } = script;
  for (const node of script.rng.shuffled(machineCount)) {
    script.add({ type: 'restart', node });
    script.wait(script.rng.skewed(0, 500));
  }
}

function freeze(script: EpisodeBuilder): void {
  const node = script.target();
  script.add({ type: 'freeze', node });
  script.wait(script.rng.skewed(20, 8_000));
  thawAll(script);
}

/** A leader is frozen while its voters restart and elect another. */
function frozenWhileOthersRestart(script: EpisodeBuilder): void {
  script.add({ type: 'freeze', node: 'leader' });
  for (let count = script.rng.whole(1, 3); count > 0; count -= 1) {
    script.wait(script.rng.between(1, 200));
    script.add({ type: 'crash', node: script.anyNode(), landed: drawPersistedPart(script) });
    script.wait(script.rng.between(1, 50));
    script.add({ type: 'restart-all' });
  }
  script.waitElections(0, 3);
  thawAll(script);
}

/**
 * Freezes a leader through two elections, so that the next message that it receives is two terms
 * ahead. Clients are disconnected too, because a call would make the leader read its clock and step
 * down before that message arrives.
 */
function overtakenTwice(script: EpisodeBuilder): void {
  script.addForClients((client) => ({ type: 'cut-client', client, node: 'leader' }));
  script.add({ type: 'isolate', node: 'leader' });
  script.wait(30);
  script.add({ type: 'freeze', node: 'leader' });
  script.waitElections(2, 3.5);
  script.add({ type: 'crash', node: 'leader', landed: drawPersistedPart(script) });
  script.add({ type: 'heal' });
  script.wait(script.rng.between(1, 50));
  script.add({ type: 'restart-all' });
  script.waitElections(1.5, 3);
  script.addForNodes((node) => ({ type: 'thaw', node, timersFirst: false }));
  script.addForClients((client) => ({ type: 'mend-client', client }));
}

/** Thaws every node, because roles may have changed since the freeze. */
function thawAll(script: EpisodeBuilder): void {
  const timersFirst = script.rng.percent(50);
  script.addForNodes((node) => ({ type: 'thaw', node, timersFirst }));
}

function jump(script: EpisodeBuilder): void {
  const sign = script.rng.pick([-1, 1]);
  const byMs = Math.round(sign * script.rng.skewed(100, 3_600_000));
  script.add({ type: 'jump-node-clock', node: script.target(), byMs });
}

/** Disks that are slow, full, failing or lost. */
export const DISK_EPISODES: readonly Episode[] = [
  { weight: 2, needs: ['disk-stall'], write: stall },
  { weight: 1, needs: ['disk-full'], write: fill },
  { weight: 1, needs: ['write-failure'], write: failWrite },
  { weight: 2, needs: ['corrupt-record'], write: corrupt },
  { weight: 2, needs: ['wipe'], write: wipe },
];

function stall(script: EpisodeBuilder): void {
  const target = script.target();
  script.add({
    type: 'stall-disk',
    node: target,
    extraMs: Math.round(script.rng.skewed(20, 3_000)),
  });
  script.wait(script.rng.skewed(100, 6_000));
  script.addForNodes((node) => ({ type: 'stall-disk', node, extraMs: 0 }));
}

/**
 * Fills the disk, usually after a low-space period. The node exits, and restarts once space is
 * freed.
 */
function fill(script: EpisodeBuilder): void {
  const node = script.target();
  if (script.rng.percent(60)) {
    script.add({ type: 'crowd-disk', node });
    script.wait(script.rng.skewed(500, 5_000));
  }
  if (script.rng.percent(70)) script.add({ type: 'fill-disk', node });
  script.wait(script.rng.skewed(100, 6_000));
  script.addForNodes((each) => ({ type: 'free-disk', node: each }));
  script.add({ type: 'restart-all' });
}

function failWrite(script: EpisodeBuilder): void {
  script.add({ type: 'fail-write', node: script.target() });
  script.wait(script.rng.skewed(100, 4_000));
  script.add({ type: 'restart-all' });
}

function corrupt(script: EpisodeBuilder): void {
  if (script.victims.length === 0) return;
  const node = script.rng.pick(script.victims);
  // Picks the first record and the end of the log one time in seven each, as they have their own
  // checks.
  const fraction = Math.min(1, Math.max(0, script.rng.between(-0.2, 1.2)));
  script.add({ type: 'corrupt', node, fraction });
  script.wait(script.rng.skewed(1, 3_000));
  script.add({ type: 'restart', node });
}

function wipe(script: EpisodeBuilder): void {
  if (script.victims.length === 0) return;
  const node = script.rng.pick(script.victims);
  script.add({ type: 'wipe', node });
  script.wait(script.rng.skewed(1, 3_000));
  script.add({ type: 'restart', node });
}

/** Network partitions and link failures. */
export const NETWORK_EPISODES: readonly Episode[] = [
  { weight: 3, needs: ['partition'], write: isolateAndHeal },
  { weight: 2, needs: ['partition'], write: splitAndHeal },
  { weight: 2, needs: ['partition'], write: staleLeader },
  { weight: 2, needs: ['one-way-cut'], write: silence },
  { weight: 2, needs: ['one-way-cut'], write: fewFollowers },
  { weight: 1, needs: ['swizzle'], write: swizzle },
];

function isolateAndHeal(script: EpisodeBuilder): void {
  script.add({ type: 'isolate', node: script.target() });
  script.waitElections(0.3, 8);
  script.add({ type: 'heal' });
}

function splitAndHeal(script: EpisodeBuilder): void {
  script.add({ type: 'split', mask: script.rng.whole(1, 2 ** script.machineCount - 2) });
  script.waitElections(0.5, 10);
  script.add({ type: 'heal' });
}

/** A partitioned leader keeps running, and meets its successor after the repair. */
function staleLeader(script: EpisodeBuilder): void {
  script.add({ type: 'isolate', node: 'leader' });
  script.waitElections(1, 3);
  if (script.rng.percent(50)) {
    script.add({ type: 'isolate', node: 'leader' });
    script.waitElections(1, 3);
  }
  script.add({ type: 'heal' });
}

/** Cuts a node's links in one direction only, as a firewall rule or a failing switch can. */
function silence(script: EpisodeBuilder): void {
  const node = script.target();
  if (script.rng.percent(50)) script.add({ type: 'mute', node });
  else script.add({ type: 'deafen', node });
  script.waitElections(0.5, 8);
  script.add({ type: 'heal' });
}

/** The leader reaches only one follower, so its entries lack a majority (Raft paper, Figure 8). */
function fewFollowers(script: EpisodeBuilder): void {
  const spared = script.anyNode();
  for (let node = 0; node < script.machineCount; node += 1) {
    if (node !== spared) script.add({ type: 'cut-one-way', from: 'leader', to: node });
  }
  script.waitElections(0.1, 1.5);
  if (script.has('crash') && script.rng.percent(60)) {
    script.add({ type: 'crash', node: 'leader', landed: 'nothing' });
    script.waitElections(0.5, 3);
    script.add({ type: 'restart-all' });
  }
  script.add({ type: 'heal' });
}

/** Isolates nodes one by one and reconnects them in another order (FoundationDB's swizzle). */
function swizzle(script: EpisodeBuilder): void {
  const { machineCount } = script;
  const clogged = script.rng.shuffled(machineCount).slice(0, script.rng.whole(1, machineCount));
  for (const node of clogged) {
    script.add({ type: 'isolate', node });
    script.wait(script.rng.between(50, 1_000));
  }
  for (const at of script.rng.shuffled(clogged.length)) {
    const node = clogged[at] ?? 0;
    for (let other = 0; other < machineCount; other += 1) {
      if (other !== node) mendBothWays(script, node, other);
    }
    script.wait(script.rng.between(50, 1_000));
  }
}

function mendBothWays(script: EpisodeBuilder, one: NodeTarget, other: NodeTarget): void {
  script.add({ type: 'mend', from: one, to: other });
  script.add({ type: 'mend', from: other, to: one });
}
