import type { ElectionRecord, FencingToken, LeaseRecord } from '@raftd/protocol';
import { Barrier } from './groups/barrier.js';
import type { CallOptions } from './calls/call.js';
import { command, controlCommand, query } from './calls/caller.js';
import { checkCall, checkLimit, checkNamePrefix } from './calls/check-call.js';
import type { ClientCore } from './core.js';
import { Election } from './elections/election.js';
import type { NodeId } from './calls/endpoints.js';
import { Group } from './groups/group.js';
import type { KeyValue } from './keys/key-value.js';
import { type Bytes, checkName, checkObject, type KeyRange } from './keys/keys.js';
import * as kv from './keys/kv.js';
import { type Lease, type LeaseOptions, lease } from './leases/lease.js';
import * as leases from './leases/lease-commands.js';
import { Lock } from './elections/lock.js';
import { Members } from './operators/members.js';
import type { ClientMetrics } from './metrics.js';
import type { ElectionView, ObserveOptions } from './elections/observe.js';
import { observeMany, type ObserveManyOptions } from './elections/observe-many.js';
import { QueueLook } from './elections/queue-look.js';
import { type RangeOptions, type RangePage, range, rangeAll } from './keys/range.js';
import { type RevokedLease, revokeLease } from './leases/release.js';
import { Semaphore, type SemaphoreOptions } from './elections/semaphore.js';
import { type SnapshotPart, snapshot } from './operators/snapshot.js';
import { checkState, type ClusterCheck } from './operators/state-check.js';
import { type ClusterStatus, clusterStatus } from './operators/status.js';
import {
  type ConnectionState,
  connectionStates,
  type StatesOptions,
} from './watches/connection-states.js';
import type { Subscription } from './watches/subscription.js';
import { transferLeadership, type TransferOptions } from './operators/transfer.js';
import { type Txn, type TxnResult, txn } from './keys/txn.js';
import {
  type WatchEvent,
  type WatchOptions,
  type WatchProgress,
  type WatchProgressOptions,
  type WatchScope,
  watch,
} from './watches/watch.js';
import { put } from './keys/put.js';
import { checked, checkOptions } from './options/check-options.js';
import * as shapes from './options/shapes.js';
import { toToken } from './keys/guards.js';
import type { RecipeHost } from './recipes/host.js';
import { type Job, schedule, type ScheduleOptions } from './recipes/schedule.js';
import { type ShardBody, type ShardOptions, shards } from './recipes/shards.js';
import { serializable } from './serializable.js';
import { observeKey, observeRange } from './watches/observe-keys.js';

export interface ListOptions extends CallOptions {
  /** Default 1,000. */
  readonly limit?: number | undefined;
}

/**
 * One client of one cluster. Every call settles exactly once, within its own deadline, with a
 * result or a `RaftdError` whose class says what may be concluded.
 */
export class Client {
  readonly #core: ClientCore;
  readonly #queueLook: QueueLook;
  /** Who is in the cluster, and how that changes. */
  readonly members: Members;
  /** Resolves once the client is closed; never rejects. */
  readonly closed: Promise<void>;
  readonly #onClosed: () => void;
  #closing: Promise<void> | undefined;

  constructor(core: ClientCore) {
    this.#core = core;
    this.#queueLook = new QueueLook(core);
    this.members = new Members(core);
    let onClosed = (): void => undefined;
    this.closed = new Promise((resolve) => {
      onClosed = resolve;
    });
    this.#onClosed = onClosed;
    // Where the cluster is gone there is nothing to stay open for; first all others hear why.
    core.track({ close: (error) => error && core.ports.timers.defer(() => void this.close()) });
  }

