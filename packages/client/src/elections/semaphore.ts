import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
import { Election } from './election.js';
import { invalidArgument, RaftdError } from '../errors.js';
import {
  checkLock,
  type HeldLock,
  Lock,
  type LockBody,
  type LockOptions,
  type LockRunOptions,
} from './lock.js';
import { checkObject } from '../keys/keys.js';
import { patience } from '../calls/patience.js';
import { checkBody, optionsAndBody, type RunArguments } from './work.js';
import { checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

export interface SemaphoreOptions {
  /**
   * How many may hold it at once, from 1. The first acquire of each handle sees to it that the
   * cluster knows: the last word counts, for all. Default: as it was configured.
   */
  readonly permits?: number | undefined;
}

export type SemaphoreAcquireOptions = Omit<LockOptions, 'shared'>;
export type SemaphoreRunOptions = Omit<LockRunOptions, 'shared'>;

/**
 * One named semaphore: a lock that a limited number of holders share. Each has a lease of its own,
 * so that its permit comes back however it ends.
 */
export class Semaphore {
  readonly name: string;
  readonly #election: Election;
  readonly #lock: Lock;
  readonly #core: ClientCore;
  /** Undefined once the cluster has them, or if they are its own affair. */
  #permits: number | undefined;

  /** Throws INVALID_ARGUMENT. */
  constructor(core: ClientCore, name: string, options: SemaphoreOptions) {
    checkObject('options', options);
    const { permits } = options;
    if (permits !== undefined && !(Number.isSafeInteger(permits) && permits > 0)) {
      throw invalidArgument('permits', 'is not an integer from 1');
    }
    this.name = name;
    this.#core = core;
    this.#election = new Election(core, name);
    this.#lock = new Lock(core, name);
    this.#permits = permits;
  }

  /** Waits in line until a permit is ours. `await using` gives it back at the end of the block. */
  async acquire(options: SemaphoreAcquireOptions = {}): Promise<HeldLock> {
    checkOptions(this.#core, shapes.ACQUIRE, options);
    const waitMs = await this.#configure(options);
    return this.#lock.acquire({ ...options, waitMs, shared: true });
  }

  /** As `Lock.run`: the body runs once, while the permit is held. */
  run<T>(body: LockBody<T>): Promise<T>;
  run<T>(options: SemaphoreRunOptions, body: LockBody<T>): Promise<T>;
  run<T>(...args: RunArguments<SemaphoreRunOptions, LockBody<T>>): Promise<T> {
    const running = this.#run(...optionsAndBody(args));
    this.#core.background(running.catch(() => undefined));
    return running;
  }

  async #run<T>(
    options: SemaphoreRunOptions,
    body: (permit: HeldLock) => Promise<T> | T,
  ): Promise<T> {
    checkOptions(this.#core, shapes.LOCK_RUN, options);
    checkBody(body);
    const waitMs = await this.#configure(options);
    return this.#lock.run({ ...options, waitMs, shared: true }, body);
  }

  /** Resolves with what is left of the wait. Asks first: where all agree, nothing is logged. */
  async #configure(options: SemaphoreRunOptions): Promise<number | undefined> {
    const core = this.#core;
    checkCall(options);
    const { signal, waitMs } = options;
    const permits = this.#permits;
    if (permits === undefined) return waitMs;
    // They are for everybody: whoever cannot acquire any does not change them.
    checkLock(core, this.name, options);
    const startedAtMs = core.ports.clock.monotonicMs();
    const stop = patience(core, this.name, { signal, timeoutMs: waitMs });
    try {
      const record = await this.#election.show({ signal: stop.signal });
      if (record?.settings.permits !== permits) {
        await this.#election.configure({ permits, signal: stop.signal });
      }
    } catch (error) {
      if (error !== stop.late) throw error;
      // No candidacy of ours has ever stood.
      throw new RaftdError('TIMEOUT', stop.late.message, { class: 'rejected' });
    } finally {
      stop.unlink();
    }
    this.#permits = undefined;
    // Not down to 0, which is to ask without any wait.
    return waitMs && Math.max(1, waitMs - (core.ports.clock.monotonicMs() - startedAtMs));
  }
}
