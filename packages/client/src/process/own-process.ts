/** In the client, only this folder uses `process`. */

import { printableLines } from '@raftd/protocol';
import type { Environment } from '../base/environment.js';

/** The exit code after losing a leadership or lock. `raftctl elect` uses the same code. */
const EXIT_GRANT_LOST = 120;

/** Returns the environment variables, which supply the default endpoints and credentials. */
export function environmentOfProcess(): Environment {
  return process.env;
}

/** Kills the process from any thread, even if the main thread is blocked. No effect as PID 1. */
export function killProcess(): void {
  process.kill(process.pid, 'SIGKILL');
}

/** Exits the process and runs its `exit` listeners. Call this from the main thread. */
export function endProcess(): void {
  process.exit(EXIT_GRANT_LOST);
}

/** The number of timers that keep this thread alive. Undefined on Bun, which counts none. */
export function countTimers(): number | undefined {
  if ('bun' in process.versions) return undefined;
  return process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
}

/** Whether this is PID 1, as in a container without an init process. */
export function isInitProcess(): boolean {
  return process.pid === 1;
}

/** Emits a process warning. Node.js prints it to stderr, so it is visible without a logger. */
export function warnProcess(code: string, message: string, detail?: string): void {
  process.emitWarning(printableLines(message), { type: 'RaftdWarning', ...fieldsOf(code, detail) });
}

/** Like `warnProcess`, but does not wait for the next tick, which an exiting process lacks. */
export function warnProcessNow(code: string, message: string, detail?: string): void {
  const fields = { name: 'RaftdWarning', ...fieldsOf(code, detail) };
  process.emit('warning', Object.assign(new Error(printableLines(message)), fields));
}

function fieldsOf(code: string, detail: string | undefined): { code: string; detail?: string } {
  return { code, ...(detail && { detail: printableLines(detail) }) };
}
