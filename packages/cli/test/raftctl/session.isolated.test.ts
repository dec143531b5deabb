import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { describe, expect, test } from 'vitest';

import {
  isSessionAlive,
  killSession,
  sessionStartedWith,
} from '../../src/raftctl/elect/session.js';

interface Started {
  readonly child: ChildProcess;
  readonly pid: number;
  readonly said: string;
}

/** Starts the script in a new Unix session, and waits for its first output. */
async function start(script: string, environment = {}): Promise<Started> {
  const child = spawn('bash', ['-c', script], {
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...environment },
  });
  const [bytes] = (await once(child.stdout, 'data')) as [Buffer];
  return { child, pid: child.pid ?? 0, said: bytes.toString() };
}

async function endAll(session: number): Promise<void> {
  while (isSessionAlive(session)) {
    killSession(session);
    await sleep(10);
  }
}

describe.runIf(process.platform === 'linux')('a session', () => {
  test('is ended completely, including process groups that it starts meanwhile', async () => {
    const { child, pid } = await start('set -m; while :; do sleep 600 & echo $!; done');
    const ended = once(child, 'close');
    await endAll(pid);
    // The pipe closes only when all processes have exited.
    await ended;
  });

  test('stays alive after its first process exits', async () => {
    const { child, pid } = await start('sleep 600 & echo; exec sleep 600');
    process.kill(pid, 'SIGKILL');
    await once(child, 'exit');
    expect(isSessionAlive(pid)).toBe(true);
    await endAll(pid);
  });

  test('that contains only a zombie counts as ended', async () => {
    // The parent execs sleep, which never reaps its child.
    const parent = await start('setsid sleep 600 & echo $!; exec sleep 600');
    while (!readFileSync(`/proc/${parent.pid}/cmdline`, 'utf8').startsWith('sleep')) {
      await sleep(10);
    }
    const zombie = Number(parent.said);
    // The session exists only once setsid has run.
    while (!isSessionAlive(zombie)) await sleep(10);
    process.kill(zombie, 'SIGKILL');
    while (isSessionAlive(zombie)) await sleep(10);
    expect(() => process.kill(zombie, 0)).not.toThrow();
    await endAll(parent.pid);
  });

  test('is found by the variables that its first process was started with', async () => {
    const grant = { RAFTD_TOKEN: '42', RAFTD_HOLDER: `session-test/${process.pid}` };
    const { pid } = await start('echo; exec sleep 600', grant);
    expect(await sessionStartedWith(grant)).toBe(pid);
    expect(await sessionStartedWith({ ...grant, RAFTD_TOKEN: '43' })).toBeUndefined();
    await endAll(pid);
  });

  test('is found even if its variables are not visible at first, as during exec', async () => {
    const grant = { RAFTD_HOLDER: `session-test/${process.pid}/late` };
    const exec = `exec env RAFTD_HOLDER=${grant.RAFTD_HOLDER} sleep 600`;
    const { pid } = await start(`trap '${exec}' USR1; echo; sleep 600 & wait`);
    const found = sessionStartedWith(grant);
    process.kill(pid, 'SIGUSR1');
    expect(await found).toBe(pid);
    await endAll(pid);
  });
});
