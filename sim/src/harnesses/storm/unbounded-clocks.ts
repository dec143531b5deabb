import type { StormProfile } from './profile.js';

/** Whether a clock exceeds the drift bound, so that only fencing tokens give safety. */
export function hasUnboundedClocks({ nodeSkews, clientSkews }: StormProfile): boolean {
  return [...nodeSkews, ...clientSkews].some((skew) => Math.abs(skew) > 1);
}
