import assert from 'node:assert/strict';
import { Level } from 'level';
import { createFence } from 'raftd/fencing/level';
import { ADDRESSES, exits, pass, RAFTCTL, RAFTD, start } from './processes.mjs';

const [address] = ADDRESSES;
process.env.RAFTD_ENDPOINTS = address;
const node = start(RAFTD, '--listen', address);
await node.printed(/ ready /);

const twice = async (file) => (await Promise.all([exits(0, file), exits(0, file)])).join('');
assert.deepEqual((await twice('leader.mjs')).match(/batch-\d/g).sort(), ['batch-1', 'batch-2']);
assert.deepEqual((await twice('lock.mjs')).match(/(?<=wrote invoice )\d/g).sort(), ['1', '2']);
const job = start('job.mjs');
await job.printed(/report for/);
assert.match(await exits(0, RAFTCTL, 'job', 'list'), /report/);
await job.kill();
assert.match(await exits(0, 'blocked.mjs', address, 'blocked'), /still held/);

for (const command of ['lock a', 'elect a', 'cron a @daily'])
  assert.match(await exits(2, RAFTCTL, ...command.split(' '), '--', 'node', '-v'), /WSL/);
await exits(0, RAFTD, '--check-config');
assert.match(await exits(2, RAFTD, '--check-config', '--data-dir', 'Q:\\data'), /does not exist/);
await node.kill();

assert.match(await exits(0, 'bill.test.mjs'), /pass 1/);

const db = new Level('ledger');
const write = (token) =>
  createFence(db).write({ lock: 'a', token, holder: 'a' }, [
    { type: 'put', key: 'token', value: String(token) },
  ]);
await write(2n);
await assert.rejects(write(1n), { code: 'FENCED' });
assert.equal(await db.get('token'), '2');
await db.close();
pass();
