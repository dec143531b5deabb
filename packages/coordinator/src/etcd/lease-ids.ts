import type { LeaseId } from '../types.js';

const PREFIX = 'etcd:';
const ETCD_LEASE = /^etcd:[0-9a-f]{16}$/;

/** The native id of the lease that has this 64-bit id in the etcd API. */
export function etcdLeaseId(id: bigint): LeaseId {
  return (PREFIX + BigInt.asUintN(64, id).toString(16).padStart(16, '0')) as LeaseId;
}

export function isEtcdLease(lease: string): boolean {
  return ETCD_LEASE.test(lease);
}

/** The id that etcd clients see: 0 for no lease, and an FNV-1a hash for a native lease. */
export function etcdLeaseNumber(lease: string | undefined): bigint {
  if (lease === undefined) return 0n;
  if (isEtcdLease(lease)) return BigInt.asIntN(64, BigInt(`0x${lease.slice(PREFIX.length)}`));
  let hash = 0xcbf29ce484222325n;
  for (let at = 0; at < lease.length; at += 1) {
    hash = BigInt.asUintN(63, (hash ^ BigInt(lease.charCodeAt(at))) * 0x100000001b3n);
  }
  return hash | 1n;
}
