import { DEFAULT_SETTINGS } from '../settings.js';
import type { State } from '../state/state.js';
import type { Settings } from '../types.js';
import { etcdOperations } from './accesses.js';
import { isEtcdLease } from './lease-ids.js';
import type { EtcdTxn } from './types.js';

// `apply` depends on these limits, so changing one requires raising `FEATURE_LEVEL`.

/**
 * The feature level that enables `ETCD_LIMITS`, permissions for key ranges, and the commands that
 * set those permissions.
 */
export const ETCD_LIMITS_FROM_LEVEL = 8;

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

/** The largest key and value below `ETCD_LIMITS_FROM_LEVEL`. */
const NATIVE_KEY_BYTES = 4 * 1024;
const NATIVE_VALUE_BYTES = 1024 * 1024;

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

/** Whether the transaction could store a key or value that is too large for a native put. */
export function hasLargePut(txn: EtcdTxn): boolean {
  return etcdOperations(txn).some(
    (one) =>
      one.type === 'put' &&
      (one.key.length > NATIVE_KEY_BYTES || (one.value?.length ?? 0) > NATIVE_VALUE_BYTES),
  );
}
