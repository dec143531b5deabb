import { expect, test } from 'vitest';
import { Instruments } from '../src/metrics/instruments.js';
import { Latency } from '../src/metrics/latency.js';

test('every sample reaches the histogram once, however rare the scrapes are', async () => {
  const metrics = new Instruments();
  const latency = new Latency(metrics.histogram('wait', 'Seconds.'));
  for (let second = 1; second <= 1_000; second += 1) {
    latency.observe(second * 1_000);
    if (second === 10) latency.flush();
  }
  latency.flush();
  expect(await metrics.registry.metrics()).toContain('_sum 500500\nraftd_wait_count 1000\n');
});

test.each([
  ['nothing else', [], { samples: 256, p50Ms: 2, p99Ms: 2 }],
  ['15 slow ones', Array(15).fill(1_000), { p50Ms: 1_000 }],
  ['one outage', [60_000], { p50Ms: 2 }],
  ['slow and then fast ones', [...Array(200).fill(1_000), ...Array(20).fill(2)], { p50Ms: 2 }],
])('the recent latency after fast writes and %s', (_, later, expected) => {
  const latency = new Latency(new Instruments().histogram('wait', 'Seconds.'));
  for (const ms of [...Array(300).fill(2), ...later]) latency.observe(ms);
  expect(latency.recent()).toMatchObject(expected);
});
