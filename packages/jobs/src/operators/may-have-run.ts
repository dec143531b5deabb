// The ticks whose work may be done although no success is stored. A request runs such a tick only
// if the operator allows a repeat.

import { RANGES_MAX } from '../stored/outcome-ranges.js';
import { isTriggered } from '../stored/outcomes.js';
import { isMissed } from '../stored/records.js';
import type { JobView } from './job-view.js';
import { isMissingBeforeTrigger } from './repairs.js';

export function mayHaveRun(view: JobView, tickMs: number): boolean {
  const ending = view.endingOf(tickMs);
  if (ending === 'succeeded') return false;
  // An operator skips a tick whose work is done.
  if (ending === 'unconfirmed' || view.isToBeSkipped(tickMs)) return true;
  if (ending === 'skipped') return isBeforeRecovery(view, tickMs) || !isOnlyMissed(view, tickMs);
  if (ending !== undefined) return false;
  return (
    isBeforeRecovery(view, tickMs) ||
    mayBeForgotten(view, tickMs) ||
    isMissingBeforeTrigger(view, tickMs)
  );
}

/** A recovery has lost the requests since its data, which can have named any earlier tick. */
function isBeforeRecovery({ record: { recovery } }: JobView, tickMs: number): boolean {
  return recovery !== undefined && tickMs <= Math.max(recovery.atMs, recovery.dataAtMs);
}

/** Whether the outcome of an added tick may have been dropped to make room for later ones. */
function mayBeForgotten({ outcomes: { triggered } }: JobView, tickMs: number): boolean {
  const oldestMs = triggered.find(({ open }) => open === 0)?.fromMs ?? Infinity;
  return isTriggered(tickMs) && triggered.length >= RANGES_MAX && tickMs < oldestMs;
}

/** Outcomes do not say who has skipped a tick, so only the history can rule out an operator. */
function isOnlyMissed({ history }: JobView, tickMs: number): boolean {
  const runs = history
    .filter((entry) => entry.type === 'run')
    .filter((it) => (it.skippedFromMs ?? it.scheduledAtMs) <= tickMs && tickMs <= it.scheduledAtMs);
  return runs.length > 0 && runs.every(isMissed);
}
