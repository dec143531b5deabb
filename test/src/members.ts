import { type Client, connect } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';

/** Long timeouts for a busy machine, and a small log so that new nodes need a snapshot. */
export const PATIENT: readonly string[] = [
  '--heartbeat',
  '100ms',
  '--election-timeout',
  '1s',
  '--snapshot-log',
  '1MiB',
];

const ASKING = { timeoutMs: 60_000 };

/** Waits until exactly these nodes are members, all are voters, and no change is pending. */
export async function untilVoters(client: Client, ids: readonly string[]): Promise<void> {
  for (;;) {
    const { members, settled } = await client.members.list(ASKING);
    const areAll =
      members.length === ids.length &&
      ids.every((id) => {
        return members.some((member) => member.id === id && member.role === 'voter');
      });
    if (settled && areAll) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** Adds nodes concurrently and waits until they are voters. */
export async function grow(cluster: LocalCluster, count: number): Promise<void> {
  const ids: string[] = [];
  for (let added = 0; added < count; added += 1) ids.push(await cluster.addNode());
  await Promise.all(ids.map((id) => cluster.startNode(id)));
  await using client = await connect(cluster.endpoints, ASKING);
  await untilVoters(client, cluster.ids);
}

/** Removes a member and waits for it to exit. */
export async function shrink(cluster: LocalCluster, client: Client, id: string): Promise<void> {
  const { exited } = cluster.node(id);
  await client.members.remove(id, ASKING);
  const { code } = await exited;
  if (code !== 13) throw new Error(`${id} exited with ${code}: ${cluster.node(id).stderr}`);
  cluster.forgetNode(id);
}
