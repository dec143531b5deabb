import { howWorkEnds, thrown } from '../base/endings.js';
import { isStuck } from '../base/error-classes.js';
import { errorFields } from '../base/error-text.js';
import { type RecipeHost, retryTransient } from '../calls/recipe-host.js';
import type { LeaseContext } from '../core/contexts.js';
import { isLeaseUnusable } from '../elections/campaign.js';
import type { Leadership } from '../elections/leadership.js';
import { afterRaise } from '../elections/raise-first.js';
import type { RunOptions } from '../elections/run-election.js';
import type { JoinOptions, Membership } from '../groups/group.js';
import { type CountChange, viewIn } from '../keys/grant-view.js';
import { whenAborted, withEitherSignal } from '../time/waiting.js';
import { reportError } from '../warnings/unhandled-errors.js';
import { asOwn } from '../work/own.js';
import { stopAtAbort } from '../work/returned-stop.js';
import { runLoop, type Turn } from '../work/run-loop.js';
import { StartSlots } from '../work/start-slots.js';
import type { ShardId } from './options.js';
import { LeasePool } from './lease-pool.js';
import { LEAVING, readWorkers, type WorkerInfo, type Workers } from './worker-list.js';

export interface Task extends WorkerInfo {
  readonly name: string;
  readonly join: JoinOptions & { readonly signal: AbortSignal };
  /** The options of each shard's election. */
  readonly work: RunOptions;
  readonly body: (shard: ShardId, leadership: Leadership) => unknown;
  readonly onError: ((error: unknown, shard: ShardId) => void) | undefined;
}

/** Assigns the worker's shards after a change of the group. `signal` aborts when it stops. */
export type OnWorkers = (workers: Workers, signal: AbortSignal) => Promise<void> | void;

/** Runs the shards assigned to a worker for as long as the worker is a member of the group. */
export class ShardWorker {
  readonly host: RecipeHost;
  readonly name: string;
  readonly membership: Membership;
  /** The prefix of the group's keys. */
  readonly prefix: string;
  /** The last fenced change of the count, if any. */
  countChange: CountChange | undefined;
  readonly #task: Task;
  readonly #leases: LeasePool;
  readonly #slots: StartSlots;
  /** The shards assigned to this worker, each with the controller that stops its work. */
  readonly #assigned = new Map<ShardId, AbortController>();
  readonly #running = new Set<Promise<void>>();
  /** Aborted when the campaign or work for a shard fails, which ends `run`. */
  readonly #end = new AbortController();
  readonly #errors: unknown[] = [];

  constructor(core: LeaseContext, host: RecipeHost, task: Task, membership: Membership) {
    this.host = host;
    this.name = task.name;
    this.membership = membership;
    this.prefix = `shards/${task.name}/`;
    this.#task = task;
    this.#leases = new LeasePool(core, membership.lease, task.join);
    this.#slots = new StartSlots(core.ports.timers, 128);
  }

