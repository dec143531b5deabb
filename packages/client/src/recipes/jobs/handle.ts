import { checkOptions, type Shape } from '../../arguments/options.js';
import * as shapes from '../../arguments/shapes.js';
import { checkName, checkText, toLimit } from '../../arguments/values.js';
import type { CallOptions } from '../../calls/call.js';
import type { Intervened, InterventionOptions } from '../../elections/election.js';
import { invalidArgument, limitExceeded, RaftdError } from '../../errors.js';
import { readClusterTime } from '../cluster-clock.js';
import type { RecipeHost } from '../host.js';
import { readElection, readHistory, readRecord, readRequests } from './read.js';
import {
  HISTORY_SIZE,
  historyPrefix,
  type JobHistoryEntry,
  type JobRecord,
  type JobRequest,
  recordKey,
  requestPrefix,
  ticksLeft,
} from './records.js';
import {
  backfillTicks,
  type JobView,
  repeatWarning,
  retryTick,
  skipTick,
  type TimeInput,
  toTimeMs,
  triggerTick,
} from './requests.js';
import { fullHistory, isLedByOlder, jobStatus, type JobStatus } from './status.js';

export interface JobDetail extends JobStatus {
  /** The requests that are waiting or in progress, oldest first, with their remaining ticks. */
  readonly requests: readonly JobRequest[];
}

export interface JobRunsOptions extends CallOptions {
  /** How many of the latest entries to return. Default: all, which is at most 100. */
  readonly limit?: number | undefined;
}

export interface JobRequestOptions extends CallOptions {
  /** A note for the history and the audit log, of at most 200 characters. */
  readonly reason?: string | undefined;
}

export interface JobTickOptions extends JobRequestOptions {
  readonly tick?: TimeInput | undefined;
}

export interface BackfillOptions extends JobRequestOptions {
  /** The start of the period, inclusive. */
  readonly from: TimeInput;
  /** The end of the period, inclusive. Default: now. */
  readonly to?: TimeInput | undefined;
}

/** A stored request. The job's leader carries it out; follow it with `runs()`. */
export interface JobRequested extends JobRequest {
  /** Set if the request has to wait for an operator, or may repeat ticks that succeeded. */
  readonly warning: string | undefined;
}

const REASON_CHARS_MAX = 200;
const REQUESTS_MAX = 100;

/** Inspects and controls a job that workers run with `schedule()`. */
export class JobHandle {
  readonly name: string;
  readonly #host: RecipeHost;

  constructor(host: RecipeHost, name: string) {
    this.#host = host;
    this.name = name;
  }

  /** Returns the job's status, or undefined if no worker has ever led it. */
  async show(options: CallOptions = {}): Promise<JobDetail | undefined> {
    const call = this.#check(shapes.CALL, options);
    const view = await this.#read(call);
    if (view === undefined) return undefined;
    const { record, election, nowMs, requests } = view;
    return { ...jobStatus(this.name, record, election, nowMs), requests };
  }

