import { expect, onTestFinished, test, vi } from 'vitest';
import { waitWhileReplaced } from '../src/cluster/successor-wait.js';

vi.mock('node:timers/promises', () => ({ setTimeout: (ms) => vi.advanceTimersByTimeAsync(ms) }));

const own = { cluster: 'old', clusters: [{ cluster: 'old', token: 1 }] };
const clusters = [{ cluster: 'new', token: 2 ** 30 }, ...own.clusters];
const recovery = { cluster: 'new', clusters, hasLeader: true };
const from = (answer) => ({ answers: [{ address: 'n1:1', answer }] });

test.each([
  ['the member answers there', from(own), 0],
  ['its own cluster has a leader', { clusterHasLeader: true }, 0],
  ['the address is silent', { answers: [] }, 29_500],
  ['the recovery has no leader', from({ ...recovery, hasLeader: false }), 29_500],
])('a node that has waited for a minute starts if %s', async (_, change, delayMs) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const changeAtMs = performance.now() + 60_000;
  const ask = () =>
    Promise.resolve({ own, ...from(recovery), ...(performance.now() >= changeAtMs && change) });
  const [warn, onWaiting] = [vi.fn(), vi.fn()];
  await waitWhileReplaced(ask, { log: { warn }, onWaiting });
  expect(performance.now() - changeAtMs).toBe(delayMs);
  for (const one of [warn, onWaiting]) expect(one).toHaveBeenCalledOnce();
});
