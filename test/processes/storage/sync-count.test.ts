import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { requireProgram } from '../../src/index.js';

test('each put in a series costs one sync system call', async (context) => {
  requireProgram(context, 'strace');
  const wrapper = () => ['strace', '-f', '--seccomp-bpf', '-qq', '-e', 'trace=fsync,fdatasync'];
  const syncsOf = async (puts: number) => {
    await using cluster = await startCluster({ nodes: 1, wrapper });
    const client = await connect(cluster.endpoints);
    for (let put = 0; put < puts; put += 1) await client.put('key', 'value');
    await client.close();
    await cluster.stop();
    return cluster.node('n1').stderr.match(/sync.*= 0$/gm)?.length ?? 0;
  };
  // The entries of start-up may or may not share a batch.
  expect(Math.abs((await syncsOf(301)) - (await syncsOf(1)) - 300)).toBeLessThanOrEqual(5);
});
