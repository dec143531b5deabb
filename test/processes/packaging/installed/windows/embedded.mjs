import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'raftd';
import { startNode } from 'raftd/node';
import { ADDRESSES, pass, start } from './processes.mjs';

const [listen, other] = ADDRESSES;
const options = { listen, dataDir: 'embedded', logLevel: 'error' };
// The second start reads a write-ahead log, and the third a table.
for (const version of [1, 2, 3]) {
  const node = await startNode(options);
  if (version === 2) {
    const second = startNode({ ...options, listen: other, logLevel: 'silent' });
    await assert.rejects(second, { code: 'DATA_LOCKED' });
  }
  const client = await connect(node);
  await client.put('starts', '');
  assert.equal((await client.get('starts')).version, version);
  await client.close();
  await node.close();
  assert.equal(await node.closed, undefined);
}
const noDrive = startNode({ listen, dataDir: 'Q:\\data', logLevel: 'silent' });
await assert.rejects(noDrive, { code: 'DATA_UNWRITABLE' });
console.log('three starts');

// The service of "Develop locally", with a TTL that outlasts the test.
const code = readFileSync('service.mjs', 'utf8')
  .replace('dataDir', `listen: '${listen}', dataDir`)
  .replace('10_000', '600_000');
writeFileSync('service.mjs', code);
const watcher = start('--watch', 'service.mjs', '--dev');
await watcher.printed(/v1 leads/);
writeFileSync('service.mjs', code.replace('v1', 'v2'));
await watcher.printed(/v2 leads/);
await watcher.kill();
pass();
