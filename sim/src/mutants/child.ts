import { fork } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { DetectionMessage, DetectionRequest, DetectionResult } from './orders.js';
import { usesSeeds } from './orders.js';
import { PATCH_VARIABLE } from './patch-variable.js';
import type { Patch } from './patch.js';

// The child process always runs the built file, even if this module runs from source.
const WORKER = new URL('../../dist/mutants/worker.js', import.meta.url);
const REGISTER = new URL('../../dist/mutants/register.js', import.meta.url);

/** The timeout of one seed. A mutant may cause an endless loop, for example. */
const SEED_MAX_MS = 120_000;

/** The timeout of an exhaustive search, which reports no progress. */
const SEARCH_MAX_MS = 900_000;

export interface ChildResult {
  readonly results: readonly DetectionResult[];
  /** Why the child process did not finish, if it did not. */
  readonly broken: string | undefined;
}

/** Runs the searches in a child process with the mutant loaded. */
export function detectInChild(patch: Patch, orders: DetectionRequest): Promise<ChildResult> {
  const silenceMaxMs = orders.by.every(usesSeeds) ? SEED_MAX_MS : SEARCH_MAX_MS;
  const directory = mkdtempSync(join(tmpdir(), 'raftd-planted-'));
  const patchFile = join(directory, 'patch.json');
  writeFileSync(patchFile, JSON.stringify(patch));
  return new Promise<ChildResult>((resolve) => {
    const results: DetectionResult[] = [];
    let complaint = '';
    let isSilent = false;
    const child = fork(fileURLToPath(WORKER), [], {
      // V8's helper threads would only compete with the other child processes.
      execArgv: ['--single-threaded', '--import', REGISTER.href],
      env: { ...process.env, [PATCH_VARIABLE]: patchFile },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const watchdog = setTimeout(() => {
      isSilent = true;
      child.kill('SIGKILL');
    }, silenceMaxMs);
    child.on('message', (message: DetectionMessage) => {
      watchdog.refresh();
      if (message.type === 'result') results.push(message.result);
    });
    child.stderr?.on('data', (text: Buffer) => {
      complaint = `${complaint}${text.toString()}`.slice(-4_000);
    });
    child.on('exit', (code) => {
      clearTimeout(watchdog);
      const reason = isSilent ? `silent for ${silenceMaxMs} ms` : `exit ${code}: ${complaint}`;
      resolve({ results, broken: code === 0 ? undefined : reason });
    });
    child.send(orders);
  }).finally(() => {
    rmSync(directory, { recursive: true, force: true });
  });
}
