import type { StormFailure } from '../storm/failure.js';
import type { StormPlan } from '../storm/plan.js';
import type { StormResult } from '../storm/result.js';
import { LastLines, TracePrinter } from '../../report/trace-printer.js';
import type { StormEngine } from './engine.js';

export interface TracedRun {
  /** Undefined if the run threw. See `failure`. */
  readonly result: StormResult | undefined;
  readonly failure: StormFailure | undefined;
  readonly heading: readonly string[];
  readonly lastLines: readonly string[];
  /** The total number of trace lines. */
  readonly lines: number;
}

export interface TracePlanOptions {
  /** How many of the last lines are kept. */
  readonly last: number;
  /** Receives the heading, then each line. */
  readonly tell?: (line: string) => void;
  readonly heartbeats: boolean;
}

/** Reruns a plan and records its trace. */
export async function tracePlan(
  engine: StormEngine,
  plan: StormPlan,
  { last, tell, heartbeats }: TracePlanOptions,
): Promise<TracedRun> {
  const kept = new LastLines(last);
  let heading: readonly string[] = [];
  const hear = (line: string): void => {
    kept.add(line);
    tell?.(line);
  };
  let result: StormResult | undefined;
  let failure: StormFailure | undefined;
  try {
    result = await engine.run(plan, {
      observers: (cluster) => {
        heading = TracePrinter.heading(cluster.nodes.map(({ id }) => id));
        for (const line of heading) tell?.(line);
        return [new TracePrinter(cluster, hear, { heartbeats, size: plan.profile })];
      },
    });
    failure = result.failure;
  } catch (error) {
    const sentence = error instanceof Error ? (error.stack ?? error.message) : String(error);
    failure = { checker: 'assertion', sentence, atMs: plan.profile.stormMs };
  }
  return { result, failure, heading, lastLines: kept.lines(), lines: kept.count };
}
