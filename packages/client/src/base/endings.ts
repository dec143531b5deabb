// Decides what follows the end of a body that runs in a loop. A *body* is the user's callback that
// runs under a leadership or group membership. A lock is always released. No IO.

import { isCausedByAbort } from './abort-errors.js';
import { isTransient } from './error-classes.js';
import { hasCode, type LossReason, RaftdError, someCause } from './errors.js';

/** An abort error, LEADERSHIP_SUSPECT, a guard's refusal, a temporary failure, or another error. */
type Thrown = 'aborted' | 'in-doubt' | 'blocked' | 'unavailable' | 'threw';

/** What is known when a body ends. `howWorkEnds` decides from it what happens next. */
export interface EndingFacts {
  readonly kind: 'election' | 'group' | 'shard' | 'job';
  /**
   * How the body ended. `unfinished` means that the process exits while the body runs, or that a
   * job's attempt was interrupted.
   */
  readonly body: 'returned' | Thrown | 'stuck' | 'unfinished';
  /** Why the body was told to stop, if it was. Only jobs use `outage` and `operator`. */
  readonly stop?: LossReason | 'outage' | 'operator' | undefined;
  /** How the process ends, if it does. That may start with `shutdown()` or `close()`. */
  readonly exit?: 'orderly' | 'crash' | undefined;
  /**
   * Whether the previous holder crashed, and this one took over less than a TTL ago. For a group
   * member, which has no previous holder, this refers to the previous holders of its shards.
   */
  readonly followsCrash?: boolean | undefined;
  readonly hasOnError?: boolean;
  /** Whether the grant's lease serves other work that goes on, and so must not end. */
  readonly sharesLease?: boolean;
}

export interface Ending {
  /** What happens to the grant. `revoke` is like `release`, but tells the successor of a crash. */
  readonly grant: 'keep' | 'release' | 'revoke' | 'expire';
  /**
   * What the call does next. With `run-again`, a call that was told to stop ends instead. `warn`
   * and `report` also run again, after passing the error to a warning or to `onError`. A job runs
   * its next tick after `go-on`, and uses up a retry after `fail`.
   */
  readonly next: 'resolve' | 'reject' | 'run-again' | 'warn' | 'report' | 'go-on' | 'fail';
  /** Whether this counts as a crash, and so for a job's attempt toward `maxCrashes`. */
  readonly isCrash: boolean;
}

export function howWorkEnds(facts: EndingFacts): Ending {
  const { kind, body, stop, exit } = facts;
  const next = body === 'stuck' ? 'reject' : COLUMNS[kind](facts);
  if (body === 'stuck' || (kind === 'group' && stop === 'stuck'))
    return { grant: 'expire', next, isCrash: false };
  const isUnfinished = body === 'unfinished';
  // The process usually ends with this error, and the same bug would then end each successor.
  const isFatal = kind === 'election' && next === 'reject' && !stop;
  const endsWithProcess = isRequested(stop) || (isUnfinished && !stop);
  const isExcused = isRequested(stop) || stop === 'outage' || stop === 'operator';
  const isInterrupted = kind === 'job' && isUnfinished && !isExcused;
  const isCrash =
    isFatal || (exit === 'crash' && endsWithProcess) || (isInterrupted && exit !== 'orderly');
  // After a second crash in a row, let the lease expire. If the work causes the crashes, handing
  // over at once would quickly crash one replica after another.
  if (isCrash && (isUnfinished || !facts.sharesLease))
    return { grant: facts.followsCrash ? 'expire' : 'revoke', next, isCrash };
  const isKept = kind !== 'election' && !stop && ['go-on', 'fail', 'report'].includes(next);
  return { grant: isKept ? 'keep' : 'release', next, isCrash };
}

/** What the call does, for each column of the table. */
const COLUMNS = { election, group, shard, job };

function election({ body, stop, hasOnError }: EndingFacts): Ending['next'] {
  if (body === 'returned' && !stop) return 'resolve';
  if (!throwsAnotherError(body) || body === 'in-doubt') return 'run-again';
  if (hasOnError) return 'report';
  const isTemporary = body === 'blocked' || (body === 'unavailable' && !stop);
  return isTemporary || isInvoluntary(stop) ? 'warn' : 'reject';
}

function group({ body, stop }: EndingFacts): Ending['next'] {
  if (!stop) return body === 'returned' ? 'resolve' : 'reject';
  // The body has left the group itself.
  if (stop === 'resigned') return body === 'returned' || body === 'aborted' ? 'resolve' : 'reject';
  return afterStop(body);
}

function shard(facts: EndingFacts): Ending['next'] {
  if (facts.stop) return afterStop(facts.body);
  return facts.body === 'returned' ? 'go-on' : election(facts);
}

function job({ body, stop }: EndingFacts): Ending['next'] {
  if (body === 'returned') return 'go-on';
  if (!stop && body === 'threw') return 'fail';
  if (!stop) return body === 'blocked' || body === 'unavailable' ? 'report' : 'run-again';
  return afterStop(body);
}

/** Groups, shards and jobs outlast any error of a body that was told to stop. */
const afterStop = (body: EndingFacts['body']): Ending['next'] =>
  throwsAnotherError(body) ? 'warn' : 'run-again';

/** Whether the body throws an error other than an abort error. */
const throwsAnotherError = (body: EndingFacts['body']): boolean =>
  body !== 'returned' && body !== 'aborted' && body !== 'unfinished';

/** Classifies what a body threw. `reason` is the abort reason of the body's signal. */
export function thrown(error: unknown, reason: unknown, isOutage?: typeof isTransient): Thrown {
  if (isCausedByAbort(error, reason)) return 'aborted';
  if (error instanceof RaftdError && error.code === 'LEADERSHIP_SUSPECT') return 'in-doubt';
  if (hasCode(error, 'FENCE_BUSY')) return 'blocked';
  return someCause(error, isOutage ?? isTransient) ? 'unavailable' : 'threw';
}

/**
 * Classifies an exit code: 0, 130 (SIGINT) and 143 (SIGTERM) are orderly, and others are crashes.
 */
export const exitOf = (code: number): EndingFacts['exit'] =>
  [0, 130, 143].includes(code) ? 'orderly' : 'crash';

/** Whether the program stopped the work, with a signal, `shutdown()` or `close()`. */
export const isRequested = (stop: EndingFacts['stop']): boolean =>
  stop === 'aborted' || stop === 'closed';

/** Whether a grant expired or was taken away, rather than given up. */
export const isInvoluntary = (stop: EndingFacts['stop']): boolean =>
  stop !== undefined && stop !== 'resigned' && !isRequested(stop);
