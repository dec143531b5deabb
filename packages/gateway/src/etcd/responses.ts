import { createHash } from 'node:crypto';
import { etcdLeaseNumber } from '@raftd/coordinator';
import type { KeyRecord } from '@raftd/protocol';
import protobuf from 'protobufjs';
import type { LocalNode } from '../local-node.js';

const ids = new Map<string, protobuf.Long>();

/** Derives the 64-bit id that the etcd API reports for a cluster or member from its name. */
export function numericId(name: string): protobuf.Long {
  let id = ids.get(name);
  if (id === undefined) {
    id = protobuf.util.longFromHash(
      createHash('sha256').update(name).digest('binary'),
      true,
    ) as protobuf.Long;
    ids.set(name, id);
  }
  return id;
}

/** Builds a response header. `revision` defaults to the newest one that this node knows. */
export function header(node: LocalNode, revision?: number): object {
  const status = node.status();
  return {
    cluster_id: numericId(status.clusterId),
    member_id: numericId(status.id),
    revision: revision ?? Math.max(1, status.revision, node.seenRevision),
    raft_term: status.term,
  };
}

/** Converts a key from its stored form, which has one character per byte, to a buffer. */
export function keyBytes(key: string): Buffer {
  return Buffer.from(key, 'latin1');
}

/** Converts a record to etcd's `KeyValue` message. */
export function keyValue(record: KeyRecord): object {
  const { value } = record;
  return {
    key: keyBytes(record.key),
    create_revision: record.createRevision,
    mod_revision: record.modRevision,
    version: record.version,
    value: value.length === 0 ? undefined : value,
    lease: record.lease && etcdLeaseNumber(record.lease).toString(),
  };
}
