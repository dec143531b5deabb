import type { LeaseId } from '../types.js';

const PREFIX = 'etcd:';
const ETCD_LEASE = /^etcd:[0-9a-f]{16}$/;

/** Converts a 64-bit etcd lease id to a raftd lease id. */
export function etcdLeaseId(id: bigint): LeaseId {
  return (PREFIX + BigInt.asUintN(64, id).toString(16).padStart(16, '0')) as LeaseId;
}

export function isEtcdLease(lease: string): boolean {
  return ETCD_LEASE.test(lease);
}

/**
 * Converts a raftd lease id to a 64-bit etcd lease id, or 0 for no lease. For a lease that was not
 * created through the etcd API, returns an FNV-1a hash of its id.
 */
export function etcdLeaseNumber(lease: string | undefined): bigint {
  if (lease === undefined) return 0n;
  if (isEtcdLease(lease)) return BigInt.asIntN(64, BigInt(`0x${lease.slice(PREFIX.length)}`));
  let hash = 0xcbf29ce484222325n;
  for (let at = 0; at < lease.length; at += 1) {
    hash = BigInt.asUintN(63, (hash ^ BigInt(lease.charCodeAt(at))) * 0x100000001b3n);
  }
  return hash | 1n;
}
