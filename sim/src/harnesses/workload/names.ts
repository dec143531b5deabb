/** Returns the name of a key that clients read and write but never bind to a lease. */
export function keyName(key: number): string {
  return `k${key}`;
}

/**
 * Returns the name of a key that is put with a lease. Separate names keep the histories of the
 * other keys simple.
 */
export function leasedKeyName(key: number): string {
  return `l${key}`;
}

/**
 * Returns the name of a key that random transactions and short-lived clients write. These keys are
 * not checked for linearizability.
 */
export function uncheckedKeyName(key: number): string {
  return `x${key}`;
}

/** Returns a lease id that a client chooses itself. It is also the name of the lease's key. */
export function namedLease(lease: number): string {
  return `named${lease}`;
}

/**
 * The user who administers the cluster. Each client's certificate has the client's name, and the
 * operators use the certificate of the first client.
 */
export const ADMINISTRATOR = 'c1';

export function electionName(election: number): string {
  return `e${election}`;
}

export function resourceName(resource: number): string {
  return `r${resource}`;
}

/** The key names from `start` up to but excluding `end`. */
export interface NamedRange {
  readonly start: string;
  readonly end: string;
}

/** The range of all keys that `keyName` returns. */
export const PLAIN_KEYS: NamedRange = { start: 'k', end: 'l' };

/** The range of all keys that `keyName` and `leasedKeyName` return. */
export const PLAIN_AND_LEASED_KEYS: NamedRange = { start: 'k', end: 'm' };

/** Returns the range of the leased keys from number `key` on. */
export function leasedKeysFrom(key: number): NamedRange {
  return { start: leasedKeyName(key), end: PLAIN_AND_LEASED_KEYS.end };
}

/** The plain keys from `from` up to but excluding `to`. Names sort numerically only up to `k9`. */
export function keysBetween(from: number, to: number): NamedRange {
  const low = Math.min(from, to);
  const high = Math.max(from + 1, to);
  return { start: keyName(low), end: high > 9 ? PLAIN_KEYS.end : keyName(high) };
}

/** The key to which clients write values of `UPLOAD_BYTES` bytes. */
export const UPLOAD_KEY = 'upload';
export const UPLOAD_BYTES = 1_024;
