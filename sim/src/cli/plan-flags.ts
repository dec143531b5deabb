import type { PlanOptions } from '../harnesses/replay/engine.js';

/** Converts plan options to `storm` flags, so that a seed's plan can be generated again. */
export function planFlags(plan: PlanOptions): readonly string[] {
  const { faults, without, stormMs, nodeCount, clientCount } = plan;
  return [
    ...(faults === undefined
      ? []
      : [`--faults ${faults.length === 0 ? 'none' : faults.join(',')}`]),
    ...(without === undefined ? [] : [`--without ${without.join(',')}`]),
    ...(stormMs === undefined ? [] : [`--storm-ms ${stormMs}`]),
    ...(nodeCount === undefined ? [] : [`--nodes ${nodeCount}`]),
    ...(clientCount === undefined ? [] : [`--clients ${clientCount}`]),
  ];
}
