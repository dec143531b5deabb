import type { LeaseId } from '@raftd/protocol';
import type { Connection } from '../calls/connection.js';
import { RaftdError } from '../base/errors.js';
import type { HeldLease } from '../leases/held-lease.js';
import { instanceOf } from '../leases/instances.js';
import type { Granted, Renewals } from '../leases/keep-alive.js';
import type { LeaseLoad } from '../leases/lease-load.js';
import type { Metrics } from '../telemetry/metrics.js';
import { warnProcess } from '../process/own-process.js';
import type { Cancel, KeeperThread, StartKeeper } from '../base/ports.js';
import type { CorePorts } from '../time/timekeeper.js';
import { Heartbeat } from './heartbeat.js';
import { LeaseMemory } from './lease-memory.js';
import type { WorkerReport, WorkerTask } from './messages.js';

/**
 * How many times per `blockedMaxMs` the main thread tells the keep-alive thread that it is running.
 */
const BEATS = 4;

export interface RemoteOptions {
  /** Starts the keep-alive thread. */
  readonly start: StartKeeper;
  readonly task: Omit<WorkerTask, 'pulse'>;
  readonly metrics: Metrics;
  readonly load: LeaseLoad;
  /** Called if the keep-alive thread ends before it has connected. */
  readonly onStartFailed: (error: RaftdError) => void;
}

/**
 * Delegates lease renewals to the keep-alive thread (`keepAlive: 'worker'`). If that thread fails,
 * the main thread renews the leases instead.
 */
export class RemoteKeepAlive implements Renewals {
  readonly #ports: CorePorts;
  /** Renews leases on this thread if the keep-alive thread has ended. */
  readonly #own: Renewals;
  readonly #metrics: Metrics;
  readonly #load: LeaseLoad;
  readonly #heartbeat = new Heartbeat();
  readonly #beatMs: number;
  readonly #leases = new Map<LeaseId, HeldLease>();
  #worker: KeeperThread | undefined;
  #cancelBeat: Cancel | undefined;
  /** Callbacks that wait for the thread. Undefined once it is ready. */
  #onceReady: (() => void)[] | undefined = [];
  /** Whether the keep-alive thread can kill the process. */
  #canKill = true;

