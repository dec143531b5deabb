import { parentPort, workerData } from 'node:worker_threads';
import { STORM_ENGINE } from '../harnesses/replay/storm-engine.js';
import type { PoolJob, PoolResult } from './worker-pool.js';
import type { SeedReport, StormOrders } from './seed-report.js';
import { runSeed } from './seed-report.js';
import { measureCalibration } from './calibration.js';

// A worker thread that runs one seed at a time.

// Clients create thousands of expected errors. Short stacks are cheaper and still locate a bug.
Error.stackTraceLimit = 2;

/** The number of seeds between calibration runs. The first few runs only warm up the JIT. */
const CALIBRATE_EVERY = 16;
const WARM_UP_CALIBRATIONS = 3;

const orders = workerData as StormOrders;
for (let cold = 0; cold < WARM_UP_CALIBRATIONS; cold += 1) measureCalibration();
let seeds = 0;

parentPort?.on('message', ({ index, job }: PoolJob<number>) => {
  const yardstickMs = seeds % CALIBRATE_EVERY === 0 ? measureCalibration() : undefined;
  seeds += 1;
  void runSeed(STORM_ENGINE, job, orders).then((report) => {
    const answer: PoolResult<SeedReport> = { index, result: { ...report, yardstickMs } };
    parentPort?.postMessage(answer);
  });
});
