// Hands over in the process's `exit` event, but only if the work cannot continue afterwards.

import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs';
import type { Worker } from 'node:worker_threads';
import { EXITING } from './holdings.js';
import type { Cancel } from './ports.js';

export interface ExitingClient {
  /** Whether a body is running. */
  isWorking(): boolean;
  /** Aborts the signals of the bodies. */
  stop(): void;
  /** Writes the releases to the socket. */
  release(): void;
}

/** Members of `process` that Node.js does not document. Without them, the TTL applies. */
interface Internals {
  readonly _exiting?: boolean;
  reallyExit?: (() => void) | undefined;
}

/** Marks the listener, so that two copies of this package do not compete for the last place. */
const OWN = Symbol.for('raftd.exit');
const listener = Object.assign(onExit, { [OWN]: true });

const clients = new Set<ExitingClient>();
/** The processes and threads that started while a body ran. They may be doing its work. */
const children = new Set<ChildProcess | Worker>();
const CHILD_CHANNELS = ['child_process', 'worker_threads'];
/**
 * Node.js 26 does not list a pending `writeFile`, `appendFile` or `cp`. Bun and Deno start children
 * without publishing on the channels, which are experimental.
 */
const NODE_MAJOR_MAX = 25;

export function handOverAtExit(client: ExitingClient): Cancel {
  if (clients.size === 0) {
    process.on('exit', listener).on('newListener', stayLast);
    for (const name of CHILD_CHANNELS) subscribe(name, onChild);
  }
  clients.add(client);
  return () => {
    if (!clients.delete(client) || clients.size > 0) return;
    process.off('exit', listener).off('newListener', stayLast);
    for (const name of CHILD_CHANNELS) unsubscribe(name, onChild);
  };
}

/** For the client's own thread, which does no work for a body. */
export function ignoreAtExit(thread: Worker): void {
  children.delete(thread);
}

/** The program's own listeners may still work under its grants. */
function stayLast(event: string | symbol, added: object): void {
  if (event !== 'exit' || OWN in added) return;
  void Promise.resolve().then(() => {
    if (clients.size > 0) process.off('exit', listener).on('exit', listener);
  });
}

function onChild(message: unknown): void {
  if (![...clients].some((client) => client.isWorking())) return;
  const started = message as { process: ChildProcess } | { worker: Worker };
  const child = 'process' in started ? started.process : started.worker;
  children.add(child);
  // A process that could not start emits only `close`.
  for (const end of ['exit', 'close']) child.once(end, () => children.delete(child));
}

function onExit(): void {
  const internals = process as Internals;
  const listeners = process.listeners('exit');
  const isLast = listeners.slice(listeners.indexOf(listener)).every((it) => OWN in it);
  // A program that emits the event itself keeps running.
  if (!isLast || internals._exiting !== true) return;
  const [{ exitCode }, { reallyExit }] = [process, internals];
  // An abort listener that calls `process.exit()` must not change the exit code.
  internals.reallyExit = () => {
    throw EXITING;
  };
  try {
    for (const client of clients) client.stop();
    if (!mayStillWork()) for (const client of clients) client.release();
  } catch {
    // An error would change the exit code too. The grants end with their TTL.
  } finally {
    internals.reallyExit = reallyExit;
    process.exitCode = exitCode;
  }
}

/** True unless the runtime is known to show all work that can outlast the `exit` event. */
function mayStillWork(): boolean {
  const { node, bun, deno } = process.versions;
  if (bun || deno || Number.parseInt(node, 10) > NODE_MAJOR_MAX) return true;
  const hasChild = [...children].some((child) => 'threadId' in child || child.pid !== undefined);
  if (hasChild || hasFileOperation()) return true;
  // Node.js does not document the names of resources, so check that a write would be seen.
  // No file has this name.
  writeFile('', '', () => undefined);
  return !hasFileOperation();
}

/** The thread pool finishes its file operations after the `exit` event. */
function hasFileOperation(): boolean {
  return process.getActiveResourcesInfo().some((type) => type.startsWith('FSReq'));
}