  /** Resolves when the worker should join the group again. */
  async run(stop: AbortSignal, onWorkers: OnWorkers): Promise<void> {
    await withEitherSignal(stop, this.#end.signal, (signal) =>
      retryTransient(this.host, () => this.#follow(signal, onWorkers)).finally(() =>
        this.#end.abort(),
      ),
    ).catch((error: unknown) => this.#errors.push(error));
    this.assign([], stop.reason);
    await Promise.all([...this.#running, this.#leave()]);
    await Promise.all(this.#leases.ending);
    if (this.#errors.length === 0) return;
    const chosen = this.#errors.find(isStuck) ?? this.#errors[0];
    // Only one error can be thrown. Report the others if they differ from it.
    for (const other of this.#errors)
      if (!isStuck(other) && errorFields(other).error !== errorFields(chosen).error)
        reportError(this.host.ports, `another shard of "${this.name}" failed too`, other);
    throw chosen;
  }

  /** Starts these shards, and stops the worker's others. */
  assign(shards: Iterable<ShardId>, reason?: unknown): void {
    const own = new Set(shards);
    for (const [shard, controller] of this.#assigned) {
      if (own.delete(shard)) continue;
      this.#assigned.delete(shard);
      controller.abort(reason);
    }
    for (const shard of own) {
      const controller = new AbortController();
      this.#assigned.set(shard, controller);
      const running = this.#own(shard, controller.signal).finally(() =>
        this.#running.delete(running),
      );
      this.#running.add(running);
    }
  }

  /**
   * Leaves the group but keeps the lease, so that each shard moves as soon as its own callback has
   * finished. If this fails, the shards move when the lease ends.
   */
  async #leave(): Promise<void> {
    const { id, joinedAt: operand, lease, held, signal } = this.membership;
    if (!held || this.#running.size === 0) return;
    const key = `${this.prefix}${id}`;
    const value = JSON.stringify({ count: this.#task.count });
    const leaving = this.host.client.txn(
      {
        compare: [{ key, target: 'create-revision', operator: '=', operand }],
        then: [
          { type: 'delete', key },
          { type: 'put', key: `${key}${LEAVING}`, value, lease },
        ],
      },
      { signal },
    );
    // Do not let an outage delay the end of `shards()`.
    await Promise.race([leaving.catch(() => undefined), Promise.all(this.#running)]);
  }

  /** Observes the workers for as long as this one is among them. */
  async #follow(signal: AbortSignal, onWorkers: OnWorkers): Promise<void> {
    const { prefix, membership } = this;
    try {
      for await (const records of this.host.client.observe({ prefix }, { signal })) {
        const workers = readWorkers(this, this.#task.count, records);
        const isMember = workers.members.some(({ joinedAt }) => joinedAt === membership.joinedAt);
        if (signal.aborted || !isMember) return;
        await onWorkers(workers, signal);
      }
    } catch (error) {
      if (!signal.aborted && !isLeaseUnusable({ onLease: membership.lease }, error)) throw error;
    }
  }

  /** Campaigns for a shard and runs its work, until the signal aborts. */
  async #own(shard: ShardId, signal: AbortSignal): Promise<void> {
    const freeSlot = await this.#slots.take(signal);
    const options = {
      ...this.#task.work,
      candidate: this.membership.id,
      signal,
      onQueued: freeSlot,
    };
    const election = this.host.client.election(`${this.name}/${shard}`);
    const body = asOwn((leadership: Leadership) => this.#work(shard, leadership, freeSlot));
    try {
      await this.#leases.use(signal, (onLease) => election.run({ ...options, onLease }, body));
    } catch (error) {
      this.#errors.push(error);
      this.#end.abort();
    }
    freeSlot();
  }

  /**
   * Runs the user's callback for a shard. The worker keeps the shard if the callback returns early.
   * An error thrown after the shard was lost is not a failure.
   */
  async #work(shard: ShardId, leadership: Leadership, onStart: () => void): Promise<void> {
    onStart();
    const { body, onError } = this.#task;
    const { election: name, signal } = leadership;
    viewIn(leadership).countChange = this.countChange;
    const run = async (): Promise<Turn> => {
      try {
        const call = (): Promise<void> => stopAtAbort(signal, body(shard, leadership));
        if (leadership.held) await afterRaise(leadership, call);
        return { next: 'go-on' };
      } catch (error) {
        const { loss } = leadership;
        const facts = { body: thrown(error, loss), stop: loss?.reason, hasOnError: !!onError };
        const { grant, next } = howWorkEnds({ kind: 'shard', ...facts });
        // The shard's election decides on an error that costs the grant.
        return { next: loss || grant === 'keep' ? next : 'reject', error };
      }
    };
    await runLoop(this.host.ports, {
      name,
      signal,
      acquire: () => leadership,
      run,
      onError: (error) => onError?.(error, shard),
      keepsGrant: true,
    });
    if (!signal.aborted) await new Promise<void>((resolve) => whenAborted(signal, resolve));
  }
}
