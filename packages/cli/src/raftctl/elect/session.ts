import { closeSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

// These functions signal every process in a command's Unix session, because programs such as
// `timeout` create their own process groups. Finding those groups needs /proc, which macOS lacks,
// so there only the command's own group is signalled. Signalling by id is safe, because the kernel
// does not reuse a session or group id that is still in use.

/** Limits the scans of /proc, in case a process keeps creating new process groups. */
const SCANS_MAX = 100;

/** How many times, and how far apart, `sessionStartedWith` scans /proc. */
const SEARCHES = 50;
const SEARCH_PAUSE_MS = 20;

/**
 * Signals every process in the Unix session. Returns the process groups for which permission was
 * denied.
 */
export function signalSession(session: number, signal: NodeJS.Signals): readonly number[] {
  const groups = new Set([session, ...runningGroups(session)]);
  return [...groups].filter((group) => !signalGroup(group, signal));
}

/**
 * Sends SIGKILL to every process in the Unix session, including those that start during this call.
 * Does not wait for them to exit. Returns the process groups that it was not permitted to signal.
 */
export function killSession(session: number): readonly number[] {
  const killed = new Set<number>();
  const refused: number[] = [];
  // Kill the command's own group first, because scanning /proc is slow.
  let groups: readonly number[] = [session];
  for (let scans = 0; groups.length > 0 && scans < SCANS_MAX; scans += 1) {
    refused.push(...groups.filter((group) => !signalGroup(group, 'SIGKILL')));
    for (const group of groups) killed.add(group);
    groups = runningGroups(session).filter((group) => !killed.has(group));
  }
  return refused;
}

/** Whether any process of the Unix session is still running. */
export function isSessionAlive(session: number): boolean {
  const members = membersOf(session);
  // /proc may hide other users' processes. If it shows none, send signal 0 to the session leader's
  // process group to check whether that group exists.
  if (members.length === 0) return groupExists(session);
  return members.some(({ isRunning }) => isRunning);
}

/**
 * Returns the Unix session of a process that has these environment variables. Needs /proc. A
 * process shows no variables while it is in `exec`, so the scan is repeated for about a second.
 */
export async function sessionStartedWith(
  environment: Readonly<Record<string, string>>,
): Promise<number | undefined> {
  const wanted = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
  for (let searches = 1; ; searches += 1) {
    const session = findSession(wanted);
    if (session !== undefined || searches === SEARCHES) return session;
    await sleep(SEARCH_PAUSE_MS);
  }
}

function findSession(wanted: readonly string[]): number | undefined {
  for (const pid of processIds()) {
    try {
      const variables = new Set(readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0'));
      const stat = wanted.every((variable) => variables.has(variable)) ? statOf(pid) : undefined;
      if (stat !== undefined) return stat.session;
    } catch {
      // The process has exited or belongs to another user.
    }
  }
  return undefined;
}

/** Signals a process group. Returns false if permission is denied. */
function signalGroup(group: number, signal: NodeJS.Signals): boolean {
  try {
    process.kill(-group, signal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EPERM') return false;
    if (code !== 'ESRCH') throw error;
  }
  return true;
}

function groupExists(group: number): boolean {
  try {
    process.kill(-group, 0);
    return true;
  } catch (error) {
    // EPERM means that the group exists.
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

function runningGroups(session: number): readonly number[] {
  const running = membersOf(session).filter(({ isRunning }) => isRunning);
  return [...new Set(running.map(({ group }) => group))];
}

function membersOf(session: number): readonly Stat[] {
  return processIds().flatMap((pid) => {
    const stat = statOf(pid);
    return stat?.session === session ? [stat] : [];
  });
}

function processIds(): readonly string[] {
  try {
    return readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  } catch {
    return [];
  }
}

interface Stat {
  /** The id of the process group. */
  readonly group: number;
  readonly session: number;
  /** False for a zombie. */
  readonly isRunning: boolean;
}

/** The index of the thread count in /proc/PID/stat, counting from the field after the name. */
const THREADS = 17;
/** A buffer for /proc/PID/stat, large enough for a 64-byte process name and fifty numbers. */
const statBytes = Buffer.alloc(2_048);

/**
 * Reads /proc/PID/stat. Returns undefined if that fails, as it does after the process has exited.
 */
function statOf(pid: string): Stat | undefined {
  let file: number | undefined;
  try {
    // Reusing one buffer is several times faster than `readFileSync`.
    file = openSync(`/proc/${pid}/stat`, 'r');
    const stat = statBytes.toString('latin1', 0, readSync(file, statBytes));
    // The format is `pid (name) state ppid pgrp session …`. The name can contain spaces and `)`.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ', THREADS + 1);
    const [state, , group, session] = fields;
    // If only the main thread has exited, the process shows as a zombie but is still running.
    const isRunning = state !== 'X' && (state !== 'Z' || Number(fields[THREADS]) > 1);
    return { group: Number(group), session: Number(session), isRunning };
  } catch {
    return undefined;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
