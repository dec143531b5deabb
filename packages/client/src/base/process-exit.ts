// Hands over in the process's `exit` event. File writes can outlast that event, but the operating
// system closes the client's socket only after them. So the releases take effect at that close.

import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { isMainThread, type Worker } from 'node:worker_threads';
import { EXITING } from './holdings.js';
import type { Cancel } from './ports.js';
import { watchUncaughtErrors } from './process-failure.js';

export interface ExitingClient {
  /** Whether a body is running. */
  isWorking(): boolean;
  /** Leaves the queues. */
  leave(): void;
  /** Aborts the signals of the bodies. */
  stop(exitCode: number): void;
  /** Writes to the socket. `endsAtClose` says whether all work has ended once that closes. */
  send(endsAtClose: boolean): void;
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
/**
 * The processes that started while a body ran, and may be doing its work. Threads count too,
 * because the processes that they start are not published here.
 */
const children = new Set<ChildProcess | Worker>();
const CHILD_CHANNELS = ['child_process', 'worker_threads'];
let unwatchErrors: Cancel | undefined;

export function handOverAtExit(client: ExitingClient): Cancel {
  if (clients.size === 0) {
    process.on('exit', listener).on('newListener', stayLast);
    for (const name of CHILD_CHANNELS) subscribe(name, onChild);
    unwatchErrors = watchUncaughtErrors();
  }
  clients.add(client);
  return () => {
    if (!clients.delete(client) || clients.size > 0) return;
    process.off('exit', listener).off('newListener', stayLast);
    for (const name of CHILD_CHANNELS) unsubscribe(name, onChild);
    unwatchErrors?.();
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
  if (internals._exiting !== true) return;
  const [{ exitCode }, { reallyExit }] = [process, internals];
  // An abort listener that calls `process.exit()` must not change the exit code.
  internals.reallyExit = () => {
    throw EXITING;
  };
  try {
    for (const client of clients) client.leave();
    if (isLast) for (const client of clients) client.stop(Number(exitCode ?? 0));
    const endsAtClose = isLast && !mayOutlastSocket();
    for (const client of clients) client.send(endsAtClose);
  } catch {
    // An error would change the exit code too. The grants end with their TTL.
  } finally {
    internals.reallyExit = reallyExit;
    process.exitCode = exitCode;
  }
}

/** Whether the work of a body may go on after the client's socket has closed. */
function mayOutlastSocket(): boolean {
  // The sockets of a thread close before its file writes end. Bun and Deno start children without
  // publishing on the channels.
  const { bun, deno } = process.versions;
  if (!isMainThread || bun || deno) return true;
  return [...children].some((child) => 'threadId' in child || child.pid !== undefined);
}
