import {
  type CampaignId,
  DEFAULT_WIRE_LIMITS,
  type ElectionHistory,
  type ElectionRecord,
  type FencingToken,
} from '@raftd/protocol';
import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import {
  checkInteger,
  checkLeaseId,
  checkName,
  checkText,
  toLimit,
  toToken,
} from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { command, controlCommand, query } from '../calls/typed-calls.js';
import type { LeaseContext } from '../core/contexts.js';
import { type Bytes, toKey } from '../keys/keys.js';
import type { ReadOptions } from '../keys/kv.js';
import { withdraw, type WithdrawResult } from '../leases/lease-commands.js';
import { serializable } from '../base/serializable.js';
import type { Subscription } from '../watches/subscription.js';
import { type CampaignOptions, checkCampaign, win } from './campaign.js';
import { raised } from './raise-first.js';
import { Leadership } from './leadership.js';
import { type ElectionView, observe, type ObserveOptions } from './observe.js';
import { runElection, type RunOptions } from './run-election.js';
import { type RunArguments, startRun } from '../work/start-run.js';

export interface ElectionOptions extends CallOptions {
  /**
   * The maximum number of shared holders, or 0 (default) for no limit. Lowering it does not evict
   * current holders.
   */
  readonly permits?: number | undefined;
  /**
   * How long to delay the next holder after a holder fails without releasing. This gives the failed
   * holder's last writes time to reach resources that do not check fencing tokens. Default: 0.
   */
  readonly lockDelayMs?: number | undefined;
}

/** Options of operator commands, which are recorded in the election's history. */
export interface InterventionOptions extends CallOptions {
  /** A note for the history, of at most 1,024 characters. */
  readonly reason?: string | undefined;
}

export interface EvictOptions extends InterventionOptions {
  /** The fencing token of the holder to evict. The call fails with FENCED if it is not current. */
  readonly expectToken: bigint;
  /**
   * Elects the successor immediately, so that it may overlap with the old leader for up to the
   * returned `overlapMs`. Default: false.
   */
  readonly now?: boolean | undefined;
}

export interface MoveOptions extends Omit<EvictOptions, 'expectToken'> {
  /** The name of a waiting candidate, or its campaign id if the name is not unique. */
  readonly to: string;
  /**
   * The fencing token of the holder to evict. The call fails with FENCED if it is not current.
   * Default: the current leader's token.
   */
  readonly expectToken?: bigint | undefined;
}

/** The result of `evict()`, `transfer()` or `pause()`. */
export interface Intervened {
  /** The longest time until the old holder has stopped and a successor can lead. */
  readonly waitMs: number;
  /** How long the old holder may still act after its successor was elected. */
  readonly overlapMs: number;
}

export interface HistoryOptions extends ReadOptions {
  /** How many of the latest changes to return. Default: 1,000. */
  readonly limit?: number | undefined;
}