  /** Writes one key. A retry inside is safe: the cluster applies each call at most once. */
  put(key: Bytes, value: Bytes, options: kv.PutOptions = {}): Promise<kv.PutResult> {
    return put(this.#core, key, value, options);
  }

  /** The key as of this call or later; undefined if there is none. */
  get(key: Bytes, options: kv.GetOptions = {}): Promise<KeyValue | undefined> {
    return checked(this.#core, shapes.GET, options, () =>
      kv.get(this.#core.requests, key, options),
    );
  }

  delete(key: Bytes, options: kv.WriteOptions = {}): Promise<kv.DeleteResult> {
    return kv.deleteKey(this.#core, key, options);
  }

  /**
   * Deletes up to 10,000 keys; `more` says that some are left. Warning: `{ prefix: '' }` and
   * `{ start: '' }` match every key in the cluster.
   */
  deleteRange(keys: KeyRange, options: kv.WriteOptions = {}): Promise<kv.DeleteRangeResult> {
    return kv.deleteRange(this.#core, keys, options);
  }

  /** Pages of one revision, in byte order. */
  range(keys: KeyRange, options: RangeOptions = {}): AsyncIterable<RangePage> {
    checkOptions(this.#core, shapes.RANGE, options);
    checkOptions(this.#core, shapes.BOUNDS, keys);
    return range(this.#core.requests, keys, options);
  }

  /** Every record of the range at one revision, in memory. */
  rangeAll(keys: KeyRange, options: RangeOptions = {}): Promise<RangePage> {
    return checked(this.#core, shapes.RANGE, options, () =>
      checked(this.#core, shapes.BOUNDS, keys, () => rangeAll(this.#core.requests, keys, options)),
    );
  }

  /** `then` if every comparison holds, else `else`; all or nothing, one revision. */
  txn(asked: Txn, options: kv.WriteOptions = {}): Promise<TxnResult> {
    return txn(this.#core, asked, options);
  }

  /** Changes of keys: ordered, gapless, over reconnects. */
  watch(scope: WatchScope, options: WatchProgressOptions): Subscription<WatchEvent | WatchProgress>;
  watch(scope: WatchScope, options?: WatchOptions): Subscription<WatchEvent>;
  watch(
    scope: WatchScope,
    options: WatchOptions = {},
  ): Subscription<WatchEvent | WatchProgress> | Subscription<WatchEvent> {
    checkOptions(this.#core, shapes.WATCH, options);
    checkOptions(this.#core, shapes.SCOPE, scope);
    checkOptions(this.#core, shapes.BOUNDS, (scope as { range?: unknown } | undefined)?.range);
    return watch(this.#core, scope, options);
  }

  /**
   * Yields the record of a key, or all records of a range in key order: now and after every change.
   * A reader that falls too far behind skips to the current state instead of getting COMPACTED.
   */
  observe(
    key: Bytes | { readonly key: Bytes },
    options?: ObserveOptions,
  ): Subscription<KeyValue | undefined>;
  observe(range: KeyRange, options?: ObserveOptions): Subscription<readonly KeyValue[]>;
  observe(
    scope: Bytes | { readonly key: Bytes } | KeyRange,
    options: ObserveOptions = {},
  ): Subscription<KeyValue | undefined> | Subscription<readonly KeyValue[]> {
    const core = this.#core;
    checkOptions(core, shapes.SIGNAL, options);
    if (typeof scope === 'string' || scope instanceof Uint8Array)
      return observeKey(core, scope, options);
    checkObject('scope', scope, 'a key, { prefix } or { start, end }');
    checkOptions(core, shapes.SCOPE, scope);
    return 'key' in scope
      ? observeKey(core, scope.key, options)
      : observeRange(core, scope, options);
  }

  /**
   * Runs `job` at each tick of a cron expression, on one of the workers that call this with the
   * same name. An interrupted tick is run again by the next leader. Resolves when `signal` aborts.
   */
  async schedule(name: string, options: ScheduleOptions, job: Job): Promise<void> {
    checkOptions(this.#core, shapes.SCHEDULE, options);
    await schedule(this.#recipeHost(), name, options, job);
  }

  /**
   * Spreads `count` shards evenly over the workers that call this with the same name, and runs
   * `body` for each shard that this worker owns. Resolves when `signal` aborts.
   */
  async shards(name: string, options: ShardOptions, body: ShardBody): Promise<void> {
    checkOptions(this.#core, shapes.SHARDS, options);
    await shards(this.#recipeHost(), name, options, body);
  }

  #recipeHost(): RecipeHost {
    return { client: this, ports: this.#core.ports, metrics: this.#core.metrics };
  }

  /** A lease, renewed until it is revoked, lost, or the client closes. */
  async lease(options: LeaseOptions = {}): Promise<Lease> {
    checkOptions(this.#core, shapes.LEASE, options);
    this.#core.assertOpen();
    return lease(this.#core, options);
  }

  election(name: string): Election {
    return new Election(this.#core, name);
  }

  /** For a job that must not run twice at once; `election()` is for who leads a service. */
  lock(name: string): Lock {
    return new Lock(this.#core, name);
  }

  /** For what a few may do at once: so many hold it as it has permits. */
  semaphore(name: string, options: SemaphoreOptions = {}): Semaphore {
    checkOptions(this.#core, shapes.SEMAPHORE, options);
    return new Semaphore(this.#core, name, options);
  }

  /** Who is alive: members that vanish with their processes. */
  group(name: string): Group {
    return new Group(this.#core, name);
  }

  /** Nobody begins before `parties` are there, nobody is done before all are. */
  barrier(name: string, options: { readonly parties: number }): Barrier {
    checkOptions(this.#core, shapes.BARRIER, options);
    checkObject('options', options);
    return new Barrier(this.#core, name, options.parties);
  }

  async listElections(
    options: ListOptions & { readonly prefix?: string | undefined } = {},
  ): Promise<{ readonly elections: readonly ElectionRecord[]; readonly more: boolean }> {
    checkOptions(this.#core, shapes.LIST_BY_PREFIX, options);
    checkCall(options);
    const { limit = 1_000, prefix = '' } = options;
    checkNamePrefix(prefix);
    checkLimit(limit);
    const asked = { type: 'election-list', prefix, limit } as const;
    const answer = await query(this.#core.requests, 'election-list', asked, options);
    return { elections: serializable(answer.elections), more: answer.more };
  }

  /**
   * Who leads each election whose name begins so: a tenant's, a shard's, a task's. All leaders at
   * once, then every hand-over and every vacancy.
   */
  observeElections(options: ObserveManyOptions = {}): Subscription<ElectionView> {
    checkOptions(this.#core, shapes.OBSERVE_MANY, options);
    return observeMany(this.#core, options);
  }

  /**
   * Tells a protected resource's record that this grant acts now: succeeds only while it is
   * current, otherwise FENCED.
   */
  async fenceAdvance(
    resource: string,
    election: string,
    token: bigint | string,
    options: CallOptions = {},
  ): Promise<{ readonly token: FencingToken }> {
    checkOptions(this.#core, shapes.CALL, options);
    const asked = controlCommand({
      type: 'fence-advance',
      resource: checkName('resource', resource),
      election: checkName('election', election),
      token: toToken('token', token),
    });
    const advanced = await command(this.#core.requests, 'fence-advance', asked, options);
    return { token: advanced.token };
  }

  /** Grants a lease that nothing here renews. For tools; programs want `lease()`. */
  grantLease(options: leases.GrantOptions): Promise<leases.GrantedLease> {
    return checked(this.#core, shapes.GRANT, options, () => leases.grant(this.#core, options));
  }

  /** One renewal of any lease, by whoever granted it. */
  renewLease(id: string, options: CallOptions = {}): Promise<leases.RenewedLease> {
    return checked(this.#core, shapes.CALL, options, () => leases.renew(this.#core, id, options));
  }

  async revokeLease(id: string, options: CallOptions = {}): Promise<RevokedLease> {
    checkOptions(this.#core, shapes.CALL, options);
    const lease = kv.checkLeaseId('id', id);
    checkCall(options);
    this.#core.keepAlive.loseBefore(lease);
    // What stands on it may be a grant of this client, whose work is yet to stop.
    return revokeLease(this.#core, lease, options, 'anybody');
  }

  async showLease(id: string, options: kv.ReadOptions = {}): Promise<LeaseRecord | undefined> {
    checkOptions(this.#core, shapes.READ, options);
    const asked = { type: 'lease-show', lease: kv.checkLeaseId('id', id) } as const;
    return serializable((await query(this.#core.requests, 'lease-show', asked, options)).lease);
  }

  async listLeases(
    options: ListOptions = {},
  ): Promise<{ readonly leases: readonly LeaseRecord[]; readonly more: boolean }> {
    checkOptions(this.#core, shapes.LIST, options);
    checkCall(options);
    const { limit = 1_000 } = options;
    checkLimit(limit);
    const asked = { type: 'lease-list', limit } as const;
    const answer = await query(this.#core.requests, 'lease-list', asked, options);
    return { leases: serializable(answer.leases), more: answer.more };
  }

  /**
   * What this client holds and waits for, how its renewals go, and what it lost: for a gauge or a
   * log. Places in line are those of the last look at the queue; calling this has the next one
   * taken, every 5 s at most.
   */
  metrics(): ClientMetrics {
    this.#queueLook.renew();
    return serializable(this.#core.metrics.snapshot(this.#core.loop.lagMaxMs));
  }

  /**
   * How this client is connected: now, and at every change; `closed` is the last. Nothing has to be
   * done about it: calls wait, watches resume. For a health page or a log.
   */
  states(options: StatesOptions = {}): Subscription<ConnectionState> {
    checkOptions(this.#core, shapes.SIGNAL, options);
    return connectionStates(this.#core, options);
  }

  /** Every node asked by itself, also those that do not answer. */
  status(options: CallOptions = {}): Promise<ClusterStatus> {
    return checked(this.#core, shapes.CALL, options, () => clusterStatus(this.#core, options));
  }

  /** Hands the leadership over and resolves once another node leads: `to`, if it is named. */
  transferLeadership(options: TransferOptions = {}): Promise<{ readonly leader: NodeId }> {
    return checked(this.#core, shapes.TRANSFER, options, () =>
      transferLeadership(this.#core, options),
    );
  }

  /** The whole state as it was at one moment after this call, part by part: a backup. */
  snapshot(options: CallOptions = {}): AsyncIterable<SnapshotPart> {
    checkOptions(this.#core, shapes.CALL, options);
    return snapshot(this.#core, options);
  }

  /** Has all nodes work out the checksum of their state at one entry, and compares them. */
  checkState(options: CallOptions = {}): Promise<ClusterCheck> {
    return checked(this.#core, shapes.CALL, options, () => checkState(this.#core, options));
  }

  /**
   * This client alone no longer keeps the process alive, nor do its watches and observers. Calls in
   * flight, and a lease, leadership or lock that is held, still do.
   */
  unref(): void {
    this.#core.unref();
  }

  /**
   * Withdraws candidacies, lets `run()` bodies settle and releases, ends the sessions, then the
   * connections. A leadership held outside `run()` is lost and left to expire: resign it first.
   * Calls still in flight reject with CLIENT_CLOSED. Bounded by `releaseTimeoutMs`.
   */
  close(): Promise<void> {
    this.#closing ??= this.#core.close().then(this.#onClosed, this.#onClosed);
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
