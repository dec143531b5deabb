// How the leader applies operators' requests to skip ticks.

import { endingOf, isTriggered, type Outcomes } from './outcomes.js';
import {
  iso,
  type JobRecord,
  openTicks,
  type StoredRequest,
  ticksLeft,
  type Unfinished,
} from './records.js';
import type { Timeline } from './timeline.js';

export interface LeaderState {
  readonly record: JobRecord;
  readonly outcomes: Outcomes;
  readonly timeline: Timeline;
}

/** A skip of a future tick follows the tick if a new schedule moves it within its day. */
export function targetsOf(skip: StoredRequest, timeline: Timeline): readonly number[] {
  if (skip.needsOutcomes) return skip.ticksMs;
  return skip.ticksMs.map((ms) => (isTriggered(ms) ? ms : (timeline.moved(ms) ?? ms)));
}

/** The request to skip this tick. A requested tick is affected only by later requests. */
export function skipOf(
  { scheduledAtMs, request = 0 }: Pick<Unfinished, 'scheduledAtMs' | 'request'>,
  requests: readonly StoredRequest[],
  timeline: Timeline,
): StoredRequest | undefined {
  return requests.find(
    (it) =>
      it.action === 'skip' && it.id > request && targetsOf(it, timeline).includes(scheduledAtMs),
  );
}

export interface SkipState {
  /** Failed ticks that the skip gives up now. */
  readonly failedMs: readonly number[];
  /** Whether one of its ticks has yet to come up. */
  readonly isWaiting: boolean;
  /** Set if it is over without having skipped its tick. */
  readonly whyVoid: string | undefined;
}

export function skipState(
  skip: StoredRequest,
  requests: readonly StoredRequest[],
  { record, outcomes, timeline }: LeaderState,
): SkipState {
  const earlier = requests.filter(({ action, id }) => action !== 'skip' && id < skip.id);
  const pending = new Set([
    ...openTicks(record).flatMap((it) => ((it.request ?? 0) < skip.id ? it.scheduledAtMs : [])),
    ...earlier.flatMap((request) => ticksLeft(record, request)),
  ]);
  const isAhead = (ms: number): boolean =>
    ms > Date.parse(record.tick) && endingOf(outcomes, ms) === undefined && timeline.has(ms);
  const targets = targetsOf(skip, timeline);
  const over = targets.filter((ms) => !pending.has(ms) && !isAhead(ms));
  const voidMs = over.find((ms) => (endingOf(outcomes, ms) ?? 'succeeded') === 'succeeded');
  const why = (ms: number): string => {
    if (endingOf(outcomes, ms) === 'succeeded') return 'the tick has succeeded';
    return timeline.has(ms) ? 'the tick is over' : 'the job no longer has that tick';
  };
  return {
    failedMs: over.filter((ms) => endingOf(outcomes, ms) === 'failed'),
    isWaiting: over.length < targets.length,
    whyVoid:
      voidMs === undefined ? undefined : `the skip of ${iso(voidMs)} is void: ${why(voidMs)}`,
  };
}
