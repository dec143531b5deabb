import { warnProcess } from '../process/own-process.js';
import type { Cancel, StartKeeper } from '../base/ports.js';
import { enclosingScopes, weakly } from '../base/scopes.js';
import type { HeldLease } from '../leases/held-lease.js';
import { LeasePart } from '../leases/lease-part.js';
import type { CorePorts } from '../time/timekeeper.js';
import { AttemptThread } from './attempt-thread.js';
import { LeaseMemory } from './lease-memory.js';
import type { WorkerTask } from './messages.js';

const BEAT_MS = 1_000;

/** A job's leadership. */
interface Leader {
  readonly signal: AbortSignal;
}

/**
 * The default of `keepAlive`: the main thread renews all leases, and the keep-alive thread renews
 * those of a job's attempt whenever the main thread is late. The thread runs while the client leads
 * a job. If it cannot start, the attempts run without it.
 */
export class AttemptKeepAlive {
  readonly #ports: CorePorts;
  readonly #start: StartKeeper;
  readonly #task: () => Omit<WorkerTask, 'pulse'>;
  /** The leases of the jobs that this client leads. */
  readonly #led = new Set<HeldLease>();
  /** The running attempts, by their leadership. */
  readonly #attempts = new Map<object, KeptAttempt>();
  #thread: AttemptThread | undefined;
  #cancelBeat: Cancel | undefined;

  constructor(ports: CorePorts, start: StartKeeper, task: () => Omit<WorkerTask, 'pulse'>) {
    this.#ports = ports;
    this.#start = start;
    this.#task = task;
  }

  /** Runs the thread until the lease of this job's leadership ends. */
  lead(lease: HeldLease): void {
    if (!canKeep(lease)) return;
    this.#led.add(lease);
    lease.listen({
      onLost: () => {
        this.#led.delete(lease);
        if (this.#led.size === 0) this.close();
      },
    });
    this.#thread ??= this.#newThread();
  }

  /** Waits for the thread, and has it keep the lease until the result is disposed. */
  async begin(leader: Leader, lease: HeldLease): Promise<KeptAttempt | undefined> {
    if (!this.#led.has(lease)) return undefined;
    const thread = (this.#thread ??= this.#newThread());
    await thread.started(leader.signal);
    const attempt = new KeptAttempt(thread, () => {
      this.#attempts.delete(leader);
      if (this.#attempts.size === 0) this.#cancelBeat?.();
    });
    this.#attempts.set(leader, attempt);
    this.#beat();
    attempt.keep(lease);
    return attempt;
  }

  /** The attempt that the caller is part of, if any. */
  get enclosing(): KeptAttempt | undefined {
    if (this.#attempts.size === 0) return undefined;
    return enclosingScopes().flatMap(({ holder }) => this.#attempts.get(holder) ?? [])[0];
  }

  close(): void {
    this.#led.clear();
    this.#cancelBeat?.();
    this.#thread?.stop();
    this.#thread = undefined;
  }

  #beat(): void {
    const { time, timers } = this.#ports;
    this.#cancelBeat?.();
    this.#thread?.beat(time);
    this.#cancelBeat = timers.after(BEAT_MS, () => this.#beat(), { ref: false });
  }

  #newThread(): AttemptThread {
    const onDeath = (err: unknown): void => {
      this.#thread = undefined;
      const message = 'the keep-alive thread ended; the next attempt of a job starts another';
      this.#ports.log.error({ event: 'keep_alive_ended', err }, message);
      const effect = 'A job that is running now loses its lease if it blocks for long';
      warnProcess('RAFTD_KEEP_ALIVE_ENDED', `${message}. ${effect}. Cause: ${String(err)}`);
    };
    return weakly(() => new AttemptThread(this.#ports, this.#start, this.#task(), onDeath));
  }
}

/**
 * The cluster turns off a grace period if another session renews the lease, and a shared lease has
 * other uses than the attempt.
 */
function canKeep(lease: HeldLease): boolean {
  return lease.grace === undefined && lease.whole === lease && lease.check();
}

/** The leases of one attempt: that of the job, and those of the locks that the job takes. */
export class KeptAttempt {
  readonly #thread: AttemptThread;
  readonly #onEnd: () => void;
  readonly #kept = new Map<HeldLease, { memory: LeaseMemory; untilMs: number; drop(): void }>();
  #untilMs = Number.POSITIVE_INFINITY;
  #hasEnded = false;

  constructor(thread: AttemptThread, onEnd: () => void) {
    this.#thread = thread;
    this.#onEnd = onEnd;
  }

  /** Keeps a lease until the attempt ends, and at most until the monotonic time `untilMs`. */
  keep(held: HeldLease, untilMs: number = Number.POSITIVE_INFINITY): void {
    const lease = held instanceof LeasePart ? held.whole : held;
    const kept = this.#kept.get(lease);
    if (kept !== undefined && untilMs < kept.untilMs)
      kept.memory.limit(Math.min((kept.untilMs = untilMs), this.#untilMs));
    if (kept || this.#hasEnded || !this.#thread.isRunning || !canKeep(lease)) return;
    const { id, ttlMs, acknowledgedAtMs: sentAtMs, memory = new LeaseMemory() } = lease;
    lease.follow(memory);
    memory.noteMainRenewal(sentAtMs);
    memory.limit(Math.min(untilMs, this.#untilMs));
    const drop = (): void => {
      unlisten();
      this.#kept.delete(lease);
      this.#thread.post({ type: 'drop', lease: id });
    };
    const unlisten = lease.listen({
      onRenewed: (result, { monotonicMs }) => {
        if (result.outcome === 'renewed' && result.applied) memory.noteMainRenewal(monotonicMs);
      },
      onLost: drop,
    });
    this.#kept.set(lease, { memory, untilMs, drop });
    this.#thread.post({ type: 'keep', lease: id, ttlMs, sentAtMs, memory: memory.buffer });
  }

  /** Sets the monotonic time at which the thread stops renewing. Infinity means `blockedMaxMs`. */
  limit(untilMs: number): void {
    this.#untilMs = untilMs;
    for (const kept of this.#kept.values()) kept.memory.limit(Math.min(untilMs, kept.untilMs));
  }

  [Symbol.dispose](): void {
    this.#hasEnded = true;
    for (const { drop } of [...this.#kept.values()]) drop();
    this.#onEnd();
  }
}
