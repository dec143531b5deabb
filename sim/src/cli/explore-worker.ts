import { parentPort } from 'node:worker_threads';
import type { PoolJob, PoolResult } from './worker-pool.js';
import type { Explored, ExploreJob } from './explore-job.js';
import { exploreJob } from './explore-job.js';

// A worker thread that runs the model checker on one bounded state space (scope) at a time.

parentPort?.on('message', ({ index, job }: PoolJob<ExploreJob>) => {
  const answer: PoolResult<Explored> = { index, result: exploreJob(job) };
  parentPort?.postMessage(answer);
});
