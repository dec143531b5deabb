import { createServer } from 'node:net';

// Below the kernel's ephemeral range, so that outgoing connections never take one of ours.
const FIRST_PORT = 20_000;
const LAST_PORT = 29_999;

const given = new Set<number>();
let next = FIRST_PORT + ((process.pid * 37) % (LAST_PORT - FIRST_PORT));

/**
 * Returns `count` free loopback ports that this process has not allocated before. Another process
 * may take one first, so callers must retry with new ports (see `startCluster`).
 */
export async function allocatePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let tries = 0; ports.length < count; tries += 1) {
    if (tries > LAST_PORT - FIRST_PORT) throw new Error('no free port between 20000 and 29999');
    next = next >= LAST_PORT ? FIRST_PORT : next + 1;
    // A concurrent call may advance `next` during the test.
    const port = next;
    if (given.has(port) || !(await isFree(port))) continue;
    given.add(port);
    ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}
