import { connect } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';

/** Polls until a node that is not excluded is the leader, and returns it. */
export async function leaderOf(
  cluster: LocalCluster,
  except: readonly string[] = [],
): Promise<string> {
  const ids = cluster.ids.filter((id) => !except.includes(id));
  const endpoints = ids.map((id) => cluster.address(id));
  await using client = await connect(endpoints, cluster.admin);
  for (;;) {
    const { nodes } = await client.status();
    for (const node of nodes) {
      if (node.reachable && node.role === 'leader' && ids.includes(node.id)) return node.id;
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}
