// If a node crashes, the running test and the rest of its file fail at once, with the signal.

import { subscribe } from 'node:diagnostics_channel';
import type { NodeProcess } from '@raftd/scripts';
import { aroundEach } from 'vitest';

/** Tests send none of these. */
const CRASHES: readonly unknown[] = ['SIGSEGV', 'SIGABRT', 'SIGBUS', 'SIGILL', 'SIGTRAP', 'SIGFPE'];

const running = new Set<NodeProcess>();
let crash: Error | undefined;

const crashed = new Promise<void>((resolve) => {
  subscribe('raftd:node-process', (message) => {
    const node = message as NodeProcess;
    running.add(node);
    void node.exited.then(({ signal }) => {
      running.delete(node);
      if (!CRASHES.includes(signal)) return;
      crash ??= new Error(`${node.id} crashed with ${signal}\n${node.stderr}`);
      // The interrupted test cannot stop its cluster.
      for (const other of running) other.kill('SIGKILL');
      resolve();
    });
  });
});

aroundEach(async (runTest) => {
  if (crash === undefined) await Promise.race([runTest(), crashed]);
  if (crash !== undefined) throw crash;
});
