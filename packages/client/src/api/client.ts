import type { JobStatus } from '@raftd/jobs';
import type { ElectionRecord, FencingToken, LeaseRecord } from '@raftd/protocol';
import {
  checkArgumentCount,
  checkOnlyName,
  errorOfOptions,
  rejectExtra,
} from '../arguments/count.js';
import { checkFields, checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import {
  checkLeaseId,
  checkName,
  checkObject,
  checkWait,
  toLimit,
  toNamePrefix,
  toToken,
} from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import { command, controlCommand, query } from '../calls/typed-calls.js';
import type { NodeId } from '../calls/endpoints.js';
import type { ClientCore } from '../core/core.js';
import { Election } from '../elections/election.js';
import { Lock } from '../locks/lock.js';
import { Locks } from '../locks/locks.js';
import {
  type ElectionView,
  observeMany,
  type ObserveManyOptions,
  type ObserveOptions,
} from '../elections/observe.js';
import { QueuePositions } from '../elections/queue-positions.js';
import { Semaphore, type SemaphoreOptions } from '../locks/semaphore.js';
import { RaftdError } from '../base/errors.js';
import { Barrier } from '../groups/barrier.js';
import { Group } from '../groups/group.js';
import type { KeyValue } from '../keys/key-value.js';
import type { Bytes, KeyRange } from '../keys/keys.js';
import * as kv from '../keys/kv.js';
import { range, rangeAll, type RangeOptions, type RangePage } from '../keys/range.js';
import { txn, type Txn, type TxnResult } from '../keys/txn.js';
import { type RevokedLease, revokeLease } from '../leases/lease-commands.js';
import * as leases from '../leases/lease-commands.js';
import type { RenewedLease } from '../leases/renewals-by-id.js';
import { lease, type Lease, type LeaseOptions } from '../leases/lease.js';
import type { ClientMetrics } from '../telemetry/metrics.js';
import { Auth } from '../operators/auth.js';
import { Members } from '../operators/members.js';
import { snapshot, type SnapshotOptions, type SnapshotPart } from '../operators/snapshot.js';
import { checkState, type ClusterCheck } from '../operators/state-check.js';
import { clusterStatus, type ClusterStatus } from '../operators/status.js';
import { transferLeadership, type TransferOptions } from '../operators/transfer.js';
import type { RecipeHost } from '../calls/recipe-host.js';
import type { Leadership } from '../elections/leadership.js';
import { JobHandle } from '../jobs/operators/handle.js';
import { schedule } from '../jobs/worker/leader.js';
import type { Job, ScheduleOptions } from '../jobs/worker/options.js';
import { listJobs } from '../jobs/operators/read.js';
import type { ShardId, ShardOptions } from '../shards/options.js';
import { shards } from '../shards/shards.js';
import { notingFailure } from '../base/running-attempt.js';
import { weakly } from '../base/scopes.js';
import { StartSlots } from '../work/start-slots.js';
import { enterLoop } from '../warnings/self-wait.js';
import { serializable } from '../base/serializable.js';
import { withEitherSignal } from '../time/waiting.js';
import {
  type ConnectionState,
  connectionStates,
  type StatesOptions,
} from '../watches/connection-states.js';
import { observeKey, observeRange } from '../watches/observe-keys.js';
import type { Subscription } from '../watches/subscription.js';
import {
  toOneScope,
  watch,
  type WatchEvent,
  type WatchOptions,
  type WatchProgress,
  type WatchProgressOptions,
  type WatchScope,
} from '../watches/watch.js';

export interface ListOptions extends CallOptions {
  /** The maximum number of results. Default: 1,000. */
  readonly limit?: number | undefined;
}

export interface ShutdownOptions {
  /** How long callbacks may take to stop. Default: 20,000. */
  readonly timeoutMs?: number | undefined;
}

/** The default for `shutdown()`. Together with `close()`, it fits Kubernetes' 30 s grace period. */
const SHUTDOWN_TIMEOUT_MS = 20_000;

/**
 * A client of one cluster. Each call resolves or rejects within its timeout. The `class` of a
 * `RaftdError` tells whether the call may have taken effect.
 */
export class Client {
  readonly #core: ClientCore;
  #slots: StartSlots | undefined;
  readonly #queuePositions: QueuePositions;
  /** Lists and changes the cluster's members. */
  readonly members: Members;
  /** Manages users and roles. */
  readonly auth: Auth;
  /** Resolves once the client is closed; never rejects. */
  readonly closed: Promise<void>;
  /** Resolves `closed`. */
  readonly #onClosed: () => void;
  /** The result of the first call of `close`, which later calls return too. */
  #closing: Promise<void> | undefined;
  #shuttingDown: Promise<void> | undefined;

  constructor(core: ClientCore) {
    this.#core = core;
    cores.set(this, core);
    this.#queuePositions = new QueuePositions(core);
    this.members = new Members(core);
    this.auth = new Auth(core);
    let onClosed = (): void => undefined;
    this.closed = new Promise((resolve) => {
      onClosed = resolve;
    });
    this.#onClosed = onClosed;
    // If the cluster was replaced by a new one, for example after a restore, close the client once
    // its pending calls have received the error.
    core.track({ close: (error) => error && core.ports.timers.defer(() => void this.#close()) });
  }

  /** Writes a key. The write is applied at most once, even if the client retries it. */
  put(key: Bytes, value: Bytes, options: kv.PutOptions = {}): Promise<kv.PutResult> {
    return rejectExtra(arguments, 3) ?? notingFailure(kv.put(this.#core, key, value, options));
  }

  /** Reads a key. Resolves with undefined if it does not exist. */
  async get(key: Bytes, options: kv.GetOptions = {}): Promise<KeyValue | undefined> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.GET, options);
    return kv.get(this.#core.requests, key, options);
  }

  /** Deletes a key. A missing key is not an error. */
  delete(key: Bytes, options: kv.WriteOptions = {}): Promise<kv.DeleteResult> {
    return rejectExtra(arguments, 2) ?? notingFailure(kv.deleteKey(this.#core, key, options));
  }

  /**
   * Deletes all keys of a range, in atomic parts of 10,000. `timeoutMs` applies to each part.
   * An empty prefix is refused. `{ start: '' }` deletes every key.
   */
  deleteRange(keys: KeyRange, options: kv.WriteOptions = {}): Promise<kv.DeleteRangeResult> {
    return rejectExtra(arguments, 2) ?? notingFailure(kv.deleteRange(this.#core, keys, options));
  }

  /** Reads a range in pages, in byte order. All pages are from the same revision. */
  range(keys: KeyRange, options: RangeOptions = {}): AsyncIterable<RangePage> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.RANGE, options);
    checkFields(shapes.BOUNDS, keys);
    return range(this.#core.requests, keys, options);
  }

  /** Reads a whole range at one revision into memory. */
  async rangeAll(keys: KeyRange, options: RangeOptions = {}): Promise<RangePage> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.RANGE, options);
    checkFields(shapes.BOUNDS, keys);
    return rangeAll(this.#core.requests, keys, options);
  }

  /** Atomically runs `then` if all comparisons hold, and `else` otherwise. */
  txn(asked: Txn, options: kv.WriteOptions = {}): Promise<TxnResult> {
    return rejectExtra(arguments, 2) ?? notingFailure(txn(this.#core, asked, options));
  }

  /** Yields changes to keys in order and without gaps, also across reconnects. */
  watch(scope: WatchScope, options: WatchProgressOptions): Subscription<WatchEvent | WatchProgress>;
  watch(scope: WatchScope, options?: WatchOptions): Subscription<WatchEvent>;
  watch(
    scope: WatchScope,
    options: WatchOptions = {},
  ): Subscription<WatchEvent | WatchProgress> | Subscription<WatchEvent> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.WATCH, options);
    return watch(this.#core, scope, options);
  }

  /**
   * Yields the current record of a key, or all records of a range in key order, and yields again
   * after every change. A reader that falls too far behind skips to the current state instead of
   * getting COMPACTED.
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
    checkArgumentCount(arguments, 2);
    const core = this.#core;
    checkOptions(shapes.SIGNAL, options);
    if (typeof scope === 'string' || scope instanceof Uint8Array)
      return observeKey(core, scope, options);
    checkObject('scope', scope, 'a key, { prefix } or { start, end }');
    const chosen = toOneScope(scope);
    return 'key' in chosen
      ? observeKey(core, chosen.key, options)
      : observeRange(core, chosen.range, options);
  }

  /**
   * Runs `job` on a cron schedule. Of all processes that call this with the same name, only the
   * elected leader runs it. If a run is interrupted, the next leader repeats it. Resolves when
   * `signal` aborts.
   */
  async schedule(name: string, options: ScheduleOptions, job: Job): Promise<void> {
    checkArgumentCount(arguments, 3);
    checkOptions(shapes.SCHEDULE, options);
    checkName('election', name);
    const leave = enterLoop(this.#core, { method: 'schedule', name, signal: options.signal });
    await schedule(this.#recipeHost(), name, options, job)
      .finally(leave)
      .catch((error: unknown) => this.#core.requests.explain(error, { job: name }));
  }

  /** Returns a handle to inspect and control the job that `schedule(name)` runs. */
  job(name: string): JobHandle {
    checkOnlyName('job', arguments);
    return new JobHandle(this.#recipeHost(), name);
  }

  /** Returns the status of each scheduled job whose name starts with `prefix`. */
  async listJobs(
    options: CallOptions & { readonly prefix?: string | undefined } = {},
  ): Promise<{ readonly jobs: readonly JobStatus[] }> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.JOB_LIST, options);
    const { prefix, signal, timeoutMs } = options;
    return {
      jobs: await listJobs(this.#recipeHost(), toNamePrefix(prefix), { signal, timeoutMs }),
    };
  }

  /**
   * Spreads `count` shards, or one for each of the `ids`, over the processes that call this with
   * the same name. Runs `body` for each of this process's shards. Resolves when `signal` aborts.
   */
  async shards<Id extends ShardId = number>(
    name: string,
    options: ShardOptions<Id>,
    body: (shard: Id, leadership: Leadership) => unknown,
  ): Promise<void> {
    checkArgumentCount(arguments, 3);
    checkOptions(shapes.SHARDS, options);
    const shutdown = this.#core.shutdown.signal;
    shutdown.throwIfAborted();
    const call = {
      method: 'shards',
      name: checkName('name', name),
      signal: options.signal,
    } as const;
    // Watch for a duplicate call only without an id. With one, `group.run()` reports it.
    const leave = options.id === undefined ? enterLoop(this.#core, call) : undefined;
    const uses = { campaign: [`${name}/`], keys: `shards/${name}/` };
    await withEitherSignal(shutdown, options.signal, (signal) =>
      shards(this.#core, this.#recipeHost(), name, { ...options, signal }, body),
    )
      .finally(leave)
      .catch((error: unknown) => this.#core.requests.explain(error, uses));
  }

  #recipeHost(): RecipeHost {
    const { requests, holdings, outage, ports, metrics, router, attempts } = this.#core;
    const hasLeader = (): boolean => router.leader() !== undefined;
    const slots = (this.#slots ??= new StartSlots(ports.timers, 64));
    const own = { client: this, prefix: this.#core.options.prefix, slots, hasLeader };
    return { ...own, requests, holdings, outage, ports, metrics, attempts };
  }

  /** Creates a lease that is renewed until it is revoked or lost, or the client closes. */
  async lease(options: LeaseOptions = {}): Promise<Lease> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.LEASE, options);
    this.#core.assertOpen();
    return lease(this.#core, options);
  }

  /** Returns a handle for an election, in which one candidate leads at a time. */
  election(name: string): Election {
    checkOnlyName('election', arguments);
    return new Election(this.#core, name);
  }

  /** Returns a handle for a lock. Use `election()` for a long-running leader. */
  lock(name: string): Lock {
    checkOnlyName('lock', arguments);
    return new Lock(this.#core, name);
  }

  /** Returns a handle for up to 100 locks, which are acquired and released in one call. */
  locks(names: Iterable<string>): Locks {
    checkOnlyName('locks', arguments);
    return new Locks(this.#core, names);
  }

  /** Returns a handle for a lock that up to `permits` holders can share. */
  semaphore(name: string, options: SemaphoreOptions = {}): Semaphore {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.SEMAPHORE, options);
    return new Semaphore(this.#core, name, options);
  }

  /** Returns a handle for a group, whose members are removed when their leases end. */
  group(name: string): Group {
    checkOnlyName('group', arguments);
    return new Group(this.#core, name);
  }

  /** Returns a handle for a double barrier, which `parties` processes enter and leave together. */
  barrier(name: string, options: { readonly parties: number }): Barrier {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.BARRIER, options);
    return new Barrier(this.#core, name, options.parties);
  }

  /** Lists the elections and locks whose names start with `prefix`. */
  async listElections(
    options: ListOptions & { readonly prefix?: string | undefined } = {},
  ): Promise<{ readonly elections: readonly ElectionRecord[]; readonly more: boolean }> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.LIST_BY_PREFIX, options);
    const prefix = toNamePrefix(options.prefix);
    const asked = { type: 'election-list', prefix, limit: toLimit(options.limit) } as const;
    const answer = await query(this.#core.requests, 'election-list', asked, options);
    return { elections: serializable(answer.elections), more: answer.more };
  }

  /**
   * Yields the leaders of all elections with a name prefix, and then their changes. If the
   * subscription falls too far behind, it lists the elections again, and so can skip changes.
   */
  observeElections(options: ObserveManyOptions = {}): Subscription<ElectionView> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.OBSERVE_MANY, options);
    return observeMany(this.#core, options);
  }

  /**
   * Records the token as the highest seen for a resource. Fails with FENCED unless the token
   * belongs to a current holder of the election.
   */
  async fenceAdvance(
    resource: string,
    election: string,
    token: bigint | string,
    options: CallOptions = {},
  ): Promise<{ readonly token: FencingToken }> {
    checkArgumentCount(arguments, 4);
    checkOptions(shapes.CALL, options);
    const asked = controlCommand({
      type: 'fence-advance',
      resource: checkName('resource', resource),
      election: checkName('election', election),
      token: toToken('token', token),
    });
    const advanced = await command(this.#core.requests, 'fence-advance', asked, options);
    return { token: advanced.token };
  }

  /** Creates a lease that is not renewed automatically. Most programs should use `lease()`. */
  async grantLease(options: leases.GrantOptions): Promise<leases.GrantedLease> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.GRANT, options);
    return leases.grant(this.#core, options);
  }

  /**
   * Renews a lease once, even if another client created it. If authentication is on, the user must
   * own the lease and have `campaign` permission for every election that uses it.
   */
  async renewLease(id: string, options: CallOptions = {}): Promise<RenewedLease> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.CALL, options);
    return this.#core.renewalsById.renew(id, options);
  }

  /**
   * Ends a lease, even if another client created it. Its keys and grants end with it. If the lease
   * holds a lock or leadership, the lease id stays in use for up to its TTL.
   */
  async revokeLease(id: string, options: CallOptions = {}): Promise<RevokedLease> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.CALL, options);
    const lease = checkLeaseId('id', id);
    this.#core.keepAlive.loseBefore(lease);
    // Revoke the lease as another client would, not as its holder. The cluster then delays the next
    // holder, because work under this lease may still be running.
    return revokeLease(this.#core, { id: lease }, options, 'anybody');
  }

  /** Reads a lease. Resolves with undefined if it does not exist. */
  async showLease(id: string, options: kv.ReadOptions = {}): Promise<LeaseRecord | undefined> {
    checkArgumentCount(arguments, 2);
    checkOptions(shapes.READ, options);
    const asked = { type: 'lease-show', lease: checkLeaseId('id', id) } as const;
    return serializable((await query(this.#core.requests, 'lease-show', asked, options)).lease);
  }

  /** Lists the leases of all clients. */
  async listLeases(
    options: ListOptions = {},
  ): Promise<{ readonly leases: readonly LeaseRecord[]; readonly more: boolean }> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.LIST, options);
    const asked = { type: 'lease-list', limit: toLimit(options.limit) } as const;
    const answer = await query(this.#core.requests, 'lease-list', asked, options);
    return { leases: serializable(answer.leases), more: answer.more };
  }

  /**
   * Returns metrics on this client's leaderships, locks, campaigns and leases. Queue positions are
   * cached; calling this method refreshes them in the background, at most every 5 s.
   */
  metrics(): ClientMetrics {
    const error = errorOfOptions('metrics', arguments[0]);
    if (error !== undefined) throw error;
    this.#queuePositions.renew();
    return serializable(this.#core.metrics.snapshot(this.#core.loop.lagMaxMs));
  }

  /** Yields the connection state and each change, for monitoring. Reconnecting is automatic. */
  states(options: StatesOptions = {}): Subscription<ConnectionState> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.SIGNAL, options);
    return connectionStates(this.#core, options);
  }

  /** Asks each node for its status. Unreachable nodes are listed too. */
  async status(options: CallOptions = {}): Promise<ClusterStatus> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    return clusterStatus(this.#core, options);
  }

  /** Transfers Raft leadership, and resolves once the new leader is elected. */
  async transferLeadership(options: TransferOptions = {}): Promise<{ readonly leader: NodeId }> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.TRANSFER, options);
    return transferLeadership(this.#core, options);
  }

  /**
   * Streams a backup that includes every write acknowledged before this call, unless `consistency`
   * is `stale`.
   */
  snapshot(options: SnapshotOptions = {}): AsyncIterable<SnapshotPart> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.READ, options);
    return snapshot(this.#core, options);
  }

  /** Compares the checksums of all nodes' states at the same log entry. */
  async checkState(options: CallOptions = {}): Promise<ClusterCheck> {
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.CALL, options);
    return checkState(this.#core, options);
  }

  /**
   * Lets the process exit while the client is idle or only watching. Pending calls and held leases,
   * leaderships and locks still keep it alive.
   */
  unref(): void {
    this.#core.unref();
  }

  /**
   * Stops a service's work in order: aborts the signals of all `run()`, `schedule()` and `shards()`
   * callbacks, waits for them while leases are still renewed, releases what they held, and closes
   * the client. Those calls resolve, except `run()` of a lock or semaphore, which rejects with
   * CLIENT_CLOSED; its `details.body` tells how far the callback got. If a callback does not stop
   * in time, closes the client and rejects with TIMEOUT.
   */
  async shutdown(options: ShutdownOptions = {}): Promise<void> {
    // As the listener of a process signal, this method receives the signal's name.
    if (typeof options === 'string' && /^SIG/.test(options)) return this.shutdown();
    checkArgumentCount(arguments, 1);
    checkOptions(shapes.TIMEOUT, options);
    checkWait('timeoutMs', options.timeoutMs);
    this.#shuttingDown ??= this.#shutDown(options.timeoutMs ?? SHUTDOWN_TIMEOUT_MS);
    await this.#shuttingDown;
  }

  async #shutDown(timeoutMs: number): Promise<void> {
    const { shutdown, holdings, ports, closing } = this.#core;
    holdings.noteShutdown();
    await shutdown.stopWork(ports.timers, timeoutMs, closing);
    await this.close();
    if (shutdown.isIdle) return;
    const names = [...new Set(shutdown.names)].slice(0, 10).join(', ');
    const message = `the client is closed, but the callback of ${names} ignores its aborted signal`;
    throw new RaftdError('TIMEOUT', message, { details: { timeoutMs } });
  }

  /**
   * Withdraws campaigns, waits up to `releaseTimeoutMs` for `run()` callbacks, and disconnects.
   * Pending calls reject with CLIENT_CLOSED. Leaderships and locks acquired without `run()` are
   * left to expire, so release them first.
   */
  close(): Promise<void> {
    const error = errorOfOptions('close', arguments[0]);
    if (error !== undefined) return Promise.reject(error);
    this.#core.shutdown.isRequested = true;
    return this.#close();
  }

  #close(): Promise<void> {
    this.#closing ??= weakly(() => this.#core.close().then(this.#onClosed, this.#onClosed));
    return this.#closing;
  }

  /** Closes the client at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

const cores = new WeakMap<Client, ClientCore>();

/**
 * Returns the client's internals, so that other raftd packages can send commands that have no
 * public method.
 */
export function coreOf(client: Client): ClientCore {
  return cores.get(client) as ClientCore;
}