  constructor(ports: CorePorts, own: Renewals, options: RemoteOptions) {
    const { start, task, metrics, onStartFailed } = options;
    this.#metrics = metrics;
    this.#load = options.load;
    this.#ports = ports;
    this.#own = own;
    this.#beatMs = task.blockedMaxMs / BEATS;
    const onEnd = (error: unknown): void => {
      if (this.#onceReady === undefined) this.#onEnd(error);
      else ports.timers.defer(() => onStartFailed(startFailure(error)));
    };
    this.#worker = start(
      { ...task, pulse: this.#heartbeat.buffer },
      { onReport: (report) => this.#onReport(report), onEnd },
    );
  }

  /** False if the keep-alive thread cannot kill the process, which `onStuck: 'exit'` requires. */
  get canKill(): boolean {
    return this.#canKill;
  }

  add(lease: HeldLease, granted: Granted): void {
    const worker = this.#worker;
    if (worker === undefined) return this.#own.add(lease, granted);
    const { id, ttlMs } = lease;
    // The cluster has granted this id again, so any earlier lease with it has ended.
    this.loseBefore(id);
    const memory = new LeaseMemory();
    lease.follow(memory);
    this.#leases.set(id, lease);
    this.#load.changeRemote(ttlMs, 1);
    lease.listen({ onLost: () => this.#drop(lease) });
    if (this.#cancelBeat === undefined) this.#beat();
    const sentAtMs = (granted.firstSentAt ?? this.#ports.time.now()).monotonicMs;
    const instance = instanceOf(lease);
    worker.post({ type: 'keep', lease: id, instance, ttlMs, sentAtMs, memory: memory.buffer });
  }

  /** Marks an earlier lease with this id as lost. */
  loseBefore(id: LeaseId): void {
    this.#leases.get(id)?.lose('revoked');
    this.#own.loseBefore(id);
  }

  loseAll(cause: RaftdError): void {
    for (const lease of [...this.#leases.values()]) lease.lose('revoked', cause);
    this.#own.loseAll(cause);
  }

  /**
   * Handles a failed connection of the main thread. Leases that the keep-alive thread renews are
   * not affected, because it has its own connection.
   */
  connectionFailed(connection: Connection): void {
    this.#own.connectionFailed(connection);
  }

  /** Enables `onStuck: 'exit'` for the lease until the returned function is called. */
  guard(lease: HeldLease, exitAfterMs: number): Cancel {
    const { id, memory } = lease;
    if (memory === undefined) return () => undefined;
    memory.work(exitAfterMs, lease.acknowledgedAtMs);
    this.#worker?.post({ type: 'guard', lease: id });
    return () => memory.settle();
  }

  /**
   * Calls `then` once the keep-alive thread has connected, so that the thread is able to renew even
   * the client's first lease.
   */
  whenReady(then: () => void): void {
    if (this.#onceReady === undefined) then();
    else this.#onceReady.push(then);
  }

  close(): void {
    this.#cancelBeat?.();
    this.#worker?.stop();
    this.#worker = undefined;
    this.#own.close();
  }

  /** Tells the keep-alive thread to stop renewing a lease that is lost. */
  #drop({ id, ttlMs }: HeldLease): void {
    this.#leases.delete(id);
    this.#load.changeRemote(ttlMs, -1);
    this.#worker?.post({ type: 'drop', lease: id });
    if (this.#leases.size > 0) return;
    this.#cancelBeat?.();
    this.#cancelBeat = undefined;
  }

  /** Shows the keep-alive thread, every `#beatMs`, that this thread is running. */
  #beat(): void {
    this.#heartbeat.beat(this.#ports.time.now());
    this.#cancelBeat = this.#ports.timers.after(this.#beatMs, () => this.#beat(), { ref: false });
  }

  /** Runs the callbacks that waited for the thread to be ready. */
  #ready(): void {
    const waiting = this.#onceReady ?? [];
    this.#onceReady = undefined;
    for (const then of waiting) then();
  }

  #onReport(report: WorkerReport): void {
    if (report.type === 'ready') {
      this.#canKill = report.canKill ?? true;
      return this.#ready();
    }
    if (report.type === 'renewed') {
      this.#metrics.renewals = report.renewals;
      const { result, instance, sentAt, unitRatio } = report;
      const renewed = this.#leases.get(result.lease);
      if (renewed === undefined || instanceOf(renewed) !== instance) return;
      this.#load.remoteRatio = unitRatio;
      renewed.renewed(result, sentAt);
      return;
    }
    const lease = this.#leases.get(report.lease);
    // The thread reported a lost connection. Mark the lease as at risk, unless shared memory shows
    // that it has been renewed since.
    if (lease !== undefined && lease.acknowledgedAtMs < report.atMs) lease.shake();
  }

  #onEnd(error: unknown): void {
    this.#worker = undefined;
    this.#load.remoteRatio = 0;
    const leases = [...this.#leases.values()];
    const message = 'the keep-alive thread ended; the main thread now renews the leases';
    this.#ports.log.error(
      { event: 'keep_alive_ended', err: error, leases: leases.length },
      message,
    );
    const effect = "A blocked main thread cannot renew leases or enforce onStuck: 'exit'";
    warnProcess('RAFTD_KEEP_ALIVE_ENDED', `${message}. ${effect}. Cause: ${String(error)}`);
    this.#leases.clear();
    this.#cancelBeat?.();
    this.#cancelBeat = undefined;
    for (const lease of leases) {
      this.#own.add(lease, { answeredBy: undefined, firstSentAt: undefined });
    }
  }
}

function startFailure(cause: unknown): RaftdError {
  const reason = `is 'worker', but the thread could not start: ${String(cause)}`;
  const details = { field: 'keepAlive', reason };
  return new RaftdError('INVALID_ARGUMENT', `keepAlive ${reason}`, { details, cause });
}
