import type { CampaignId, ElectionHistory, ElectionRecord } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import type { CampaignOptions } from './campaign.js';
import { query } from '../calls/caller.js';
import { checkCall } from '../calls/check-call.js';
import type { ClientCore } from '../core.js';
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

/** One named election. The handle holds nothing: every campaign is its own. */
export class Election {
  readonly name: string;
  readonly #core: ClientCore;

  constructor(core: ClientCore, name: string) {
    this.#core = core;
    this.name = name;
  }

  /**
   * Waits in line until leadership is granted. An abort of the signal, an error and the client's
   * end withdraw the candidacy. Whoever wins resigns in the end, or lets `await using` do it.
   */
  async campaign(options: CampaignOptions = {}): Promise<Leadership> {
    checkOptions(this.#core, shapes.CAMPAIGN, options);
    return new Leadership(this.#core, await win(this.#core, this.name, options));
  }

  /** Leads whenever it can, until the signal aborts. See `RunOptions` and the README. */
  run(body: RunBody): Promise<void>;
  run(options: RunOptions, body: RunBody): Promise<void>;
  run(...args: RunArguments<RunOptions, RunBody>): Promise<void> {
    const [options, body] = optionsAndBody(args);
    return checked(this.#core, shapes.RUN, options, () =>
      run(this.#core, this.name, options, body),
    );
  }

  /** Who leads: now, and at every change. */
  observe(options: ObserveOptions = {}): Subscription<ElectionView> {
    checkOptions(this.#core, shapes.SIGNAL, options);
    return observe(this.#core, this.name, options);
  }

  /** Who holds and who waits; undefined: nobody ever campaigned here, or long ago. */
  async show(options: ReadOptions = {}): Promise<ElectionRecord | undefined> {
    checkOptions(this.#core, shapes.READ, options);
    const asked = { type: 'election-show', election: checkName('election', this.name) } as const;
    const { election } = await query(this.#core.requests, 'election-show', asked, options);
    return serializable(election);
  }

  /**
   * Ends exactly the grant that the operator saw, whoever holds it. Its holder is told; the next
   * candidate leads once the holder has said that it stopped, or after `waitMs`.
   */
  evict(options: EvictOptions): Promise<Intervened> {
    return checked(this.#core, shapes.EVICT, options, () => evict(this.#core, this.name, options));
  }

  /** The same, and the candidate named is next, whatever the order. */
  transfer(options: MoveOptions): Promise<Intervened> {
    return checked(this.#core, shapes.MOVE, options, () => move(this.#core, this.name, options));
  }

  /**
   * The kill switch: after `waitMs` nobody leads, until `resume`. Candidates go on waiting. Also
   * for an election that does not exist yet.
   */
  pause(options: InterventionOptions = {}): Promise<Intervened> {
    return checked(this.#core, shapes.PAUSE, options, () =>
      setPaused(this.#core, this.name, 'election-pause', options),
    );
  }

  /** The next candidate leads at once, or when the last holder must have stopped. */
  async resume(options: InterventionOptions = {}): Promise<void> {
    checkOptions(this.#core, shapes.PAUSE, options);
    await setPaused(this.#core, this.name, 'election-resume', options);
  }

  /** What holds for all its candidates from now on; what is left out stays as it is. */
  configure(options: ElectionOptions): Promise<void> {
    return checked(this.#core, shapes.CONFIGURE, options, () =>
      configure(this.#core, this.name, options),
    );
  }

  /**
   * Keys that begin with `prefix` belong to whoever leads here: the cluster refuses to write them
   * without `leadership.guard`, with GUARD_REQUIRED. So a worker that forgets its guard is found
   * out at once. Keys still go with their leases.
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

  /** Who led, until when, and why it changed. Undefined: there is no such election. */
  history(options: HistoryOptions = {}): Promise<ElectionHistory | undefined> {
    return checked(this.#core, shapes.LIST, options, () =>
      history(this.#core, this.name, options).then(serializable),
    );
  }

  /** Ends one candidacy or grant by its full name; for tools that hold no handle. */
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
    // It may be a grant of this client, whose work is yet to stop.
    return withdraw(this.#core, { election, ...name }, options, 'anybody');
  }
}
