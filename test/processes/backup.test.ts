import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import { leaderOf, PATIENT, type Ran, run, untilVoters } from '../src/index.js';

test('tokens keep rising after two restores of one backup and after a wipe', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await leaderOf(cluster);
  const tokens = [await grantedToken(cluster)];
  await put(cluster, 'order', 'kept');
  const file = join(cluster.directory, 'backup');
  const saved = await raftctl(cluster, '-o', 'json', 'snapshot', 'save', file);
  expect(saved).toMatchObject({ code: 0, stderr: '' });
  const { checksum, parts } = JSON.parse(saved.stdout) as Record<string, unknown>;
  expect([checksum, parts]).toEqual([expect.stringMatching(/^[0-9a-f]{8}$/), expect.any(Number)]);
  await put(cluster, 'later', 'lost');
  tokens.push(await grantedToken(cluster));

  for (let time = 1; time <= 2; time += 1) {
    await cluster.killAll();
    const restoring = cluster.ids.map((id) => raftctl(cluster, ...restoreOf(cluster, id, file)));
    const putAway = {
      code: 0,
      stderr: expect.stringMatching(/existing data of .* to .*retired-/) as string,
    };
    expect(await Promise.all(restoring)).toMatchObject([putAway, putAway, putAway]);
    await cluster.start();
    tokens.push(await grantedToken(cluster));
    await using client = await connect(cluster.endpoints);
    await untilVoters(client, cluster.ids);
    expect((await client.get('order'))?.valueText).toBe('kept');
    expect(await client.get('later')).toBeUndefined();
  }

  await cluster.killAll();
  for (const id of cluster.ids) await rm(cluster.dataDirectory(id), { recursive: true });
  await cluster.start();
  tokens.push(await grantedToken(cluster));
  expect(tokens).toEqual([...new Set(tokens)].sort((one, other) => (one < other ? -1 : 1)));
});

test('a damaged backup is refused on every node, and the data directories stay as they were', async () => {
  await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
  const token = await grantedToken(cluster);
  const file = join(cluster.directory, 'backup');
  expect(await raftctl(cluster, 'snapshot', 'save', file)).toMatchObject({ code: 0, stderr: '' });
  const again = await raftctl(cluster, 'snapshot', 'save', file);
  expect(again).toMatchObject({
    code: 0,
    stderr: `raftctl: ${file} already existed and was replaced\n`,
  });
  await cluster.killAll();
  const bytes = await readFile(file);
  const inThePart = bytes.length - 40;
  bytes[inThePart] = (bytes[inThePart] ?? 0) ^ 1;
  const damaged = `${file}.damaged`;
  await writeFile(damaged, bytes);
  const refused = await raftctl(cluster, ...restoreOf(cluster, 'n1', damaged));
  expect(refused).toMatchObject({ code: 11, stderr: expect.stringMatching(/damaged/) as string });
  const peers = `n0=127.0.0.1:1,n1=${cluster.address('n1')}`;
  const second = ['--id', 'n1', '--data-dir', cluster.dataDirectory('n1'), '--peers', peers];
  const alsoRefused = await raftctl(cluster, 'snapshot', 'restore', damaged, ...second);
  expect(alsoRefused.code, 'one that would get the state from n0').toBe(11);

  await cluster.start();
  expect(await grantedToken(cluster)).toBe(token + 1n);
});

function raftctl(cluster: LocalCluster, ...args: readonly string[]): Promise<Ran> {
  return run('raftctl', args, { environment: { RAFTD_ENDPOINTS: cluster.endpoints } });
}

/** The restore command for one node. Only the id and the data directory differ between nodes. */
function restoreOf(cluster: LocalCluster, id: string, file: string): readonly string[] {
  const peers = cluster.ids.map((one) => `${one}=${cluster.address(one)}`).join(',');
  const place = ['--id', id, '--data-dir', cluster.dataDirectory(id), '--peers', peers];
  return ['snapshot', 'restore', file, ...place];
}

async function put(cluster: LocalCluster, key: string, value: string): Promise<void> {
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  await client.put(key, value);
}

async function grantedToken(cluster: LocalCluster): Promise<bigint> {
  await using client = await connect(cluster.endpoints, { timeoutMs: 60_000 });
  const election = client.election('billing');
  const leadership = await election.campaign({ candidate: 'test', ttlMs: 60_000 });
  await leadership.resign();
  return leadership.token;
}

test('restore reads the config file, and warns of a single-node cluster', async () => {
  await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
  const [file, config] = [join(cluster.directory, 'backup'), join(cluster.directory, 'n2.yaml')];
  await raftctl(cluster, 'snapshot', 'save', file);
  await writeFile(config, 'id: n2\npeers: n1=127.0.0.1:1,n2=127.0.0.1:2\n');
  const args = ['-o', 'json', 'snapshot', 'restore', file, '--data-dir', `${file}.data`];
  const byFlag = await run('raftctl', [...args, '--config', config]);
  const byVariable = await run('raftctl', args, { environment: { RAFTD_CONFIG: config } });
  for (const { stdout } of [byFlag, byVariable]) {
    expect(JSON.parse(stdout)).toMatchObject({ id: 'n2', joins: 'n1' });
  }
  expect((await run('raftctl', args)).stderr).toContain('single-node cluster');
});
