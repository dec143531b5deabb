import { parentPort, workerData } from 'node:worker_threads';

import { connect } from '@raftd/client';

import { parallel } from '../parallel.js';
import type { HoldersTask } from './holders.js';

const { addresses, name, count, ttlMs } = workerData as HoldersTask;
const client = await connect(addresses);
await parallel(count, 100, () => {
  return new Promise<unknown>((resolve, reject) => {
    client.election(name).campaign({ ttlMs, onQueued: resolve }).then(resolve, reject);
  });
});
parentPort?.on('message', () => parentPort?.postMessage(client.metrics())).postMessage('ready');
