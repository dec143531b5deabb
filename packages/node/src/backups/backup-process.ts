import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loaderFlags } from '../host/plug-n-play.js';
import type { BackupSeries, NewBackup, StoredBackup } from './backup-directory.js';

/**
 * The work of one backup process. With `backup`, the process stores the backup that arrives on
 * stdin. Without it, the process finds the newest backup of `series`.
 */
export interface BackupTask {
  readonly series: BackupSeries;
  readonly backup?: NewBackup;
}

/** The result that the backup process prints to stdout as JSON. */
export interface BackupReport {
  readonly stored?: StoredBackup | undefined;
  readonly error?: string;
}

/** A task may take this long, plus the time to store its file. */
export const TASK_LIMIT_MS = 60_000;

/** The bundle that the build makes from `main.ts`. */
const PROGRAM = '../../../dist/backups/raftd-backup.cjs';

/**
 * A child process for one task. The node itself never touches the backup directory: a call to a
 * hung file system would hold one of the threads that sync the log, and block the node's exit.
 */
export class BackupProcess {
  /** Rejects at the time limit, even if the process cannot be ended. */
  readonly result: Promise<StoredBackup | undefined>;
  readonly exited: Promise<void>;
  readonly #child: ChildProcessWithoutNullStreams;

  constructor(task: BackupTask, limitMs: number) {
    const program = join(fileURLToPath(import.meta.url), PROGRAM);
    const child = spawn(
      process.execPath,
      [...loaderFlags(program), program, JSON.stringify(task)],
      {
        // NODE_OPTIONS may open the node's inspector port again.
        env: { ...process.env, NODE_OPTIONS: undefined, RAFTD_URL: undefined },
      },
    );
    this.#child = child;
    this.exited = new Promise((resolve) => child.once('close', () => resolve()));
    this.result = new Promise((resolve, reject) => {
      // This listener comes first, because a process that could not start may have no streams.
      child.on('error', reject);
      let [stdout, stderr] = ['', ''];
      child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
      child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
      child.stdin.on('error', () => undefined);
      const timer = setTimeout(() => {
        this.kill();
        const seconds = Math.round(limitMs / 1_000);
        reject(new Error(`${task.series.directory} did not respond within ${seconds} s`));
      }, limitMs);
      child.once('close', (code, signal) => {
        clearTimeout(timer);
        const { stored, error } = reportOf(stdout) ?? {
          error: `the backup process ended with ${signal ?? code} ${stderr.slice(0, 500)}`.trim(),
        };
        if (error === undefined) resolve(stored);
        else reject(new Error(error));
      });
    });
    // The caller may still be writing when this rejects.
    this.result.catch(() => undefined);
  }

  /** Resolves once the process has taken the chunk. If it fails instead, rejects with its error. */
  async write(chunk: Uint8Array): Promise<void> {
    const error = await new Promise((resolve) => this.#child.stdin.write(chunk, resolve));
    if (!error) return;
    await this.result;
    throw new Error('the backup process ended early');
  }

  /** Tells the process that all chunks of the backup have been written. */
  end(): void {
    this.#child.stdin.end();
  }

  /**
   * Kills the process. Also fails a pending write, because a process in an uninterruptible system
   * call does not exit.
   */
  kill(): void {
    this.#child.kill('SIGKILL');
    this.#child.stdin?.destroy();
  }
}

function reportOf(text: string): BackupReport | undefined {
  try {
    return JSON.parse(text) as BackupReport;
  } catch {
    return undefined;
  }
}
