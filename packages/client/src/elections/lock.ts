import type { CallOptions } from '../calls/call.js';
import { type CampaignOptions, campaign, checkCampaign, type GrantOptions } from './campaign.js';
import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
import { checkFlag, checkName } from '../keys/keys.js';
import { Leadership } from './leadership.js';
import { checkWait } from '../calls/patience.js';
import { win } from './win.js';
import {
  checkBody,
  checkWork,
  isEndedBy,
  optionsAndBody,
  type RunArguments,
  type WorkOptions,
  work,
} from './work.js';
import { checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

export interface LockOptions extends Omit<CampaignOptions, 'candidate' | 'timeoutMs'> {
  /**
   * Default: false, nobody else holds it. True: to read what the others only read, beside them.
   * Nobody overtakes the first in line, so that whoever wants it alone gets his turn.
   */
  readonly shared?: boolean | undefined;
  /**
   * Longest wait, ms; default: as long as it takes. 0 asks once and does not wait. Then the place
   * in line is withdrawn, and the call rejects with TIMEOUT: see `CampaignOptions.timeoutMs`.
   */
  readonly waitMs?: number | undefined;
  /** Who holds it or waits for it, for people; default: the client's `label`. */
  readonly candidate?: string | undefined;
}

export interface LockRunOptions extends LockOptions, WorkOptions {}

export type LockBody<T> = (lock: HeldLock) => Promise<T> | T;

/**
 * A lock as long as it is held: a leadership, by the word that fits a job. Once lost or released it
 * is over for ever; acquiring again gives another one, with a greater token.
 */
export class HeldLock extends Leadership {
  /**
   * Gives the lock back once work has stopped: here at once, in the cluster when this resolves.
   * Idempotent; where it fails it can be called again. Releasing a lost lock is no error.
   */
  release(options: CallOptions = {}): Promise<void> {
    return this.resign(options);
  }
}

/**
 * One named lock: to the cluster it is the election of that name, with its queue, tokens, guards.
 * The handle holds nothing: every acquire is its own, also of the same client. So nothing is
 * reentrant: hand the held lock on to whom it shall cover.
 */
export class Lock {
  readonly name: string;
  readonly #core: ClientCore;

  constructor(core: ClientCore, name: string) {
    this.#core = core;
    this.name = name;
  }

  /** Waits in line until the lock is ours. `await using` releases it at the end of the block. */
  async acquire(options: LockOptions = {}): Promise<HeldLock> {
    checkOptions(this.#core, shapes.ACQUIRE, options);
    const core = this.#core;
    return new HeldLock(core, await win(core, this.name, toCampaign(core, this.name, options)));
  }

  /**
   * Acquires, runs the body once, and releases when it has settled, also after an abort or a loss.
   * Resolves with the body's value if the lock was held to its end, and rejects otherwise: with
   * what the body threw, with `signal.reason` after an abort, with LEADERSHIP_LOST after a loss.
   */
  run<T>(body: LockBody<T>): Promise<T>;
  run<T>(options: LockRunOptions, body: LockBody<T>): Promise<T>;
  run<T>(...args: RunArguments<LockRunOptions, LockBody<T>>): Promise<T> {
    const running = this.#run(...optionsAndBody(args));
    // `close()` waits for the body to settle and for the release; who called hears of errors.
    this.#core.background(running.catch(() => undefined));
    return running;
  }

  async #run<T>(options: LockRunOptions, body: (lock: HeldLock) => Promise<T> | T): Promise<T> {
    checkOptions(this.#core, shapes.LOCK_RUN, options);
    const core = this.#core;
    checkBody(body);
    checkWork(core, options);
    const grant = await campaign(core, this.name, toCampaign(core, this.name, options));
    const end = await work(core, grant, options, () => body(new HeldLock(core, grant)));
    const { loss } = end;
    const over = loss?.reason === 'aborted' ? loss.cause : loss;
    if (end.type === 'threw') throw isEndedBy(loss, end.error) ? over : end.error;
    if (loss !== undefined) throw over;
    return end.value;
  }
}

/** Throws INVALID_ARGUMENT or LIMIT_EXCEEDED for what `acquire` or `run` would refuse. */
export function checkLock(core: ClientCore, name: string, options: LockRunOptions): void {
  checkWork(core, options);
  checkCampaign(core, name, toCampaign(core, name, options));
}

function toCampaign(core: ClientCore, name: string, options: LockOptions): GrantOptions {
  checkCall(options);
  const { waitMs, candidate, ...rest } = options;
  checkName('lock', name);
  checkWait('waitMs', waitMs);
  checkFlag('shared', rest.shared);
  return { ...rest, candidate: candidate ?? core.options.label, timeoutMs: waitMs };
}
