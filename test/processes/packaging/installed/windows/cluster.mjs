import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'raftd';
import { ADDRESSES, exits, pass, RAFTCTL, RAFTD, start, until } from './processes.mjs';

const IDS = ['n1', 'n2', 'n3'];
const PEERS = IDS.map((id, at) => `${id}=${ADDRESSES[at]}`).join(',');
const FLAGS = '--election-timeout 1s --snapshot-log 1MiB --backup-dir saved --backup-interval 20s';
const PATIENT = { timeoutMs: 120_000 };
const VALUE = 'x'.repeat(16_384);

// Unlike the project's path, this one is ASCII, so LevelDB writes its LOG file.
const data = mkdtempSync(join(tmpdir(), 'raftd-'));
const place = (id) => ['--id', id, '--peers', PEERS, '--data-dir', join(data, id)];
const nodes = new Map();
process.env.RAFTD_ENDPOINTS = ADDRESSES.join(',');

function startNode(id) {
  nodes.set(id, start(RAFTD, ...place(id), ...FLAGS.split(' ')));
  return nodes.get(id).printed(/ ready /);
}

function snapshotIndex(id) {
  const names = readdirSync(join(data, id, 'snapshots'));
  return Math.max(0, ...names.map((name) => Number.parseInt(name, 10) || 0));
}

await Promise.all(IDS.map(startNode));
const client = await connect(ADDRESSES, PATIENT);
const counts = [0, 0, 0, 0];
let isWriting = true;
const writers = counts.map(async (_, at) => {
  for (; isWriting; counts[at] += 1) await client.put(`load/${at}`, VALUE, PATIENT);
});

/** On every node, the version of each key must equal its acknowledged puts. */
async function verify(marker) {
  await exits(0, RAFTCTL, 'put', marker, '', '--timeout', '2m');
  for (const address of ADDRESSES) {
    const reader = await connect(address, PATIENT);
    const read = (key) => reader.get(key, { ...PATIENT, consistency: 'stale' });
    await until(() => read(marker));
    for (const [at, count] of counts.entries()) {
      const { version, valueText } = await read(`load/${at}`);
      assert.deepEqual([version, valueText === VALUE], [count, true]);
    }
    await reader.close();
  }
  console.log(`${marker}: every node has ${counts.join(' + ')} puts`);
}

for (let kill = 1; kill <= 5; kill += 1) {
  let leader;
  await until(async () => (leader = (await client.status(PATIENT)).leader));
  await nodes.get(leader).kill();
  // Let the others compact their logs, so that the killed node needs their snapshot.
  const other = IDS.find((id) => id !== leader);
  const goal = snapshotIndex(other) + 300;
  await until(() => snapshotIndex(other) >= goal);
  await startNode(leader);
  await until(() => snapshotIndex(leader) >= goal);
  console.log(`kill ${kill}: ${leader} is back, with the snapshot at ${snapshotIndex(leader)}`);
}
isWriting = false;
await Promise.all(writers);
await client.close();
await verify('restarted');

await until(() => existsSync('saved') && readdirSync('saved').some((it) => it.endsWith('.backup')));
await exits(0, RAFTCTL, 'snapshot', 'save', 'all.backup');
await exits(10, RAFTCTL, 'snapshot', 'save', 'n1.backup', '--data-dir', join(data, 'n1'));
for (const node of nodes.values()) await node.kill();
await exits(0, RAFTCTL, 'snapshot', 'save', 'n1.backup', '--data-dir', join(data, 'n1'));
for (const id of IDS) await exits(0, RAFTCTL, 'snapshot', 'restore', 'all.backup', ...place(id));
await Promise.all(IDS.map(startNode));
await verify('restored');
for (const node of nodes.values()) await node.kill();
pass();
