import {
  type CampaignOptions,
  type HeldLock,
  type HeldLocks,
  type Leadership,
  type Progress,
  RaftdError,
  type SuspectPolicy,
} from '@raftd/client';
import type { CheckpointSeen } from '../../storm/events.js';
import type { ClientOperation } from '../../storm/plan.js';
import { electionName, keyName } from '../names.js';
import { callOptions, type Holding, EMPTY_ANSWER, Stopped, type Worker } from '../worker.js';
import { recordPut } from './keys.js';

type Lead = Extract<ClientOperation, { readonly type: 'lead' }>;

/**
 * The values of the `onSuspect` option (what to do while renewals are not acknowledged). Each is
 * repeated according to how often it should be chosen.
 */
const POLICIES: readonly SuspectPolicy[] = [
  ...Array<SuspectPolicy>(6).fill('pause'),
  ...Array<SuspectPolicy>(3).fill('continue-fenced'),
  'abort',
];

/** Campaigns, works while leading, then resigns or abandons the leadership. */
export async function lead(worker: Worker, operation: Lead): Promise<void> {
  const { ttlMs, graceMs } = operation;
  if (operation.onLease !== true) return leadWith(worker, operation, { ttlMs, graceMs });
  const granted = await worker.callLog.other('lease', () =>
    worker.client.lease({ ttlMs, graceMs }),
  );
  if (!granted.ok) return;
  await leadWith(worker, operation, { onLease: granted.value });
  await worker.callLog.other('lease-revoke', () => granted.value.revoke());
}

async function leadWith(worker: Worker, operation: Lead, lease: CampaignOptions): Promise<void> {
  const election = worker.client.election(electionName(operation.election));
  const stop = new AbortController();
  const { signal } = stop;
  const won = await worker.callLog.other('campaign', () =>
    election.campaign({
      candidate: worker.name,
      ...lease,
      onSuspect: operation.careless ? 'continue-fenced' : drawPolicy(worker),
      metadata: { worker: worker.name },
      timeoutMs: operation.waitMs,
      signal,
    }),
  );
  if (!won.ok) return;
  await work(worker, worker.hold(won.value), operation);
  if (operation.end === 'abandon' || !(await resign(worker, won.value))) {
    // Stop renewing without resigning, so that the lease expires.
    stop.abort(new Stopped('the worker abandoned the leadership'));
  }
}

function drawPolicy(worker: Worker): SuspectPolicy {
  return worker.rng.pick(POLICIES);
}

async function resign(worker: Worker, leadership: Leadership): Promise<boolean> {
  const resigned = await worker.callLog.other('resign', () => leadership.resign());
  return resigned.ok;
}

type Run = Extract<ClientOperation, { readonly type: 'run' }>;

/** How long `election.run` may take beyond the planned `holdMs` before it is aborted. */
const PATIENCE_MS = 15_000;

/** Values for `stuckAfterMs`. With the short one, a slow callback's grant is left to expire. */
const STUCK_AFTER_MS: readonly number[] = [100, 30_000, 30_000, 30_000];

/** The percentage of workers that use `reclaim`. */
const RECLAIM_PERCENT = 50;

/** Calls `election.run` until the body finishes or the wait deadline passes. */
export async function runElection(worker: Worker, operation: Run): Promise<void> {
  const election = worker.client.election(electionName(operation.election));
  const stop = new AbortController();
  const cancel = worker.afterSleep(operation.holdMs + PATIENCE_MS, () => {
    stop.abort(new Stopped('the operation timed out'));
  });
  const stuckAfterMs = worker.rng.pick(STUCK_AFTER_MS);
  const { ttlMs, graceMs } = operation;
  const onSuspect = drawPolicy(worker);
  const { signal } = stop;
  const candidate = worker.name;
  const reclaim = worker.rng.percent(RECLAIM_PERCENT);
  const options = { candidate, ttlMs, graceMs, onSuspect, stuckAfterMs, reclaim, signal };
  await worker.callLog.other('run', () =>
    election.run(options, (leadership) => work(worker, worker.hold(leadership), operation)),
  );
  cancel();
}

