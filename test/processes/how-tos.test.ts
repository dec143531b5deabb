// Runs the commands of the operators' pages.

import { readdirSync, rmSync } from 'node:fs';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test, vi } from 'vitest';
import { docsPage, HowTo } from '../src/how-to.js';
import { leaderOf, Load, requireProgram } from '../src/index.js';

const SLOW = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const EVENTUALLY = { timeout: 90_000, interval: 250 };
const FLAGS = ['--heartbeat', '100ms', '--election-timeout', '2s'];

const RUN = {
  backups: ['Schedule backups', 'Verify a backup', 'Save a backup now', 'Restore a backup'],
  recovery: ['Recover from the loss of a majority', 'Replace a dead node'],
};

test('every command is run below, or is marked as not run', () => {
  for (const page of ['backups', 'recovery', 'operations', 'runbook']) {
    for (const section of docsPage(page).split('\n## ')) {
      if (section.includes('```console') && page in RUN)
        expect(RUN[page]).toContain(section.split('\n')[0]);
      for (const [, block] of section.matchAll(/^```(?:sh|bash)\n(.*?)\n```$/gms))
        expect(block.split('\n').filter((line) => !line.includes('# not run'))).toEqual([]);
    }
  }
});

async function inspect(cluster) {
  await using client = await connect(cluster.endpoints, SLOW);
  const all = (await client.rangeAll({ prefix: '' })).records;
  const records = new Map(
    all.map(({ keyText, valueText, version }) => [keyText, { valueText, version }]),
  );
  const leadership = await client.election('billing').campaign({ ttlMs: 60_000 });
  await leadership.resign();
  return { records, token: leadership.token };
}

test('a cluster survives the loss of all its data under load, and then of a majority', async () => {
  await using cluster = await startCluster({ nodes: 3, flags: FLAGS });
  const howTo = new HowTo(cluster);
  const [, settings] = /```yaml\n(.*?)```/s.exec(docsPage('backups'));
  howTo.settings = settings.replace('1h', '3s').replace('24', '3');
  await howTo.follow('backups', 'Schedule backups');
  const keys = Array.from({ length: 300 }, (_, at) => [`kept/${at}`, `${at}`.padEnd(2_000, '.')]);
  {
    await using client = await connect(cluster.endpoints, SLOW);
    await Promise.all(keys.map(([key, value]) => client.put(key, value)));
  }
  await howTo.follow('backups', 'Verify a backup');
  await howTo.follow('backups', 'Save a backup now');

  using load = await Load.start(cluster, 4);
  await load.progress(50);
  const early = await inspect(cluster);
  await using probe = await connect(cluster.endpoints, SLOW);
  const floor = Math.max(...(await probe.status()).nodes.map((node) => node.commitIndex ?? 0));
  await probe.close();
  // Wait until every node has saved the state that `early` saw, and keeps only three files.
  const indexes = (id) =>
    readdirSync(howTo.local('/mnt/backups'))
      .filter((name) => name.endsWith(`-${id}.backup`))
      .map((name) => Number(name.split('-')[2]));
  const isSaved = (id) => indexes(id).length === 3 && Math.max(...indexes(id)) > floor;
  await expect.poll(() => cluster.ids.every(isSaved), EVENTUALLY).toBe(true);
  const late = await inspect(cluster);
  await cluster.killAll();
  load.kill();
  for (const id of cluster.ids) rmSync(cluster.dataDirectory(id), { recursive: true });

  howTo.settings = settings;
  await howTo.follow('backups', 'Restore a backup');
  const restored = await inspect(cluster);
  expect(restored.token).toBeGreaterThan(late.token);
  expect([...restored.records.keys()]).toEqual([...late.records.keys()]);
  for (const [key, value] of keys) expect(restored.records.get(key).valueText).toBe(value);
  for (const [key, { version }] of early.records)
    expect(restored.records.get(key).version).toBeGreaterThanOrEqual(version);

  await Promise.all(['n2', 'n3'].map((id) => cluster.kill(id)));
  for (const id of ['n2', 'n3']) rmSync(cluster.dataDirectory(id), { recursive: true });
  await howTo.follow('recovery', 'Recover from the loss of a majority');
  await cluster.kill('n3');
  await leaderOf(cluster, ['n3']);
  await howTo.follow('recovery', 'Replace a dead node');
  const recovered = await inspect(cluster);
  expect(recovered.records).toEqual(restored.records);
  expect(recovered.token).toBeGreaterThan(restored.token);
}, 600_000);

test('the commands of Operations and the Runbook work', async (context) => {
  requireProgram(context, 'curl');
  await using cluster = await startCluster({ nodes: 3, flags: FLAGS });
  await using client = await connect(cluster.endpoints, SLOW);
  const stop = new AbortController();
  const options = { cron: '0 3 29 2 *', signal: stop.signal, onError: () => stop.abort() };
  const job = client.schedule('billing', options, () => Promise.reject(new Error('declined')));
  await vi.waitFor(() => client.job('billing').trigger(), EVENTUALLY);
  await job;
  await client.election('billing').pause();
  await client.put('cache/1', 'x');
  await client.close();
  await cluster.certificates.create('init', '--peers', 'n1=10.0.0.1:7400');
  const howTo = new HowTo(cluster);
  await howTo.follow('operations');
  expect((await cluster.node('n4').exited).code).toBe(13);
  await howTo.follow('runbook');
}, 600_000);
