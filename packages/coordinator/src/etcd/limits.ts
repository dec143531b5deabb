import { ETCD_LIMITS_FROM_LEVEL } from '../replay-levels.js';
import { DEFAULT_SETTINGS } from '../settings.js';
import type { State } from '../state/state.js';
import type { Settings } from '../types.js';
import { isEtcdLease } from './lease-ids.js';

// `apply` depends on these limits, so changing one requires raising `FEATURE_LEVEL`.

/** The limits that are higher for etcd's transactions and leases than for native ones. */
export const ETCD_LIMITS = {
  // One entry deletes all of these keys, and must take much less than an election timeout.
  keysPerEntryMax: 12_000,
  keysPerLeaseMax: 12_000,
  // etcd's maximum, about 285 years.
  leaseTtlMaxMs: 9_000_000_000_000,
  // A reply must fit in one frame.
  txnReplyBytesMax: 3_145_728,
} as const;

/** Caches the results of `etcdSettings`. */
const raised = new WeakMap<Settings, Settings>();

/** Returns the settings with `ETCD_LIMITS` in place of each limit that has its default value. */
export function etcdSettings({ featureLevel }: State, settings: Settings): Settings {
  if (featureLevel < ETCD_LIMITS_FROM_LEVEL) return settings;
  let result = raised.get(settings);
  if (result === undefined) {
    const names = Object.keys(ETCD_LIMITS) as (keyof typeof ETCD_LIMITS)[];
    const defaults = names.filter((name) => settings[name] === DEFAULT_SETTINGS[name]);
    result = { ...settings, ...Object.fromEntries(defaults.map((it) => [it, ETCD_LIMITS[it]])) };
    raised.set(settings, result);
  }
  return result;
}

/** Returns the settings that apply to a new lease. */
export function leaseLimits(
  state: State,
  settings: Settings,
  { lease }: { readonly lease: string },
): Settings {
  return isEtcdLease(lease) ? etcdSettings(state, settings) : settings;
}
