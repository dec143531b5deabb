import type { StormProfile } from './profile.js';

/**
 * Whether any clock drifts by more than the bound that leases assume. If so, only fencing tokens
 * guarantee safety.
 */
export function hasUnboundedClocks({ nodeSkews, clientSkews }: StormProfile): boolean {
  return [...nodeSkews, ...clientSkews].some((skew) => Math.abs(skew) > 1);
}
