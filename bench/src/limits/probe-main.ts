import { openSync, readSync, renameSync, writeFileSync } from 'node:fs';

// This module is preloaded into a node. A timer reads the main thread's CPU time, so the largest
// difference is at least that of the longest event loop iteration, however busy the machine is. On
// SIGUSR2, it writes that difference to a file and resets it.

const file = process.env['BENCH_TURNS'] as string;
const stats = openSync('/proc/thread-self/schedstat', 'r');
const buffer = Buffer.alloc(64);

function cpuMs(): number {
  const length = readSync(stats, buffer, 0, buffer.length, 0);
  return parseInt(buffer.toString('latin1', 0, length), 10) / 1e6;
}

let lastMs: number | undefined;
let longestMs = 0;

function sample(): void {
  const nowMs = cpuMs();
  longestMs = Math.max(longestMs, nowMs - (lastMs ?? nowMs));
  lastMs = nowMs;
}

setInterval(sample, 2).unref();
process.on('SIGUSR2', () => {
  sample();
  writeFileSync(`${file}.part`, String(longestMs));
  renameSync(`${file}.part`, file);
  longestMs = 0;
});
