// Loaded with --import. Makes a process's clocks and timers run ten times slower. Clusters that
// share cores do their work more slowly. At normal speed, their timers would take a larger share of
// the CPU time, and fire in a different order, than on a machine of their own.

import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';

const SLOWDOWN = 10;
const DELAY_MAX_MS = 2 ** 31 - 1;

const realNow = performance.now.bind(performance);
const originMs = Date.now() - realNow() / SLOWDOWN;
performance.now = () => realNow() / SLOWDOWN;
Date.now = () => Math.floor(originMs + performance.now());

for (const name of ['setTimeout', 'setInterval'] as const) {
  const real = timers[name];
  const slow = (run: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]): unknown =>
    real(run, Math.min(delayMs * SLOWDOWN, DELAY_MAX_MS), ...args);
  for (const owner of [globalThis, timers]) Reflect.set(owner, name, slow);
}
syncBuiltinESMExports();
