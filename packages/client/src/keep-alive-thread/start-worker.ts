import { performance } from 'node:perf_hooks';
import { getCACertificates } from 'node:tls';
import { Worker } from 'node:worker_threads';
import { environmentOfProcess } from '../process/own-process.js';
import type { KeeperThread, StartKeeper } from '../base/ports.js';
import { ignoreAtExit } from '../process/exit.js';
import type { FromThread, ToThread, WorkerTask } from './messages.js';

/**
 * The flags in NODE_OPTIONS that each thread has for itself, and that affect its connections or
 * warnings. The thread gets no others, because they may preload the application's modules.
 */
const THREAD_FLAGS = [
  /--(dns.result.order|network.family.\S+timeout|disable.warning)[=\s]+("[^"]*"|[^\s"]+)/g,
  /--(no.)?(network.family.autoselection|warnings|deprecation)(?![\w-])/g,
  /--tls.m(in|ax).v1\.\d/g,
];

type Handlers = Parameters<StartKeeper>[1];

/** The thread for the attempts of jobs. All clients share it, because a thread is expensive. */
let shared: Thread | undefined;

/** Starts a client's work in the keep-alive thread. `keepAlive: 'worker'` gets its own thread. */
export const startKeeper: StartKeeper = (task, handlers) => {
  if (task.options.threadRenews === 'all') return new Thread().serve(task, handlers);
  shared ??= new Thread();
  return shared.serve(task, handlers);
};

/** A keep-alive thread, which runs until its last client stops. */
class Thread {
  readonly #clients = new Map<number, Handlers>();
  /** The messages that were posted while the script was loading. */
  readonly #early: Omit<ToThread, 'nowMs'>[] = [];
  #worker: Worker | undefined;
  #lastClient = 0;

  constructor() {
    this.#start().catch((error: unknown) => this.#end(error));
  }

  serve(task: WorkerTask, handlers: Handlers): KeeperThread {
    this.#lastClient += 1;
    const client = this.#lastClient;
    this.#clients.set(client, handlers);
    const { tls } = task.security ?? {};
    const trusted = tls !== undefined && tls.ca === undefined ? getCACertificates() : undefined;
    this.#post({ client, order: { type: 'start', task, trusted } });
    return {
      post: (order) => this.#post({ client, order }),
      stop: () => this.#stop(client),
    };
  }

  #stop(client: number): void {
    if (!this.#clients.delete(client)) return;
    if (this.#clients.size === 0) this.#end(undefined);
    else this.#post({ client, order: { type: 'stop' } });
  }

  #refuse(client: number, error: unknown): void {
    const handlers = this.#clients.get(client);
    this.#stop(client);
    handlers?.onEnd(error);
  }

  async #start(): Promise<void> {
    // Load the thread's script on demand, because it is large and most programs do not use it.
    const { WORKER_SOURCE } = await import('./worker-source.js');
    if (this.#clients.size === 0) return;
    const worker = createWorker(WORKER_SOURCE);
    this.#worker = worker;
    ignoreAtExit(worker);
    worker.on('message', (message: FromThread) => {
      if (message === 'read-clock') this.#post({});
      else if ('report' in message) this.#clients.get(message.client)?.onReport(message.report);
      else this.#refuse(message.client, message.startError);
    });
    worker.on('error', (error) => this.#end(error));
    worker.on('exit', (code) => this.#end(new Error(`the thread exited with code ${code}`)));
    // The thread must not keep the process alive. While a lease is held, the main thread keeps it
    // alive.
    worker.unref();
    for (const message of this.#early.splice(0)) this.#post(message);
  }

  #post(message: Omit<ToThread, 'nowMs'>): void {
    if (this.#worker === undefined) this.#early.push(message);
    else this.#worker.postMessage({ nowMs: performance.now(), ...message } satisfies ToThread);
  }

  /** Ends the thread, and tells the clients that have not stopped. */
  #end(error: unknown): void {
    if (shared === this) shared = undefined;
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    void this.#worker?.terminate();
    for (const { onEnd } of clients) onEnd(error);
  }
}

function createWorker(source: string): Worker {
  if (source === '')
    throw new Error('the keep-alive thread is not built: run node scripts/setup.mjs');
  const workerData: ToThread = { nowMs: performance.now() };
  const { NODE_OPTIONS = '', ...variables } = environmentOfProcess();
  const flags = THREAD_FLAGS.flatMap((flag) => NODE_OPTIONS.match(flag) ?? []);
  return new Worker(source, {
    eval: true,
    workerData,
    // The main program's flags, such as --input-type, do not suit this script.
    execArgv: [],
    env: { ...variables, NODE_OPTIONS: flags.join(' ') },
    name: 'raftd keep-alive',
  });
}