  /** Returns the history with the run in progress, newest first. Undefined for an unknown job. */
  async runs(options: JobRunsOptions = {}): Promise<readonly JobHistoryEntry[] | undefined> {
    const call = this.#check(shapes.JOB_RUNS, options);
    const limit = options.limit === undefined ? HISTORY_SIZE : toLimit(options.limit);
    const record = await readRecord(this.#host, this.name, call);
    const election = await readElection(this.#host, this.name, call);
    const history = await readHistory(this.#host, this.name, call);
    return record && fullHistory(history, record, election).slice(0, limit);
  }

  /** Requests an extra run. Its tick is the current time, so it has a new idempotency key. */
  async trigger(options: JobRequestOptions = {}): Promise<JobRequested> {
    this.#check(shapes.PAUSE, options);
    return this.#request('trigger', options, (view) => [triggerTick(view)]);
  }

  /**
   * Requests another attempt at a tick that failed or was skipped, with the same idempotency key.
   * Default: the tick that failed last.
   */
  async retry(options: JobTickOptions = {}): Promise<JobRequested> {
    this.#check(shapes.JOB_TICK, options);
    const tickMs = options.tick === undefined ? undefined : toTimeMs('tick', options.tick);
    return this.#request('retry', options, (view) => [retryTick(view, tickMs)]);
  }

  /**
   * Skips a tick, and aborts its signal if it is running. Default: the tick that is running or
   * being retried, or else the next one.
   */
  async skip(options: JobTickOptions = {}): Promise<JobRequested> {
    this.#check(shapes.JOB_TICK, options);
    const tickMs = options.tick === undefined ? undefined : toTimeMs('tick', options.tick);
    return this.#request('skip', options, (view) => [skipTick(view, tickMs)]);
  }

  /** Requests the ticks of a past period, except those that the history shows as succeeded. */
  async backfill(options: BackfillOptions): Promise<JobRequested> {
    this.#check(shapes.JOB_BACKFILL, options);
    const fromMs = toTimeMs('from', options.from);
    const toMs = options.to === undefined ? undefined : toTimeMs('to', options.to);
    return this.#request('backfill', options, (view) => backfillTicks(view, fromMs, toMs));
  }

  /** Withdraws a request. An attempt in progress continues. Returns false if there is none. */
  async cancel(id: number, options: CallOptions = {}): Promise<boolean> {
    const call = this.#check(shapes.CALL, options);
    if (!Number.isSafeInteger(id)) throw invalidArgument('id', 'must be the id of a request');
    const request = (await readRequests(this.#host, this.name, call)).find((it) => it.id === id);
    if (request === undefined) return false;
    await this.#host.client.txn({ then: [{ type: 'delete', key: request.key }] }, call);
    return true;
  }

  /** Interrupts the run in progress, and starts none until `resume()`. */
  async pause(options: InterventionOptions = {}): Promise<Intervened> {
    await this.#existing(this.#check(shapes.PAUSE, options));
    return this.#host.client.election(this.name).pause(options);
  }

  /** Ends a pause. The workers' `missed` policy decides about the ticks that fell into it. */
  async resume(options: InterventionOptions = {}): Promise<void> {
    await this.#existing(this.#check(shapes.PAUSE, options));
    await this.#host.client.election(this.name).resume(options);
  }

  /** Deletes the record, history and requests of a job that has no workers and is not paused. */
  async remove(options: CallOptions = {}): Promise<void> {
    const call = this.#check(shapes.CALL, options);
    const { name } = this;
    await this.#existing(call);
    const election = await this.#host.client.election(name).show(call);
    const { holders = [], queue = [], paused = false } = election ?? {};
    if (holders.length + queue.length > 0)
      throw invalidArgument('job', `'${name}' still has workers; stop them first`);
    // The pause would outlast the record, and block a new job of this name that no list shows.
    if (paused) throw invalidArgument('job', `'${name}' is paused; resume it first`);
    const ranges = [historyPrefix(name), requestPrefix(name)].map(
      (prefix) => ({ type: 'delete-range', prefix }) as const,
    );
    await this.#host.client.txn(
      { then: [{ type: 'delete', key: recordKey(name) }, ...ranges] },
      call,
    );
  }

  #check<Options extends CallOptions>(
    shape: Shape<keyof NoInfer<Options>>,
    options: Options,
  ): CallOptions {
    checkName('job', this.name);
    checkOptions<Options>(this.#host, shape, options);
    return { signal: options.signal, timeoutMs: options.timeoutMs };
  }

  async #existing(call: CallOptions): Promise<JobRecord> {
    return (await readRecord(this.#host, this.name, call)) ?? this.#notFound();
  }

  #notFound(): never {
    const details = { field: 'job', missing: true };
    throw new RaftdError('INVALID_ARGUMENT', `job '${this.name}' does not exist`, { details });
  }

  async #read(call: CallOptions): Promise<Omit<JobView, 'history'> | undefined> {
    const nowMs = Math.floor(await readClusterTime(this.#host, call));
    const [record, election, stored] = await Promise.all([
      readRecord(this.#host, this.name, call),
      readElection(this.#host, this.name, call),
      readRequests(this.#host, this.name, call),
    ]);
    if (record === undefined) return undefined;
    const requests = stored
      .map(({ key: _, ...request }) => ({ ...request, ticksMs: ticksLeft(record, request) }))
      .filter(({ ticksMs }) => ticksMs.length > 0);
    const started = stored.find(
      (it) => it.id === record.served?.request && ticksLeft(record, it).length > 0,
    );
    return { name: this.name, record, election, requests, started, nowMs };
  }

  async #request(
    action: JobRequest['action'],
    { reason, signal, timeoutMs }: JobRequestOptions,
    choose: (view: JobView) => readonly number[],
  ): Promise<JobRequested> {
    if (reason !== undefined) checkText('reason', reason, REASON_CHARS_MAX);
    const { client, ports } = this.#host;
    const call = { signal, timeoutMs };
    const view = (await this.#read(call)) ?? this.#notFound();
    const history = await readHistory(this.#host, this.name, call);
    if (view.requests.length >= REQUESTS_MAX)
      throw limitExceeded('job', REQUESTS_MAX, 'waiting requests');
    const full = { ...view, history: fullHistory(history, view.record, view.election) };
    const ticksMs = choose(full);
    const { user } = await client.auth.status(call);
    const request = { action, ticksMs, user, reason: reason || undefined };
    const key = `${requestPrefix(this.name)}${ports.randomId()}`;
    const put = { type: 'put', key, value: JSON.stringify(request) } as const;
    const { revision: id } = await client.txn({ then: [put] }, call);
    const warnings = [whyWaiting(view), action === 'backfill' && repeatWarning(full, ticksMs)];
    return { id, ...request, warning: warnings.filter(Boolean).join('; ') || undefined };
  }
}

function whyWaiting({ record, election }: Omit<JobView, 'history'>): string | undefined {
  if (election?.paused === true) return 'the job is paused, so the request waits until it resumes';
  if (election?.workers === 0) return 'the job has no worker, so the request waits for one';
  if (!isLedByOlder(record, election)) return undefined;
  return 'the leader seems to be a worker of an older version, which ignores requests';
}
