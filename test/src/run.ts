import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export interface Ran {
  /** The exit code, or the signal that ended the program. */
  readonly code: number | string | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
  readonly input?: string;
  /** The script to run. Default: this checkout's. */
  readonly bin?: string | undefined;
}

/** Runs a raftd program and waits for it to exit. */
export function run(
  command: 'raftd' | 'raftctl',
  args: readonly string[],
  options: RunOptions = {},
): Promise<Ran> {
  const bin = new URL(`../bin/${command}.js`, import.meta.resolve('@raftd/cli'));
  return new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [options.bin ?? fileURLToPath(bin), ...args],
      {
        env: { ...process.env, ...options.environment },
        timeout: options.timeoutMs ?? 60_000,
        killSignal: 'SIGKILL',
      },
      (error, stdout, stderr) =>
        resolve({ code: error?.code ?? error?.signal ?? 0, stdout, stderr }),
    );
    if (options.input !== undefined) child.stdin?.end(options.input);
  });
}
