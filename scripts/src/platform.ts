// How the scripts differ on Windows, which has no SIGSTOP, no Unix shell and other paths.

import type { ChildProcess } from 'node:child_process';
import { readSync } from 'node:fs';
import { sep } from 'node:path';

const IS_WINDOWS = process.platform === 'win32';

/** A path as it is written in imports, manifests and globs. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}

/** Why one process cannot freeze another here, or undefined if it can. */
export const FREEZE_UNSUPPORTED_REASON: string | undefined = IS_WINDOWS
  ? 'freezing a process needs SIGSTOP, which Windows lacks; run this in WSL'
  : undefined;

/** Stops this process until its parent calls `thaw`. Its stdin must be a pipe from the parent. */
export function freezeSelf(): void {
  if (IS_WINDOWS) readSync(0, Buffer.alloc(1));
  else process.kill(process.pid, 'SIGSTOP');
}

/** Resumes a child process that has called `freezeSelf`. */
export function thaw(child: ChildProcess): void {
  if (IS_WINDOWS) child.stdin?.write('\n');
  else child.kill('SIGCONT');
}

/** Commands to suggest to the user. */
interface Shell {
  readonly name: string;
  readonly addBinToPath: string;
  readonly electCommand: string;
  /** Returns the command that sets an environment variable. */
  set(variable: string, value: string): string;
  kill(pid: number): string;
}

const POWERSHELL: Shell = {
  name: 'PowerShell window',
  addBinToPath: '$env:PATH = "$PWD\\node_modules\\.bin;$env:PATH"',
  electCommand: 'raftctl election campaign billing',
  set: (variable, value) => `$env:${variable}='${value.replaceAll("'", "''")}'`,
  kill: (pid) => `Stop-Process ${pid}`,
};

const UNIX_SHELL: Shell = {
  name: 'terminal',
  addBinToPath: 'export PATH="$PWD/node_modules/.bin:$PATH"',
  electCommand: `raftctl elect billing -- sh -c 'echo "I lead with token $RAFTD_TOKEN"; sleep 60'`,
  set: (variable, value) => {
    const isPlain = /^\w[\w:/.,]*$/.test(value);
    return `export ${variable}=${isPlain ? value : `'${value.replaceAll("'", "'\\''")}'`}`;
  },
  kill: (pid) => `kill -9 ${pid}`,
};

export const SHELL: Shell = IS_WINDOWS ? POWERSHELL : UNIX_SHELL;
