import { createHistogram } from 'node:perf_hooks';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

import { parallel } from '../parallel.js';
import type { Job, JobResult } from './job.js';
import { open } from './open.js';
import { prepare } from './workloads.js';

// The Node.js load generator. Any error ends it, so a failure is never counted as an operation.

async function run(job: Job): Promise<JobResult> {
  const drivers = await parallel(job.connections, 32, () => open(job));
  const steps = await prepare(job, drivers);
  const start = performance.now() + job.warmupMs;
  const end = start + job.measureMs;
  const microseconds = createHistogram();
  const { parts = 1 } = job;
  const counts: number[] = [];
  await Promise.all([
    ...Array.from({ length: parts + 1 }, async (_, part) => {
      await sleep(job.warmupMs + (part * job.measureMs) / parts);
      counts.push(microseconds.count);
      process.stdout.write('mark\n');
    }),
    ...steps.map(async (step, worker) => {
      for (let turn = worker, sent = performance.now(); sent < end; turn += steps.length) {
        const result = await step(turn);
        const now = performance.now();
        const latencyMs = typeof result === 'number' ? result : now - sent;
        if (now > start && now < end) microseconds.record(Math.ceil(latencyMs * 1000) || 1);
        sent = now;
      }
    }),
  ]);
  // Give the parent time to read the servers' CPU time, because PostgreSQL's processes exit when
  // their connections close.
  await sleep(50);
  await Promise.all(drivers.map((driver) => driver.close()));
  return {
    operations: microseconds.count,
    operationsByPart: counts.slice(1).map((count, part) => count - (counts[part] as number)),
    p50Ms: microseconds.percentile(50) / 1000,
    p99Ms: microseconds.percentile(99) / 1000,
  };
}

for await (const line of createInterface(process.stdin)) {
  process.stdout.write(`${JSON.stringify(await run(JSON.parse(line) as Job))}\n`);
}
process.exit();
