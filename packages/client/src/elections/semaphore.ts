import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkFunction, checkInteger } from '../arguments/values.js';
import { waitLimit } from '../calls/wait-limit.js';
import type { LeaseContext } from '../contexts.js';
import { RaftdError } from '../errors.js';
import { Election } from './election.js';
import { checkKillSwitch } from './kill-switch.js';
import {
  type HeldLock,
  Lock,
  type LockBody,
  type LockOptions,
  type LockRunOptions,
  toCampaign,
} from './lock.js';
import { optionsAndBody, type RunArguments } from './work.js';

export interface SemaphoreOptions {
  /**
   * The maximum number of holders. The first acquire on this handle stores it in the cluster, where
   * it applies to all clients. Default: the stored value.
   */
  readonly permits?: number | undefined;
}

export type SemaphoreAcquireOptions = Omit<LockOptions, 'shared'>;
export type SemaphoreRunOptions = Omit<LockRunOptions, 'shared'>;

/** A handle for a lock that a limited number of holders can share. */
export class Semaphore {
  readonly name: string;
  readonly #election: Election;
  readonly #lock: Lock;
  readonly #core: LeaseContext;
  /** The `permits` option, until it has been stored in the cluster. */
  #permits: number | undefined;

  /** Throws INVALID_ARGUMENT if `permits` is given and is not a positive integer. */
  constructor(core: LeaseContext, name: string, options: SemaphoreOptions) {
    const { permits } = options;
    if (permits !== undefined) checkInteger('permits', permits, 1);
    this.name = name;
    this.#core = core;
    this.#election = new Election(core, name);
    this.#lock = new Lock(core, name);
    this.#permits = permits;
  }

  /** Waits for a permit. `await using` releases it at the end of the block. */
  async acquire(options: SemaphoreAcquireOptions = {}): Promise<HeldLock> {
    checkOptions(this.#core, shapes.ACQUIRE, options);
    const waitMs = await this.#configure(options);
    return this.#lock.acquire({ ...options, waitMs, shared: true });
  }

  /** Like `Lock.run`: runs the callback once while holding a permit. */
  run<T>(body: LockBody<T>): Promise<T>;
  run<T>(options: SemaphoreRunOptions, body: LockBody<T>): Promise<T>;
  run<T>(...args: RunArguments<SemaphoreRunOptions, LockBody<T>>): Promise<T> {
    return this.#core.untilClosed(this.#run(...optionsAndBody(args)));
  }

  async #run<T>(
    options: SemaphoreRunOptions,
    body: (permit: HeldLock) => Promise<T> | T,
  ): Promise<T> {
    checkOptions(this.#core, shapes.LOCK_RUN, options);
    checkFunction('body', body);
    const waitMs = await this.#configure(options);
    return this.#lock.run({ ...options, waitMs, shared: true }, body);
  }

  /**
   * Stores `permits` in the cluster if the value there differs. Returns how much of `waitMs` is
   * left afterwards.
   */
  async #configure(options: SemaphoreRunOptions): Promise<number | undefined> {
    const core = this.#core;
    const { signal, waitMs } = options;
    const permits = this.#permits;
    if (permits === undefined) return waitMs;
    // Validate first, so that an invalid call cannot change the number of permits, which all
    // clients share.
    checkKillSwitch(core, options);
    toCampaign(core, this.name, options);
    const startedAtMs = core.ports.clock.monotonicMs();
    const stop = waitLimit(core, this.name, { signal, timeoutMs: waitMs });
    try {
      const record = await this.#election.show({ signal: stop.signal });
      if (record?.settings.permits !== permits) {
        await this.#election.configure({ permits, signal: stop.signal });
      }
    } catch (error) {
      if (error !== stop.late) throw error;
      // The timeout hit before a permit was requested, so the call is known to have had no effect.
      throw new RaftdError('TIMEOUT', stop.late.message, { class: 'rejected' });
    } finally {
      stop.unlink();
    }
    this.#permits = undefined;
    // Keep at least 1 ms, because 0 means "try once".
    return waitMs && Math.max(1, waitMs - (core.ports.clock.monotonicMs() - startedAtMs));
  }
}
