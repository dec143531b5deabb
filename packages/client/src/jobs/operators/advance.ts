// Carries out `raftctl job advance` for one job, without a worker.

import {
  type AdvancePlan,
  Advances,
  commandLine,
  coveredStateOf,
  firstMsOf,
  iso,
  lastMsOf,
  outcomesKey,
  readableTimeline,
  recordKey,
  type When,
  withAllSchedules,
  type Zones,
} from '@raftd/jobs';
import type { LeaseId } from '@raftd/protocol';
import { hasCode, invalidArgument, type RaftdError } from '../../base/errors.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import type { KeyValue } from '../../keys/key-value.js';
import type { TxnOperation } from '../../keys/txn.js';
import { readHistory, readRequests, recordOf } from './read.js';

type Host = Pick<RecipeHost, 'client' | 'ports'>;

export interface AdvanceOptions {
  /** The time, or the last date, up to which no tick is to run. */
  readonly to: When;
  /** The nodes' time. */
  readonly nowMs: number;
  readonly dryRun: boolean;
}

/** What `advanceJob` has done, or would do in a dry run. */
export interface Advance extends Pick<AdvancePlan, 'firstAtMs' | 'lastAtMs' | 'opened'> {
  /** `unchanged` if the job had already reached the time. */
  readonly result: 'advanced' | 'unchanged' | 'refused';
  /** Why the job was refused, and the remedy. */
  readonly reason: string | undefined;
  readonly nextRunAtMs: number | undefined;
  /** The ids of the withdrawn requests. */
  readonly canceled: readonly number[];
  readonly zones: Zones;
}

const NO_CHANGE = { firstAtMs: undefined, lastAtMs: undefined, opened: 0, canceled: [] } as const;

/** Moves one job forward. Returns undefined if the job does not exist. */
export async function advanceJob(
  host: Host,
  name: string,
  options: AdvanceOptions,
): Promise<Advance | undefined> {
  for (;;) {
    const stored = await host.client.get(recordKey(name), {});
    if (stored === undefined) return undefined;
    const advance = await tryAdvance(host, name, stored, options);
    if (advance !== undefined) return advance;
  }
}

/** The result for a job that a call has failed for. */
export function refusedAdvance(error: RaftdError, prefix = ''): Advance {
  const { election } = error.details as { election?: string };
  const unbind = `run "${commandLine('election unbind', prefix + election, 'PREFIX')}" first`;
  const reason = hasCode(error, 'GUARD_REQUIRED') ? `${error.message}; ${unbind}` : error.message;
  return { result: 'refused', reason, ...NO_CHANGE, nextRunAtMs: undefined, zones: [] };
}

/** Returns undefined if the record has changed meanwhile. */
async function tryAdvance(
  host: Host,
  name: string,
  stored: KeyValue,
  options: AdvanceOptions,
): Promise<Advance | undefined> {
  const record = recordOf(stored);
  const [history, requests, election] = await Promise.all([
    readHistory(host, name, {}),
    readRequests(host, name, {}),
    host.client.election(name).show(),
  ]);
  const timeline = readableTimeline(withAllSchedules(record, history.schedules));
  const zones = timeline.schedules;
  const toMs = targetMs(zones, options);
  const nextRunAtMs = timeline.after(coveredStateOf(record).doneMs);
  const asBefore = { reason: undefined, ...NO_CHANGE, nextRunAtMs, zones };
  const plan = new Advances().plan({ record, requests, ...history }, toMs);
  if (plan === undefined) return { ...asBefore, result: 'unchanged' };
  const reason = 'a worker is running it; stop the workers or pause the job';
  if (election?.holders.length) return { ...asBefore, result: 'refused', reason };
  if (!(await write(host, name, stored, plan, options))) return undefined;
  const { firstAtMs, lastAtMs, opened } = plan;
  const canceled = plan.canceled.map(({ id }) => id);
  const changes = { firstAtMs, lastAtMs, opened, canceled, nextRunAtMs: timeline.after(toMs) };
  return { ...asBefore, result: 'advanced', ...changes };
}

async function write(
  { client, ports }: Host,
  name: string,
  stored: KeyValue,
  { record, outcomes, canceled }: AdvancePlan,
  { dryRun }: AdvanceOptions,
): Promise<boolean> {
  const key = recordKey(name);
  // The worker pads the record, so that its updates fit when the quota is used up.
  const value = record + ' '.repeat(Math.max(0, stored.value.length - Buffer.byteLength(record)));
  // A dry run meets the same checks of permissions and bound keys, and then fails as a whole,
  // because this lease does not exist.
  const failing = dryRun && { lease: ports.randomId() as LeaseId };
  const then: TxnOperation[] = [
    { type: 'put', key, value, ...failing },
    ...(outcomes ? [{ type: 'put', key: outcomesKey(name), value: outcomes } as const] : []),
    ...canceled.map((request) => ({ type: 'delete', key: request.key }) as const),
  ];
  // A worker that is elected meanwhile writes the record before it starts a tick.
  const compare = [
    { key, target: 'mod-revision', operator: '=', operand: stored.modRevision } as const,
  ];
  return await client.txn({ compare, then }).then(
    ({ succeeded }) => succeeded,
    (error: unknown) => hasCode(error, 'LEASE_NOT_FOUND') || Promise.reject(error),
  );
}

/** Refuses the future, because a mistyped year would stop the job and could not be taken back. */
function targetMs(zones: Zones, { to, nowMs }: AdvanceOptions): number {
  const [startMs, endMs] =
    typeof to === 'number' ? [to, to] : [firstMsOf(zones, to.day), lastMsOf(zones, to.day)];
  if (startMs > nowMs)
    throw invalidArgument('time', `must not be after the nodes' present time, ${iso(nowMs)}`);
  return Math.min(endMs, nowMs);
}
