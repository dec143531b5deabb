// What the end of an attempt means for its tick. No IO.

import type { JobRequest, JobRun, Unfinished } from '@raftd/jobs';
import type { Ending } from '../../base/endings.js';
import { errorFields } from '../../base/error-text.js';
import { withoutSecrets } from '../../security/secrets.js';
import type { AttemptEnd } from './run-attempt.js';
import type { Plan } from './options.js';

export interface EndedAttempt extends Pick<AttemptEnd, 'type' | 'error'>, Pick<Ending, 'isCrash'> {
  /** The request to skip the tick, if there is one. */
  readonly skip?: JobRequest | undefined;
}

/** `details` go into the attempt's history entry. After `again`, the tick gets another attempt. */
export type Verdict = { readonly details: Partial<JobRun> } & (
  | { readonly type: 'completed' | 'failed' | 'skipped' }
  | { readonly type: 'again'; readonly tick: Unfinished }
);

/** Decides whether the tick is finished after this attempt, or gets another one. */
export function verdictOn(
  tick: Unfinished,
  end: EndedAttempt,
  { retries, maxCrashes }: Pick<Plan, 'retries' | 'maxCrashes'>,
): Verdict {
  if (end.type === 'succeeded') return { type: 'completed', details: {} };
  if (end.type === 'skipped')
    return { type: 'skipped', details: { user: end.skip?.user, reason: end.skip?.reason } };
  const fields = errorFields(end.error);
  const details = { ...fields, error: withoutSecrets(fields.error) };
  if (end.type === 'failed' || end.type === 'timed-out') {
    // The worker has survived this attempt, which ends a series of crashes.
    const open = { ...tick, failures: tick.failures + 1, crashes: 0 };
    if (open.failures > retries) return { type: 'failed', details };
    return { type: 'again', tick: open, details: { ...details, willRetry: true } };
  }
  const crashes = tick.crashes + Number(end.isCrash);
  if (end.isCrash && crashes >= maxCrashes) {
    const error = `${details.error} in ${crashes} attempts in a row, so the tick has failed`;
    return { type: 'failed', details: { result: 'failed', error } };
  }
  const interruptions = (tick.interruptions ?? 0) + 1;
  return { type: 'again', tick: { ...tick, crashes, interruptions }, details };
}
