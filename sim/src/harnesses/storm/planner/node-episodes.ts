import type { Landed, NodeTarget } from '../command.js';
import type { Episode, Script } from './episode.js';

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

export function landed(script: Script): Landed {
  if (script.has('torn-write')) return script.rng.pick(['nothing', 'torn', 'whole']);
  return script.rng.pick(['nothing', 'whole']);
}

function crashAndRestart(script: Script): void {
  const node = script.target();
  script.do({ type: 'crash', node, landed: landed(script) });
  script.wait(script.rng.skewed(1, 8_000));
  script.do({ type: 'restart-all' });
}

/**
 * Crashes the leader, then restarts voters rapidly during the election, to expose lost votes and
 * lease promises.
 */
function turmoil(script: Script): void {
  script.do({ type: 'crash', node: 'leader', landed: landed(script) });
  if (script.rng.percent(50)) script.waitElections(0.5, 1);
  const shocks = script.rng.whole(4, 14);
  for (let shock = 0; shock < shocks; shock += 1) {
    script.wait(script.rng.skewed(1, script.profile.electionTimeoutMs / 3));
    const node: NodeTarget = script.anyNode();
    script.do({ type: 'crash', node, landed: landed(script) });
    script.wait(script.rng.skewed(0.1, 30));
    script.do({ type: 'restart', node });
  }
  script.do({ type: 'restart-all' });
}

/** Crashes each new leader before its entries are widely replicated. */
function leadersFall(script: Script): void {
  const falls = script.rng.whole(2, 5);
  for (let fall = 0; fall < falls; fall += 1) {
    script.do({ type: 'crash', node: 'leader', landed: landed(script) });
    script.waitElections(0.1, 1);
    script.do({ type: 'restart-all' });
    script.waitElections(0.5, 2.2);
  }
}

function powerCut(script: Script): void {
  script.do({ type: 'crash-all', landed: landed(script) });
  script.wait(script.rng.skewed(1, 5_000));
  const { machineCount } = script;
  for (const node of script.rng.shuffled(machineCount)) {
    script.do({ type: 'restart', node });
    script.wait(script.rng.skewed(0, 500));
  }
}

function freeze(script: Script): void {
  const node = script.target();
  script.do({ type: 'freeze', node });
  script.wait(script.rng.skewed(20, 8_000));
  thawAll(script);
}

/** A leader is frozen while its voters restart and elect another. */
function frozenWhileOthersRestart(script: Script): void {
  script.do({ type: 'freeze', node: 'leader' });
  for (let count = script.rng.whole(1, 3); count > 0; count -= 1) {
    script.wait(script.rng.between(1, 200));
    script.do({ type: 'crash', node: script.anyNode(), landed: landed(script) });
    script.wait(script.rng.between(1, 50));
    script.do({ type: 'restart-all' });
  }
  script.waitElections(0, 3);
  thawAll(script);
}

/**
 * Stalls a leader through two elections, so that its next message is two terms ahead. Clients are
 * disconnected too, because a call would make it read the clock.
 */
function overtakenTwice(script: Script): void {
  script.doForClients((client) => ({ type: 'cut-client', client, node: 'leader' }));
  script.do({ type: 'isolate', node: 'leader' });
  script.wait(30);
  script.do({ type: 'freeze', node: 'leader' });
  script.waitElections(2, 3.5);
  script.do({ type: 'crash', node: 'leader', landed: landed(script) });
  script.do({ type: 'heal' });
  script.wait(script.rng.between(1, 50));
  script.do({ type: 'restart-all' });
  script.waitElections(1.5, 3);
  script.doForNodes((node) => ({ type: 'thaw', node, timersFirst: false }));
  script.doForClients((client) => ({ type: 'mend-client', client }));
}

/** Thaws every node, because roles may have changed since the freeze. */
function thawAll(script: Script): void {
  const timersFirst = script.rng.percent(50);
  script.doForNodes((node) => ({ type: 'thaw', node, timersFirst }));
}

function jump(script: Script): void {
  const sign = script.rng.pick([-1, 1]);
  const byMs = Math.round(sign * script.rng.skewed(100, 3_600_000));
  script.do({ type: 'jump-node-clock', node: script.target(), byMs });
}
