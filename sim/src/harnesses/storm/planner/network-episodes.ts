import type { NodeTarget } from '../command.js';
import type { Episode, Script } from './episode.js';

/** Network partitions and link failures. */
export const NETWORK_EPISODES: readonly Episode[] = [
  { weight: 3, needs: ['partition'], write: isolateAndHeal },
  { weight: 2, needs: ['partition'], write: splitAndHeal },
  { weight: 2, needs: ['partition'], write: staleLeader },
  { weight: 2, needs: ['one-way-cut'], write: silence },
  { weight: 2, needs: ['one-way-cut'], write: fewFollowers },
  { weight: 1, needs: ['swizzle'], write: swizzle },
];

function isolateAndHeal(script: Script): void {
  script.do({ type: 'isolate', node: script.target() });
  script.waitElections(0.3, 8);
  script.do({ type: 'heal' });
}

function splitAndHeal(script: Script): void {
  script.do({ type: 'split', mask: script.rng.whole(1, 2 ** script.machineCount - 2) });
  script.waitElections(0.5, 10);
  script.do({ type: 'heal' });
}

/** A partitioned leader keeps running, and meets its successor after the repair. */
function staleLeader(script: Script): void {
  script.do({ type: 'isolate', node: 'leader' });
  script.waitElections(1, 3);
  if (script.rng.percent(50)) {
    script.do({ type: 'isolate', node: 'leader' });
    script.waitElections(1, 3);
  }
  script.do({ type: 'heal' });
}

/** Cuts a node's links in one direction only, as a firewall rule or a failing switch can. */
function silence(script: Script): void {
  const node = script.target();
  if (script.rng.percent(50)) script.do({ type: 'mute', node });
  else script.do({ type: 'deafen', node });
  script.waitElections(0.5, 8);
  script.do({ type: 'heal' });
}

/** The leader reaches only one follower, so its entries lack a majority (Raft paper, Figure 8). */
function fewFollowers(script: Script): void {
  const spared = script.anyNode();
  for (let node = 0; node < script.machineCount; node += 1) {
    if (node !== spared) script.do({ type: 'cut-one-way', from: 'leader', to: node });
  }
  script.waitElections(0.1, 1.5);
  if (script.has('crash') && script.rng.percent(60)) {
    script.do({ type: 'crash', node: 'leader', landed: 'nothing' });
    script.waitElections(0.5, 3);
    script.do({ type: 'restart-all' });
  }
  script.do({ type: 'heal' });
}

/** Isolates nodes one by one and reconnects them in another order (FoundationDB's swizzle). */
function swizzle(script: Script): void {
  const { machineCount } = script;
  const clogged = script.rng.shuffled(machineCount).slice(0, script.rng.whole(1, machineCount));
  for (const node of clogged) {
    script.do({ type: 'isolate', node });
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

function mendBothWays(script: Script, one: NodeTarget, other: NodeTarget): void {
  script.do({ type: 'mend', from: one, to: other });
  script.do({ type: 'mend', from: other, to: one });
}
