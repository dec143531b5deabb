// What the programs of windows.test.ts share. Their arguments are three free ports.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

export const ADDRESSES = process.argv.slice(2).map((port) => `127.0.0.1:${port}`);
export const RAFTD = 'node_modules/raftd/dist/cli/bin/raftd.js';
export const RAFTCTL = 'node_modules/raftd/dist/cli/bin/raftctl.js';

export async function until(condition) {
  while (!(await condition())) await sleep(50);
}

/** Starts Node.js. Windows ends the process together with this one. */
export function start(...args) {
  const child = spawn(process.execPath, args);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  const isRunning = () => assert.equal(child.exitCode, null, output);
  return {
    ended,
    printed: (pattern) => until(() => pattern.test(output) || isRunning()),
    kill: () => {
      isRunning();
      child.kill('SIGKILL');
      return ended;
    },
  };
}

/** Returns the output of a program that must exit with the code `expected`. */
export async function exits(expected, ...args) {
  const { code, output } = await start(...args).ended;
  assert.equal(code, expected, `${args.join(' ')} exited with ${code}: ${output}`);
  return output;
}

export function pass() {
  console.log(`passed on ${process.platform}, Node.js ${process.version}`);
}
