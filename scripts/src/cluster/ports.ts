import { createServer } from 'node:net';

import { tryMachineLock } from './machine-lock.js';

// Below the kernel's ephemeral range, so that outgoing connections never take one of ours.
const FIRST_PORT = 20_000;
const RANGE_SIZE = 50;
const RANGES = 200;

const unused = freePorts();

/**
 * Returns `count` free loopback ports. No other call returns them, in any process, until this
 * process exits. An unrelated program may still take one first (see `startCluster`).
 */
export async function allocatePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const next = await unused.next();
    if (next.done) throw new Error('no free port between 20000 and 29999');
    ports.push(next.value);
  }
  return ports;
}

/** Reserves one range after another for the life of this process, and yields their free ports. */
async function* freePorts(): AsyncGenerator<number, void> {
  for (let tried = 0; tried < RANGES; tried += 1) {
    const first = FIRST_PORT + ((process.pid + tried) % RANGES) * RANGE_SIZE;
    if ((await tryMachineLock(first)) === undefined) continue;
    for (let port = first; port < first + RANGE_SIZE; port += 1) {
      if (await isFree(port)) yield port;
    }
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}
