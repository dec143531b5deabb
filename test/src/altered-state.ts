import { connect } from '@raftd/client';
import type { NodeId } from '@raftd/raft';
import type { LocalCluster } from '@raftd/scripts';
import { seedDirectory } from '@raftd/storage';

import { storedBy } from './stored.js';

const ASKING = { timeoutMs: 60_000 };

/**
 * Changes a node's stored state so that it diverges from the log. Replaces `from` in a value with
 * `to`, which must have the same length.
 */
export async function alterState(
  cluster: LocalCluster,
  id: string,
  from: string,
  to: string,
): Promise<void> {
  await using client = await connect(cluster.endpoints, ASKING);
  const parts: Buffer[] = [];
  let snapshot: Parameters<typeof seedDirectory>[0]['snapshot'] | undefined;
  for await (const { bytes, source } of client.snapshot(ASKING)) {
    snapshot = source;
    parts.push(Buffer.from(Buffer.from(bytes).toString('latin1').replace(from, to), 'latin1'));
  }
  await cluster.kill(id, 'SIGTERM');
  const directory = cluster.dataDirectory(id);
  const { incarnation, cluster: identity, hardState } = await storedBy(id, directory);
  if (snapshot === undefined || identity === undefined) throw new Error('there is no state');
  const nodeId = id as NodeId;
  await seedDirectory({ directory, nodeId, incarnation, identity, snapshot, parts, hardState });
  await cluster.startNode(id);
}