type Acquire = Extract<ClientOperation, { readonly type: 'acquire' }>;

/** Acquires a lock or permit, works while holding it, and releases it. */
export async function acquire(worker: Worker, operation: Acquire): Promise<void> {
  const stop = new AbortController();
  const acquired = await worker.callLog.other('acquire', () =>
    askFor(worker, operation, stop.signal),
  );
  if (!acquired.ok) return;
  const held = acquired.value;
  // Shared holders must not write to the resource, which accepts only the highest token.
  const isAlone = operation.permits === undefined;
  const permits = operation.permits === 0 ? undefined : (operation.permits ?? 1);
  await work(worker, worker.hold(held, permits), { ...operation, resource: isAlone });
  const released = operation.end === 'release' && (await release(worker, held));
  if (!released) stop.abort(new Stopped('the worker abandoned the lock'));
}

function askFor(worker: Worker, operation: Acquire, signal: AbortSignal): Promise<HeldLock> {
  const { ttlMs, graceMs, waitMs, permits } = operation;
  const name = electionName(operation.election);
  const onSuspect = drawPolicy(worker);
  const options = { candidate: worker.name, ttlMs, graceMs, waitMs, onSuspect, signal };
  if (permits === undefined) return worker.client.lock(name).acquire(options);
  if (permits === 0) return worker.client.lock(name).acquire({ ...options, shared: true });
  return worker.client.semaphore(name, { permits }).acquire(options);
}

async function release(worker: Worker, held: HeldLock): Promise<boolean> {
  return (await worker.callLog.other('release', () => held.release())).ok;
}

type AcquireAll = Extract<ClientOperation, { readonly type: 'acquire-all' }>;

/** Works while holding several locks. A deadlock fails the liveness phase. */
export async function acquireAll(worker: Worker, operation: AcquireAll): Promise<void> {
  const { elections, ttlMs, holdMs, waitMs } = operation;
  const locks = worker.client.locks(elections.map(electionName));
  const options = { candidate: worker.name, ttlMs, waitMs, onSuspect: drawPolicy(worker) };
  const body = (held: HeldLocks): Promise<unknown> =>
    Promise.all(
      elections.map((election) => {
        const holding = worker.hold(held.get(electionName(election)), 1);
        holding.set = [...held].map((lock) => ({ election: lock.election, token: lock.token }));
        return work(worker, holding, { election, holdMs, workEveryMs: 1_000 });
      }),
    );
  if (worker.rng.percent(50))
    return void (await worker.callLog.other('run', () => locks.run(options, body)));
  const acquired = await worker.callLog.other('acquire', () => locks.acquire(options));
  if (!acquired.ok) return;
  await body(acquired.value);
  await worker.callLog.other('release', () => acquired.value.release());
}

interface Work {
  readonly election: number;
  readonly holdMs: number;
  readonly workEveryMs: number;
  /** Whether to write to the cluster and the external resource without checking the leadership. */
  readonly careless?: boolean;
  /** Whether to also write to the external resource. Default: true. */
  readonly resource?: boolean;
}

/** The delay between check and write, during which the worker may be frozen. */
const COMPUTING_MS: readonly [low: number, high: number] = [0, 20];

/** The percentage of exclusive holders that write checkpoints. */
const CHECKPOINTS_PERCENT = 25;

/** How long a worker waits before it rechecks a suspect leadership. */
const ASK_AGAIN_MS = 20;

/**
 * A leader's work loop: check the leadership, then write to the cluster and to the external
 * resource. Careless workers ignore the check, so only fencing stops them.
 */
