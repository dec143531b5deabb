import type { CampaignId, ElectionHistory, ElectionRecord } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import type { CampaignOptions } from './campaign.js';
import { query } from '../calls/caller.js';
import { checkCall } from '../calls/check-call.js';
import type { LeaseContext } from '../contexts.js';
import { bind, configure, type ElectionOptions } from './configure.js';
import { evict, history, move, setPaused } from './interventions.js';
import type {
  EvictOptions,
  HistoryOptions,
  Intervened,
  InterventionOptions,
  MoveOptions,
} from './interventions.js';
import { type Bytes, checkName } from '../keys/keys.js';
import { checkLeaseId, type ReadOptions } from '../keys/kv.js';
import { Leadership } from './leadership.js';
import { type ElectionView, type ObserveOptions, observe } from './observe.js';
import { type WithdrawResult, withdraw } from '../leases/release.js';
import { type RunBody, type RunOptions, run } from './run.js';
import type { Subscription } from '../watches/subscription.js';
import { win } from './win.js';
import { optionsAndBody, type RunArguments } from './work.js';
import { serializable } from '../serializable.js';
import { checked, checkOptions } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

/** A handle for a named election. Each campaign on it is independent. */
export class Election {
  readonly name: string;
  readonly #core: LeaseContext;

  constructor(core: LeaseContext, name: string) {
    this.#core = core;
    this.name = name;
  }

  /**
   * Waits until leadership is granted. An abort, an error or closing the client withdraws the
   * campaign. The caller must resign the leadership, for example with `await using`.
   */
  async campaign(options: CampaignOptions = {}): Promise<Leadership> {
    checkOptions(this.#core, shapes.CAMPAIGN, options);
    return new Leadership(this.#core, await win(this.#core, this.name, options));
  }

  /**
   * Runs the callback while leading, and campaigns again if leadership is lost. Resolves when
   * `signal` aborts or the callback returns while still leading. Rejects if the callback throws an
   * error that the loss of leadership did not cause.
   */
  run(body: RunBody): Promise<void>;
  run(options: RunOptions, body: RunBody): Promise<void>;
  run(...args: RunArguments<RunOptions, RunBody>): Promise<void> {
    const [options, body] = optionsAndBody(args);
    return checked(this.#core, shapes.RUN, options, () =>
      run(this.#core, this.name, options, body),
    );
  }

  /** Yields the current leader or vacancy, and then every change. */
  observe(options: ObserveOptions = {}): Subscription<ElectionView> {
    checkOptions(this.#core, shapes.SIGNAL, options);
    return observe(this.#core, this.name, options);
  }

  /** Returns the holders and the queue, or undefined if the election does not exist. */
  async show(options: ReadOptions = {}): Promise<ElectionRecord | undefined> {
    checkOptions(this.#core, shapes.READ, options);
    const asked = { type: 'election-show', election: checkName('election', this.name) } as const;
    const { election } = await query(this.#core.requests, 'election-show', asked, options);
    return serializable(election);
  }

  /**
   * Ends the leadership whose fencing token is `expectToken`. The next candidate leads once the
   * holder confirms that it has stopped, or after the returned `waitMs`.
   */
  evict(options: EvictOptions): Promise<Intervened> {
    return checked(this.#core, shapes.EVICT, options, () => evict(this.#core, this.name, options));
  }

  /** Ends the current leadership and moves the named candidate to the front of the queue. */
  transfer(options: MoveOptions): Promise<Intervened> {
    return checked(this.#core, shapes.MOVE, options, () => move(this.#core, this.name, options));
  }

  /**
   * Ends the current leadership and elects no leader until `resume()`. The election need not exist
   * yet.
   */
  pause(options: InterventionOptions = {}): Promise<Intervened> {
    return checked(this.#core, shapes.PAUSE, options, () =>
      setPaused(this.#core, this.name, 'election-pause', options),
    );
  }

  /** Ends a pause. The next candidate leads once the previous holder is known to have stopped. */
  async resume(options: InterventionOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.PAUSE, options);
    await setPaused(this.#core, this.name, 'election-resume', options);
  }

  /** Changes the election's settings. Omitted settings keep their values. */
  configure(options: ElectionOptions): Promise<void> {
    return checked(this.#core, shapes.CONFIGURE, options, () =>
      configure(this.#core, this.name, options),
    );
  }

  /**
   * Makes writes under `prefix` fail with GUARD_REQUIRED unless they pass this election's fencing
   * token in their `guard` option. A key under `prefix` is still deleted when its lease ends.
   */
  bind(prefix: Bytes, options: CallOptions = {}): Promise<void> {
    return checked(this.#core, shapes.CALL, options, () =>
      bind(this.#core, this.name, { prefix, bound: true }, options),
    );
  }

  unbind(prefix: Bytes, options: CallOptions = {}): Promise<void> {
    return checked(this.#core, shapes.CALL, options, () =>
      bind(this.#core, this.name, { prefix, bound: false }, options),
    );
  }

  /** Returns past leaders and the reason for each change, or undefined for an unknown election. */
  history(options: HistoryOptions = {}): Promise<ElectionHistory | undefined> {
    return checked(this.#core, shapes.LIST, options, () =>
      history(this.#core, this.name, options).then(serializable),
    );
  }

  /** Ends a campaign or leadership by its lease id and holder id, without a `Leadership` object. */
  async withdraw(
    lease: string,
    holder: string,
    options: CallOptions = {},
  ): Promise<WithdrawResult> {
    checkOptions(this.#core, shapes.CALL, options);
    const election = checkName('election', this.name);
    const name = {
      lease: checkLeaseId('lease', lease),
      campaignId: checkName('holder', holder) as CampaignId,
    };
    checkCall(options);
    this.#core.keepAlive.loseBefore(name.lease);
    // Send the withdrawal as a third party instead of as the holder, because the holder's work may
    // still be running. For a third party's withdrawal, the cluster makes the next holder wait.
    return withdraw(this.#core, { election, ...name }, options, 'anybody');
  }
}
