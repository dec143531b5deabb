import { DEFAULT_SETTINGS, GRACE_MIN_MS } from '@raftd/coordinator';
import { Option } from 'commander';

import { durationWithin } from './option-values.js';

const { leaseTtlMinMs, leaseTtlMaxMs } = DEFAULT_SETTINGS;

export function ttlOption(description: string): Option {
  return new Option('--ttl <DURATION>', description).argParser(ttlMs).default(10_000, '10s');
}

export function ttlMs(text: string): number {
  return durationWithin(text, leaseTtlMinMs, leaseTtlMaxMs);
}

/** The `--grace` option, for commands that stay connected while they hold a lease. */
export function graceOption(): Option {
  const description =
    'expire the lease this long after its connection is lost; must be less than --ttl';
  return new Option('--grace <DURATION>', description).argParser(graceMs);
}

/** Parses `--grace`. The client library checks that the value is less than the lease's TTL. */
export function graceMs(text: string): number {
  return durationWithin(text, GRACE_MIN_MS, leaseTtlMaxMs);
}
