// A job can block the event loop beyond its lease if there is no keep-alive thread, or the block
// outlasts that thread's limit. It runs to its end, but cannot store its success. Such attempts get
// a note, so that the tick fails after three of them instead of ten.
//
// The worker writes its note when the function ends. With many replicas, further attempts have
// started by then. So a repeated attempt also holds a key that ends with its connection, from which
// the next leader can tell a blocked worker from a dead one.
//
// All keys have the requests' prefix, which needs no token and which the leader watches. They end
// with their leases.

import {
  BLOCKED_WAIT_MS as WAIT_MS,
  requestPrefix,
  type RunStart,
  type Unfinished,
} from '@raftd/jobs';
import type { LeaseId } from '@raftd/protocol';
import { someCause } from '../../base/errors.js';
import { dataCommand } from '../../calls/typed-calls.js';
import { type RecipeHost, retryTransient } from '../../calls/recipe-host.js';
import type { AttemptEnd } from './run-attempt.js';
import type { Plan } from './options.js';

/** Takes the place of `maxCrashes` for a tick that has notes. */
const BLOCKED_ATTEMPTS_MAX = 3;
/** One note can come from a block that had another cause. */
const NOTES_NEEDED = 2;
/** It is short enough for the job's status. */
export const BLOCKED_TEXT: string =
  'the event loop was blocked until the lease ended; avoid blocking this process, or connect ' +
  "with keepAlive: 'worker' and a blockedMaxMs above the block time";

/**
 * How long each note lasts. `blocked`: the worker was still connected when its lease ended.
 * `returned`: the function then returned. `other`: it stopped, or the worker was only cut off.
 */
const NOTE_TTL_MS = { blocked: 2 * WAIT_MS, returned: 86_400_000, other: 2 * WAIT_MS };
const CONNECTION_LEASE = { type: 'lease-grant', ttlMs: 3_600_000, graceMs: 200 } as const;

type Note = 'blocked' | 'returned' | 'other';
interface Leader {
  readonly host: RecipeHost;
  readonly plan: Plan;
}

const keyOf = ({ name }: Plan, tickMs: number, suffix: string): string =>
  `${requestPrefix(name)}attempt-${tickMs}-${suffix}`;

/** An SQL guard puts this on the error of a write whose transaction was idle for too long. */
const WAS_IDLE = Symbol.for('raftd.was-idle');

/**
 * A block can cost a job its transaction, although the lease is kept. Other code may have blocked,
 * so such an attempt counts as interrupted, as often as one that loses its lease.
 */
export function afterBlock(end: AttemptEnd, { crashes }: Unfinished): AttemptEnd {
  const wasIdle = end.type === 'failed' && someCause(end.error, (it) => WAS_IDLE in it);
  return wasIdle && crashes + 1 < BLOCKED_ATTEMPTS_MAX ? { ...end, type: 'busy' } : end;
}

/** Holds a key until the result is disposed or the connection closes. Failures are ignored. */
export async function showConnection({ host, plan }: Leader, run: RunStart): Promise<Disposable> {
  const lease = host.ports.randomId() as LeaseId;
  const key = keyOf(plan, run.scheduledAtMs, `${run.attempt}-connected`);
  const granting = host.requests.submit(dataCommand({ ...CONNECTION_LEASE, lease }), {});
  await Promise.allSettled([granting, host.client.put(key, '', { lease })]);
  const revoke = dataCommand({ type: 'lease-revoke', lease });
  return { [Symbol.dispose]: () => void host.requests.submit(revoke, {}).catch(() => undefined) };
}

/** Writes the note of an attempt. That of its own worker has priority. Failures are ignored. */
export async function writeNote({ host, plan }: Leader, run: RunStart, note: Note): Promise<void> {
  const key = keyOf(plan, run.scheduledAtMs, String(run.attempt));
  const ttlMs = NOTE_TTL_MS[note];
  try {
    // A worker that is cut off writes its note when it is back.
    if (note !== 'blocked') await host.client.put(key, note, { ttlMs, timeoutMs: WAIT_MS });
    else if (await host.client.get(`${key}-connected`, {}))
      await host.client.put(key, note, { ttlMs, ifAbsent: true });
  } catch {
    // Without notes, `maxCrashes` applies.
  }
}

/** Notes how an attempt ends after its leadership, and warns if a block has cost its success. */
export async function noteLateEnd(
  leader: Leader,
  run: RunStart,
  end: AttemptEnd,
  wasBlocked: boolean,
): Promise<void> {
  const late = await (end.abandoned ?? end);
  const hasReturned = wasBlocked && late.hasReturned === true;
  const { idempotencyKey } = late.tick;
  const text = `${idempotencyKey} returned too late to count as a success: ${BLOCKED_TEXT}`;
  if (hasReturned) leader.plan.notify('warn', 'job_blocked', text);
  await writeNote(leader, run, hasReturned ? 'returned' : 'other');
}

/** Returns the notes `blocked` and `returned` of the tick's interrupted attempts. */
export async function readNotes(
  { host, plan }: Leader,
  { scheduledAtMs, attempt, crashes, interruptions = crashes }: Unfinished,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (!plan.limitsBlocking || crashes < 2) return [];
  const prefix = keyOf(plan, scheduledAtMs, '');
  const read = await retryTransient(host, () => host.client.rangeAll({ prefix }, { signal }));
  // The attempts before an operator's retry do not count.
  return read.records
    .filter(({ keyText }) => Number(keyText.slice(prefix.length)) > attempt - interruptions)
    .flatMap(({ valueText }) => (valueText === 'other' ? [] : valueText));
}

interface Interruptions {
  /** The result of `readNotes`. */
  readonly notes: readonly string[];
  readonly crashes: number;
  readonly lastEndedAtMs: number;
  readonly nowMs: number;
}

type NextStep =
  | { readonly type: 'start'; readonly maxCrashes: number }
  | { readonly type: 'wait'; readonly untilMs: number }
  | { readonly type: 'fail' };

/** Decides whether a tick gets another attempt, waits for its blocked ones to end, or fails. */
export function afterInterruptions(
  { notes, crashes, lastEndedAtMs, nowMs }: Interruptions,
  plan: Pick<Plan, 'maxCrashes'>,
): NextStep {
  const maxCrashes = notes.length > 0 ? BLOCKED_ATTEMPTS_MAX : plan.maxCrashes;
  const keepsBlocking = crashes >= maxCrashes && notes.length >= NOTES_NEEDED;
  if (!keepsBlocking) return { type: 'start', maxCrashes };
  // An attempt that is still blocked may yet throw, which withdraws its note.
  const isCertain = notes.filter((note) => note === 'returned').length >= NOTES_NEEDED;
  const untilMs = lastEndedAtMs + WAIT_MS;
  return isCertain || nowMs >= untilMs ? { type: 'fail' } : { type: 'wait', untilMs };
}
