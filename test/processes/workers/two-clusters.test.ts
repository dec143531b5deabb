// Nodes that were started without --peers are a cluster each, and would grant the same lock.

import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { run } from '../../src/index.js';

test('two single nodes in one list of endpoints are refused, and one of them is not', async () => {
  await using one = await startCluster({ nodes: 1 });
  await using other = await startCluster({ nodes: 1 });
  const both = `${one.endpoints},${other.endpoints}`;
  const refused = { code: 'WRONG_CLUSTER', message: expect.stringContaining('same --peers') };
  // On a busy machine, the second node may answer after connect() has resolved.
  const errorOf = (options) =>
    connect(both, options)
      .then((client) => client.closed.then(() => client.get('k')))
      .catch((error) => error);
  expect(await errorOf({})).toMatchObject(refused);
  expect(await errorOf({ keepAlive: 'worker' })).toMatchObject(refused);
  const raftctl = (...args) => run('raftctl', ['--endpoints', both, ...args]);
  await expect
    .poll(() => raftctl('lock', 'l', '--', process.execPath, '-p', '1'))
    .toMatchObject({ stdout: '', stderr: expect.stringContaining('same --peers') });
  await expect
    .poll(() => raftctl('put', 'k', 'v'))
    .toMatchObject({ stderr: expect.stringContaining('same --peers') });
  expect((await raftctl('doctor')).stdout).toContain('Two clusters');

  await other[Symbol.asyncDispose]();
  await using client = await connect(both);
  await client.put('k', 'v');
});
