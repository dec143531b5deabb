// Moves a job forward to a time without a worker, so that it does not repeat the ticks that a
// recovery has forgotten. Only the record and the requests change. The outcomes get no range for
// the ticks in between, which makes them `unknown`.

import {
  coveredStateOf,
  firstMsOf,
  iso,
  type JobRecord,
  lastMsOf,
  unfinishedTicks,
  readableTimeline,
  recordKey,
  type StoredRequest,
  ticksLeft,
  type When,
  withAllSchedules,
  withUnfinished,
  type Zones,
} from '@raftd/jobs';
import { invalidArgument } from '../../base/errors.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import type { TxnOperation } from '../../keys/txn.js';
import { readHistory, readRequests, recordOf } from './read.js';

export interface AdvanceOptions {
  /** The time, or the last date, up to which no tick is to run. */
  readonly to: When;
  /** The nodes' time. */
  readonly nowMs: number;
  readonly dryRun: boolean;
}

/** What `advanceJob` has done, or would do in a dry run. */
export interface Advance {
  /** `unchanged` if the job had already reached the time, and `refused` if a worker leads it. */
  readonly result: 'advanced' | 'unchanged' | 'refused';
  /** The first and the last scheduled tick that the job has moved past. */
  readonly firstAtMs: number | undefined;
  readonly lastAtMs: number | undefined;
  readonly nextRunAtMs: number | undefined;
  /** The ids of the withdrawn requests. */
  readonly canceled: readonly number[];
  readonly zones: Zones;
}

/** Moves one job forward. Returns undefined if the job does not exist. */
export async function advanceJob(
  host: Pick<RecipeHost, 'client'>,
  name: string,
  options: AdvanceOptions,
): Promise<Advance | undefined> {
  const { client } = host;
  const key = recordKey(name);
  for (;;) {
    const stored = await client.get(key, {});
    if (stored === undefined) return undefined;
    const record = recordOf(stored);
    const [{ schedules }, requests, election] = await Promise.all([
      readHistory(host, name, {}),
      readRequests(host, name, {}),
      client.election(name).show(),
    ]);
    const timeline = readableTimeline(withAllSchedules(record, schedules));
    const zones = timeline.schedules;
    const toMs = targetMs(zones, options);
    const { doneMs } = coveredStateOf(record);
    const [firstAtMs, nextRunAtMs] = [timeline.after(doneMs), timeline.after(toMs)];
    const noTicks = { firstAtMs: undefined, lastAtMs: undefined };
    const asBefore = { ...noTicks, nextRunAtMs: firstAtMs, canceled: [], zones };
    if (toMs <= doneMs) return { result: 'unchanged', ...asBefore };
    if (election?.holders.length) return { result: 'refused', ...asBefore };

    const canceled = requests.filter((request) => mayHaveRun(request, record, toMs));
    // Without a readable schedule, only a worker can tell the next tick.
    const nextMs = zones.length === 0 ? undefined : (nextRunAtMs ?? null);
    const json = JSON.stringify({ ...movedTo(toMs, record, canceled), nextMs });
    // The worker pads the record, so that its updates fit when the quota is used up.
    const value = json + ' '.repeat(Math.max(0, stored.value.length - Buffer.byteLength(json)));
    const then: TxnOperation[] = [
      { type: 'put', key, value },
      ...canceled.map((request) => ({ type: 'delete', key: request.key }) as const),
    ];
    // A worker that is elected meanwhile writes the record before it starts a tick.
    const compare = [
      { key, target: 'mod-revision', operator: '=', operand: stored.modRevision } as const,
    ];
    if (!options.dryRun && !(await client.txn({ compare, then })).succeeded) continue;
    const hasTicks = firstAtMs !== undefined && firstAtMs <= toMs;
    return {
      result: 'advanced',
      ...(hasTicks ? { firstAtMs, lastAtMs: timeline.latest(toMs) } : noTicks),
      nextRunAtMs,
      canceled: canceled.map(({ id }) => id),
      zones,
    };
  }
}

/** Refuses the future, because a mistyped year would stop the job and could not be taken back. */
function targetMs(zones: Zones, { to, nowMs }: AdvanceOptions): number {
  const [startMs, endMs] =
    typeof to === 'number' ? [to, to] : [firstMsOf(zones, to.day), lastMsOf(zones, to.day)];
  if (startMs > nowMs)
    throw invalidArgument('time', `must not be after the nodes' present time, ${iso(nowMs)}`);
  return Math.min(endMs, nowMs);
}

/** Whether a worker may have carried out the request by this time. */
function mayHaveRun(request: StoredRequest, record: JobRecord, toMs: number): boolean {
  return request.action !== 'skip' && ticksLeft(record, request).some((ms) => ms <= toMs);
}

/** Keeps `running`, from which the next leader adds the interrupted attempt to the history. */
function movedTo(toMs: number, record: JobRecord, canceled: readonly StoredRequest[]): JobRecord {
  const open = unfinishedTicks(record).filter(
    ({ request }) => request !== undefined && !canceled.some(({ id }) => id === request),
  );
  return { ...record, tick: iso(toMs), attempt: 0, ...withUnfinished(open), waitsAfter: undefined };
}
