import type { Episode, Script } from './episode.js';

/** Disks that are slow, full, failing or lost. */
export const DISK_EPISODES: readonly Episode[] = [
  { weight: 2, needs: ['disk-stall'], write: stall },
  { weight: 1, needs: ['disk-full'], write: fill },
  { weight: 1, needs: ['write-failure'], write: failWrite },
  { weight: 2, needs: ['corrupt-record'], write: corrupt },
  { weight: 2, needs: ['wipe'], write: wipe },
];

function stall(script: Script): void {
  const target = script.target();
  script.do({
    type: 'stall-disk',
    node: target,
    extraMs: Math.round(script.rng.skewed(20, 3_000)),
  });
  script.wait(script.rng.skewed(100, 6_000));
  script.doForNodes((node) => ({ type: 'stall-disk', node, extraMs: 0 }));
}

/**
 * Fills the disk, usually after a low-space period. The node exits, and restarts once space is
 * freed.
 */
function fill(script: Script): void {
  const node = script.target();
  if (script.rng.percent(60)) {
    script.do({ type: 'crowd-disk', node });
    script.wait(script.rng.skewed(500, 5_000));
  }
  if (script.rng.percent(70)) script.do({ type: 'fill-disk', node });
  script.wait(script.rng.skewed(100, 6_000));
  script.doForNodes((each) => ({ type: 'free-disk', node: each }));
  script.do({ type: 'restart-all' });
}

function failWrite(script: Script): void {
  script.do({ type: 'fail-write', node: script.target() });
  script.wait(script.rng.skewed(100, 4_000));
  script.do({ type: 'restart-all' });
}

function corrupt(script: Script): void {
  if (script.victims.length === 0) return;
  const node = script.rng.pick(script.victims);
  // Picks the first record and the end of the log one time in seven each, as they have their own
  // checks.
  const fraction = Math.min(1, Math.max(0, script.rng.between(-0.2, 1.2)));
  script.do({ type: 'corrupt', node, fraction });
  script.wait(script.rng.skewed(1, 3_000));
  script.do({ type: 'restart', node });
}

function wipe(script: Script): void {
  if (script.victims.length === 0) return;
  const node = script.rng.pick(script.victims);
  script.do({ type: 'wipe', node });
  script.wait(script.rng.skewed(1, 3_000));
  script.do({ type: 'restart', node });
}
