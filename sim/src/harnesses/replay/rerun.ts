import { drawPage } from '../../report/page.js';
import { Recording, type RecordingOptions } from '../../report/recording.js';
import { LastLines, TracePrinter } from '../../report/trace-printer.js';
import type { StormPlan } from '../storm/plan.js';
import type { StormFailure, StormResult } from '../storm/recorder.js';
import type { StormEngine } from './engine.js';
import type { Trial } from './shrink.js';

/** Runs a simulation plan. If the run throws, the result reports an assertion failure. */
export async function tryPlan(engine: StormEngine, plan: StormPlan): Promise<Trial> {
  try {
    const { failure, events } = await engine.run(plan);
    return { failure, events };
  } catch (error) {
    const sentence = error instanceof Error ? error.message : String(error);
    return { failure: { checker: 'assertion', sentence, atMs: plan.profile.stormMs }, events: 0 };
  }
}

export interface TracedRun {
  /** Undefined if the run threw. See `failure`. */
  readonly result: StormResult | undefined;
  readonly failure: StormFailure | undefined;
  /** The lines to print above the trace. */
  readonly heading: readonly string[];
  readonly lastLines: readonly string[];
  /** The total number of trace lines. */
  readonly lines: number;
}

interface TracePlanOptions {
  /** How many of the last lines are kept. */
  readonly last: number;
  /** Receives the heading, then each line. */
  readonly onLine?: (line: string) => void;
  /** Whether the trace includes heartbeat messages. */
  readonly heartbeats: boolean;
}

/** Reruns a plan and records its trace. */
export async function tracePlan(
  engine: StormEngine,
  plan: StormPlan,
  { last, onLine, heartbeats }: TracePlanOptions,
): Promise<TracedRun> {
  const kept = new LastLines(last);
  let heading: readonly string[] = [];
  const hear = (line: string): void => {
    kept.add(line);
    onLine?.(line);
  };
  let result: StormResult | undefined;
  let failure: StormFailure | undefined;
  try {
    result = await engine.run(plan, {
      observers: (cluster) => {
        heading = TracePrinter.heading(cluster.nodes.map(({ id }) => id));
        for (const line of heading) onLine?.(line);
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

/** Runs a plan and renders its last events as a self-contained HTML page. */
export async function drawPlan(
  engine: StormEngine,
  plan: StormPlan,
  options: RecordingOptions,
): Promise<string> {
  let recording: Recording | undefined;
  let failure: StormFailure | undefined;
  try {
    const result = await engine.run(plan, {
      observers: (cluster) => {
        recording = new Recording(cluster, options, plan.profile);
        return [recording];
      },
    });
    failure = result.failure;
  } catch (error) {
    const sentence = error instanceof Error ? error.message : String(error);
    failure = { checker: 'assertion', sentence, atMs: plan.profile.stormMs };
  }
  return drawPage({ plan, failure, picture: recording?.picture() });
}
