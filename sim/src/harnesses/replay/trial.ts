import type { StormPlan } from '../storm/plan.js';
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