type Intervention =
  | { type: 'election-pause' | 'election-resume' }
  | { type: 'election-evict'; expectToken: FencingToken; now: boolean }
  | { type: 'election-transfer'; expectToken: FencingToken | undefined; now: boolean; to: string };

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
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CAMPAIGN, options);
    checkCampaign(this.#core, this.name, options);
    const grant = await win(this.#core, this.name, options);
    return await raised(new Leadership(this.#core, grant), options.signal);
  }

  /**
   * Runs the callback while leading, and campaigns again after a loss or a temporary error.
   * If the callback returns a function or a disposable object, the worker keeps leading, and calls
   * that when the leadership's signal aborts. Resolves when `signal` aborts, or when the callback
   * returns anything else while leading. Rejects with other errors, unless `onError` is set.
   */
  run(body: (leadership: Leadership) => unknown): Promise<void>;
  run(options: RunOptions | undefined, body: (leadership: Leadership) => unknown): Promise<void>;
  run(...args: RunArguments<RunOptions, (leadership: Leadership) => unknown>): Promise<void> {
    return startRun(this.#core, args, (...given) => runElection(this.#core, this.name, ...given));
  }

  /** Yields the current leader or vacancy, and then every change. */
  observe(options: ObserveOptions = {}): Subscription<ElectionView> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.SIGNAL, options);
    return observe(this.#core, this.name, options);
  }

  /** Returns the holders and the queue, or undefined if the election does not exist. */
  async show(options: ReadOptions = {}): Promise<ElectionRecord | undefined> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.READ, options);
    const asked = { type: 'election-show', election: this.#name } as const;
    const { election } = await query(this.#core.requests, 'election-show', asked, options);
    return serializable(election);
  }

  /**
   * Ends the leadership whose fencing token is `expectToken`. The next candidate leads once the
   * holder confirms that it has stopped, or after the returned `waitMs`.
   */
  async evict(options: EvictOptions): Promise<Intervened> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.EVICT, options);
    const expectToken = toToken('expectToken', options.expectToken);
    const now = options.now === true;
    return this.#intervene({ type: 'election-evict', expectToken, now }, options);
  }

  /** Ends the current leadership and moves the named candidate to the front of the queue. */
  async transfer(options: MoveOptions): Promise<Intervened> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.MOVE, options);
    const to = checkName('to', options.to);
    const { expectToken: expected, now = false } = options;
    const expectToken = expected === undefined ? undefined : toToken('expectToken', expected);
    return this.#intervene({ type: 'election-transfer', to, expectToken, now }, options);
  }

  /**
   * Ends the current leadership and elects no leader until `resume()`. The election need not exist
   * yet.
   */
  async pause(options: InterventionOptions = {}): Promise<Intervened> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.PAUSE, options);
    return this.#intervene({ type: 'election-pause' }, options);
  }

  /** Ends a pause. The next candidate leads once the previous holder is known to have stopped. */
  async resume(options: InterventionOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.PAUSE, options);
    await this.#intervene({ type: 'election-resume' }, options);
  }

  /** Changes the election's settings. Omitted settings keep their values. */
  async configure(options: ElectionOptions): Promise<void> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CONFIGURE, options);
    const { permits, lockDelayMs, ...call } = options;
    if (permits !== undefined) checkInteger('permits', permits, 0);
    const asked = {
      type: 'election-configure',
      election: this.#name,
      permits,
      lockDelayMs,
    } as const;
    await command(this.#core.requests, 'done', controlCommand(asked), call);
  }

  /**
   * Makes writes under `prefix` fail with GUARD_REQUIRED unless they pass this election's fencing
   * token in their `guard` option. A key under `prefix` is still deleted when its lease ends.
   */
  async bind(prefix: Bytes, options: CallOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 2);
    return this.#bind(prefix, true, options);
  }

  /** Removes a prefix that `bind` added, so that its keys can be written without a token. */
  async unbind(prefix: Bytes, options: CallOptions = {}): Promise<void> {
    checkArgumentCount(arguments, 2);
    return this.#bind(prefix, false, options);
  }

  /** Returns past leaders and the reason for each change, or undefined for an unknown election. */
  async history(options: HistoryOptions = {}): Promise<ElectionHistory | undefined> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.LIST, options);
    const limit = toLimit(options.limit);
    const asked = { type: 'election-history', election: this.#name, limit } as const;
    const { history } = await query(this.#core.requests, 'election-history', asked, options);
    return serializable(history);
  }

  /** Ends a campaign or leadership by its lease id and holder id, without a `Leadership` object. */
  async withdraw(
    lease: string,
    holder: string,
    options: CallOptions = {},
  ): Promise<WithdrawResult> {
    checkArgumentCount(arguments, 3);
    checkOptions(shapes.CALL, options);
    const election = this.#name;
    const name = {
      lease: checkLeaseId('lease', lease),
      campaignId: checkName('holder', holder) as CampaignId,
    };
    this.#core.keepAlive.loseBefore(name.lease);
    // Send the withdrawal as a third party instead of as the holder, because the holder's work may
    // still be running. For a third party's withdrawal, the cluster makes the next holder wait.
    return withdraw(this.#core, { election, ...name }, options, 'anybody');
  }

  /** The validated name. An invalid name fails each call, not `client.election()`. */
  get #name(): string {
    return checkName('election', this.name);
  }

  /** Binds a key prefix to the election, or unbinds it if `bound` is false. */
  async #bind(given: Bytes, bound: boolean, options: CallOptions): Promise<void> {
    checkOptions(shapes.CALL, options);
    const election = this.#name;
    const asked = {
      type: 'election-bind',
      election,
      prefix: toKey(given, 'prefix'),
      bound,
    } as const;
    await command(this.#core.requests, 'done', controlCommand(asked), options);
  }

  async #intervene(what: Intervention, options: InterventionOptions): Promise<Intervened> {
    const { reason = '' } = options;
    checkText('reason', reason, DEFAULT_WIRE_LIMITS.reasonCharsMax);
    const body = controlCommand({ ...what, election: this.#name, reason });
    const { waitMs, overlapMs } = await command(this.#core.requests, 'intervention', body, options);
    return { waitMs, overlapMs };
  }
}
