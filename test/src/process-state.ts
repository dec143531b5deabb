import { readdirSync, readFileSync } from 'node:fs';

/** Whether the process exists and is not a zombie. */
export function isRunning(pid: number): boolean {
  const [state] = statOf(pid);
  return state !== undefined && state !== 'Z' && state !== 'X';
}

/** Whether a signal has stopped the process. */
export function isStopped(pid: number): boolean {
  return statOf(pid)[0] === 'T';
}

export function parentOf(pid: number): number {
  const [, parent] = statOf(pid);
  if (parent === undefined) throw new Error(`process ${pid} is gone`);
  return Number(parent);
}

export function childrenOf(pid: number): readonly number[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.map(Number).filter((child) => Number(statOf(child)[1]) === pid);
}

/** The command line in the form that `pkill -f` matches. */
export function commandLineOf(pid: number): string {
  return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim();
}

/**
 * The fields of /proc/PID/stat after the process name, which may contain spaces and parentheses.
 */
function statOf(pid: number): readonly string[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  } catch {
    return [];
  }
}