async function work(worker: Worker, holding: Holding, task: Work): Promise<void> {
  const { careless = false, resource = true } = task;
  const endsMs = worker.nowMs() + task.holdMs;
  const guarded = new GuardedWrites(worker, holding, keyName(task.election), careless);
  // Shared holders write no checkpoints.
  const isKept = resource && worker.rng.percent(CHECKPOINTS_PERCENT);
  const checkpoints = isKept ? new Checkpoints(worker, holding) : undefined;
  while (worker.nowMs() < endsMs && !worker.isWindingDown && !holding.isFenced) {
    const answer = careless ? 'not asked' : ask(holding);
    if (answer === 'lost') break;
    if (answer !== 'in doubt') {
      guarded.write();
      checkpoints?.write();
      await worker.sleep(worker.rng.between(...COMPUTING_MS));
      if (resource) holding.write(answer === 'held');
    }
    await worker.sleep(Math.max(task.workEveryMs, ASK_AGAIN_MS));
  }
  await guarded.settled;
  await checkpoints?.settled;
}

function ask({ leadership }: Holding): 'held' | 'in doubt' | 'lost' {
  try {
    leadership.assertHeld();
    return 'held';
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    return error.code === 'LEADERSHIP_SUSPECT' ? 'in doubt' : 'lost';
  }
}

/** Allows one guarded write at a time, so that writes do not pile up during an outage. */
class GuardedWrites {
  /** Resolves when the latest write has finished. */
  settled: Promise<void> = Promise.resolve();
  readonly #worker: Worker;
  readonly #holding: Holding;
  readonly #key: string;
  readonly #careless: boolean;
  #isBusy = false;

  constructor(worker: Worker, holding: Holding, key: string, careless: boolean) {
    this.#worker = worker;
    this.#holding = holding;
    this.#key = key;
    this.#careless = careless;
  }

  /** Starts a guarded put, unless one is already in progress. */
  write(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.settled = this.#write();
  }

  async #write(): Promise<void> {
    const { leadership } = this.#holding;
    const { election, token } = leadership;
    const set = this.#careless ? undefined : this.#holding.set;
    const terms = { key: this.#key, guarded: { election, token, set } };
    await recordPut(this.#worker, terms, (value) => {
      if (!this.#careless) return leadership.guard.put(this.#key, value);
      // Bypass the handle's local check, so that the cluster must reject the write.
      return this.#worker.client.put(this.#key, value, { guard: { election, token } });
    });
    this.#isBusy = false;
  }
}

type Step = Progress<CheckpointSeen>;

/**
 * Writes checkpoints, which are records of a job's progress, for a client that leads an election.
 * The client continues from the previous leader's last checkpoint.
 */
class Checkpoints {
  /** Resolves when the latest checkpoint write has finished. */
  settled: Promise<void> = Promise.resolve();
  readonly #worker: Worker;
  readonly #holding: Holding;
  #progress: Step | undefined;
  #isBusy = false;

  constructor(worker: Worker, holding: Holding) {
    this.#worker = worker;
    this.#holding = holding;
  }

  /** Starts writing a checkpoint, unless one is already in progress. */
  write(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.settled = this.#write();
  }

  async #write(): Promise<void> {
    this.#progress ??= await this.#resume();
    // Continue after an unknown outcome. Read again only after CHECKPOINT_MOVED.
    const code = this.#progress && (await this.#checkpoint(this.#progress));
    if (code === 'CHECKPOINT_MOVED') this.#progress = undefined;
    this.#isBusy = false;
  }

  async #resume(): Promise<Step | undefined> {
    const { leadership } = this.#holding;
    const { election, token } = leadership;
    const resumed = await this.#worker.callLog.record(
      () => ({ type: 'resume', by: { election, token } }),
      () => leadership.resume<CheckpointSeen>(callOptions(this.#worker)),
      ({ last }) => ({ type: 'progress', last }),
    );
    return resumed.ok ? resumed.value : undefined;
  }

  async #checkpoint(progress: Step): Promise<string | undefined> {
    const { election, token } = this.#holding.leadership;
    const guarded = { election, token, set: this.#holding.set };
    const after = progress.last?.step ?? 0;
    const written = await this.#worker.callLog.record(
      (step) => ({ type: 'checkpoint', value: { step, after }, guarded }),
      (step) => progress.checkpoint({ step, after }, callOptions(this.#worker)),
      () => EMPTY_ANSWER,
    );
    return written.ok ? undefined : written.code;
  }
}
