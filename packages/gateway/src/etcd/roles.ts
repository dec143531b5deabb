import { keyPermission } from '@raftd/client/internal';
import type { Permission } from '@raftd/coordinator';
import { type ByteString, byteString, prefixEnd } from '@raftd/protocol';
import type { EtcdPermission, Keys } from './messages.js';
import { keyBytes } from './responses.js';

// Converts between etcd's roles and permissions and raftd's.

/** The name of etcd's role that allows everything. */
export const ROOT = 'root';

// The role that allows everything is `root` in etcd and `admin` in raftd. Each of these names is an
// ordinary one in the other system, so it has a prefix there. Otherwise granting an etcd role named
// `admin` would make an administrator. A name that already has the prefix gets another, so that two
// names never mean the same role.

export function nativeRole(name: string): string {
  if (name === ROOT) return 'admin';
  if (/^(etcd\.)*admin$/.test(name)) return `etcd.${name}`;
  return name.replace(/^raftd\.(?=(raftd\.)*root$)/, '');
}

/** Converts a raftd role name to its name in the etcd API. It is the inverse of `nativeRole`. */
export function etcdRole(name: string): string {
  if (name === 'admin') return ROOT;
  if (/^(raftd\.)*root$/.test(name)) return `raftd.${name}`;
  return name.replace(/^etcd\.(?=(etcd\.)*admin$)/, '');
}

/** Indexed by the values of etcd's permission type. */
const TYPES = [['read'], ['write'], ['read', 'write']] as const;

/**
 * Converts an etcd permission to raftd's permissions. Returns none if the type is unknown or the
 * range has no keys. A range whose first key is empty counts as having no keys, because it grants
 * nothing in etcd 3.4 and is refused by 3.5.
 */
export function nativePermissions(permission: EtcdPermission): readonly Permission[] {
  const [start, end] = [byteString(permission.key), byteString(permission.range_end)];
  const isEmpty = start === '' || (end !== '' && end !== '\0' && end <= start);
  const accesses = isEmpty ? [] : (TYPES[permission.permType] ?? []);
  return accesses.map((access) => keyPermission(access, start, end));
}

/** Lists the permissions for keys, in key order. `admin` is shown as access to all keys. */
export function etcdPermissions(permissions: readonly Permission[]): readonly EtcdPermission[] {
  if (permissions.some(({ access }) => access === 'admin'))
    return [{ permType: 2, key: Buffer.alloc(0), range_end: Buffer.of(0) }];
  const byKeys = new Map<string, EtcdPermission>();
  for (const permission of permissions) {
    const type = ['read', 'write'].indexOf(permission.access);
    if (type < 0) continue;
    const id = JSON.stringify([permission.prefix, permission.end]);
    byKeys.set(id, { ...keysOf(permission), permType: byKeys.has(id) ? 2 : type });
  }
  return [...byKeys.values()].sort((a, b) => a.key.compare(b.key));
}

function keysOf({ prefix, end }: Permission): Keys {
  return {
    key: keyBytes(prefix || '\0'),
    range_end: keyBytes(end ?? prefixEnd(prefix as ByteString) ?? '\0'),
  };
}
