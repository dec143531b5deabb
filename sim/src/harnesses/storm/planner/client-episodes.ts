import { type ClientTarget, hasUnboundedClocks } from '../plan.js';
import type { Episode, EpisodeBuilder } from './episode.js';

/** Client faults: freezes, kills, network failures and clock jumps. */
export const CLIENT_EPISODES: readonly Episode[] = [
  { weight: 4, needs: ['freeze-client'], write: freezeClient },
  { weight: 3, needs: ['client-death'], write: killClient },
  { weight: 2, needs: ['client-cut'], write: cutClient },
  { weight: 2, needs: ['client-cut'], write: resetClient },
  { weight: 3, needs: ['client-cut', 'clock-rate'], write: outlastLease },
  {
    weight: 40,
    needs: ['client-cut', 'clock-rate'],
    appliesTo: hasUnboundedClocks,
    write: outlastLease,
  },
  { weight: 2, needs: ['clock-jump'], write: jumpClock },
];

/**
 * Picks the client for a fault. It prefers a client that holds a leadership or lock, because a
 * fault in such a client is most likely to expose a bug.
 */
function target(script: EpisodeBuilder): ClientTarget {
  return script.rng.percent(60) ? 'holder' : script.anyClient();
}

function freezeClient(script: EpisodeBuilder): void {
  script.add({ type: 'freeze-client', client: target(script) });
  script.wait(script.rng.skewed(50, 15_000));
  const timersFirst = script.rng.percent(50);
  script.addForClients((client) => ({ type: 'thaw-client', client, timersFirst }));
}

function killClient(script: EpisodeBuilder): void {
  script.add({ type: 'kill-client', client: target(script) });
  script.wait(script.rng.skewed(20, 8_000));
  script.addForClients((client) => ({ type: 'start-client', client }));
}

function cutClient(script: EpisodeBuilder): void {
  const node = script.rng.pick(['all', 'leader', script.anyNode()] as const);
  script.add({ type: 'cut-client', client: target(script), node });
  script.wait(script.rng.skewed(50, 12_000));
  script.addForClients((client) => ({ type: 'mend-client', client }));
}

/**
 * Cuts a holder off from all nodes for 2 to 8 seconds. If its lease expires meanwhile, only its own
 * clock can tell it to stop.
 */
function outlastLease(script: EpisodeBuilder): void {
  script.add({ type: 'cut-client', client: 'holder', node: 'all' });
  script.wait(script.rng.between(2_000, 8_000));
  script.addForClients((client) => ({ type: 'mend-client', client }));
}

/** Resets connections repeatedly, which loses replies and causes retries. */
function resetClient(script: EpisodeBuilder): void {
  const client = target(script);
  for (let times = script.rng.whole(1, 6); times > 0; times -= 1) {
    script.add({ type: 'reset-client', client });
    script.wait(script.rng.skewed(1, 800));
  }
}

/** Moves the wall clock forward or back by 100 ms to an hour, and sometimes undoes the jump. */
function jumpClock(script: EpisodeBuilder): void {
  const client = target(script);
  const sign = script.rng.pick([-1, 1]);
  const byMs = Math.round(sign * script.rng.skewed(100, 3_600_000));
  script.add({ type: 'jump-client-clock', client, byMs });
  if (script.rng.percent(40)) {
    script.wait(script.rng.skewed(10, 5_000));
    script.add({ type: 'jump-client-clock', client, byMs: -byMs });
  }
}
