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
