// Releases the client's grants in the process's `exit` event. File writes can outlast that event,
// but the operating system closes the client's socket only after them. So the releases take effect
// when the socket closes.

import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { isMainThread, type Worker } from 'node:worker_threads';
import { EXITING } from './holdings.js';
import type { Cancel } from '../base/ports.js';
import { watchUncaughtErrors } from './failure.js';

export interface ExitingClient {
  /** Whether a user's callback is running under a grant. */
  isWorking(): boolean;
  /** Withdraws the campaigns that are still waiting. */
  leave(): void;
  /** Aborts the signals of the running callbacks. */
  stop(exitCode: number): void;
  /** Sends the last requests. `endsAtClose` is true if no work outlasts the socket. */
  send(endsAtClose: boolean): void;
}

/** Members of `process` that Node.js does not document. Without them, the TTL applies. */
interface Internals {
  /** True once the process has begun to exit. */
  readonly _exiting?: boolean;
  /** The function that `process.exit()` calls last, to end the process. */
  reallyExit?: (() => void) | undefined;
}

/** Marks the `exit` listener, so that two copies of this package do not compete to run last. */
const OWN = Symbol.for('raftd.exit');
const listener = Object.assign(onExit, { [OWN]: true });

const clients = new Set<ExitingClient>();
/**
 * The child processes that started while a callback ran, and may be doing its work. Worker threads
 * count too, because the processes that they start are not reported on `CHILD_CHANNELS`.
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

/** Excludes the client's own thread from `children`, because it does no work for a callback. */
export function ignoreAtExit(thread: Worker): void {
  children.delete(thread);
}

/** Keeps this `exit` listener last, because the program's listeners may still need its grants. */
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
  // Deno would exit with code 1 as soon as an abort listener throws.
  const ignore = (event: Event): void => event.preventDefault();
  const errors = globalThis as Partial<EventTarget>;
  errors.addEventListener?.('error', ignore);
  try {
    for (const client of clients) client.leave();
    if (isLast) for (const client of clients) client.stop(Number(exitCode ?? 0));
    const endsAtClose = isLast && !mayOutlastSocket();
    for (const client of clients) client.send(endsAtClose);
  } catch {
    // An error would change the exit code too. The grants end with their TTL.
  } finally {
    errors.removeEventListener?.('error', ignore);
    internals.reallyExit = reallyExit;
    process.exitCode = exitCode;
  }
}

/** Whether a callback's work may go on after the client's socket has closed. */
function mayOutlastSocket(): boolean {
  // The sockets of a thread close before its file writes end. Bun and Deno start children without
  // publishing on the channels.
  const { bun, deno } = process.versions;
  if (!isMainThread || bun || deno) return true;
  return [...children].some((child) => 'threadId' in child || child.pid !== undefined);
}
