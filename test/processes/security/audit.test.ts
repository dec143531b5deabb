// Each action that docs/reference/security.md and docs/reference/jobs.md say is audited.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { allocatePorts, startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { connect } from '../../src/built-client.js';
import { logged, PATIENT, run } from '../../src/index.js';

let cluster, admin;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 2, secure: true, flags: PATIENT });
  admin = await connect(cluster.endpoints, { ...cluster.admin, callTimeoutMs: 60_000 });
});
afterAll(async () => {
  await admin?.close();
  await cluster?.stop();
});

const linesOf = (id: string) => logged(cluster.node(id), 'audit');
const like = (fields: object) => expect.objectContaining({ user: 'admin', ...fields });

async function raftctl(line: string) {
  const flags = ['--endpoints', cluster.endpoints, '--timeout=60s', '-o', 'json'];
  const args = [...flags, ...cluster.certificates.flags('admin'), ...line.split(' ')];
  const { code, stdout, stderr } = await run('raftctl', args);
  expect(code, `${line}: ${stderr}`).toBe(0);
  return JSON.parse(stdout);
}

/** Runs a command, and expects its record on every node, with one index. */
async function expectApplied(line: string, fields: object) {
  const before = Math.max(0, ...cluster.ids.flatMap(linesOf).map(({ index }) => index ?? 0));
  const result = await raftctl(line);
  const record = like({ outcome: 'ok', atWallMs: expect.any(Number), ...fields });
  const added = (id: string) =>
    linesOf(id).filter((it) => it.index > before && record.asymmetricMatch(it));
  await expect.poll(() => cluster.ids.map(added), { message: line }).toEqual([[record], [record]]);
  const [one, other] = cluster.ids.flatMap(added);
  expect(one.index).toBe(other.index);
  expect([one.address, other.address].filter(Boolean)).toEqual(['127.0.0.1']);
  return result;
}

test('changes to users and roles are audited, without their secrets', async () => {
  const password = join(cluster.directory, 'password');
  writeFileSync(password, 'correct horse');
  for (const [line, action, name] of [
    ['role add reader --read a', 'role-add', 'reader'],
    ['role grant reader --read b', 'role-grant', 'reader'],
    ['role revoke reader --read b', 'role-revoke', 'reader'],
    ['user add ada', 'user-add', 'ada'],
    ['user grant ada reader', 'user-grant', 'ada'],
    ['user revoke ada reader', 'user-revoke', 'ada'],
    [`user password ada --new-password-file ${password}`, 'secret-add', 'ada'],
  ])
    await expectApplied(line, { action, name });
  const { id, token } = await expectApplied('user token ada', { action: 'secret-add' });
  await expectApplied(`user revoke-token ada ${id}`, { action: 'secret-remove', secretId: id });
  await expectApplied('user remove ada', { action: 'user-remove', name: 'ada' });
  await expectApplied('role remove reader', { action: 'role-remove', name: 'reader' });
  await expectApplied('auth disable', { action: 'auth-disable' });
  await expectApplied('auth enable', { action: 'auth-enable' });
  for (const node of cluster.ids)
    expect(cluster.node(node).stderr).not.toMatch(RegExp(`horse|${token.split('_').at(-1)}`));
});

test('names and prefixes are audited as they were given', async () => {
  const text = 'kunden/müller/\u009b2J\u202e';
  const permissions = ['read', 'campaign'].map((access) => ({ access, prefix: text }));
  await expectApplied(`role add kunden --read ${text} --campaign ${text}`, {
    permissions: expect.arrayContaining(permissions),
  });
  await expectApplied(`election bind müller ${text}`, { election: 'müller', prefix: text });
  await expectApplied(`election pause müller --reason ${text}`, { reason: text });
  for (const id of cluster.ids) expect(cluster.node(id).stderr).not.toMatch(/[\u009b\u202eÃ]/);
});

test("operators' commands on elections and on the leases of others are audited", async () => {
  const lead = () => admin.election('e').campaign({ candidate: 'a', ttlMs: 60_000 });
  const expectCommand = (line: string, action: string) =>
    expectApplied(`election ${line}`, { action: `election-${action}`, election: 'e' });
  await expectCommand('set e --lock-delay 0s', 'configure');
  await expectCommand('bind e e/', 'bind');
  await expectCommand('unbind e e/', 'bind');
  await expectCommand('pause e --new', 'pause');
  await expectCommand('resume e', 'resume');
  await expectCommand(`evict e --now --expect-token ${(await lead()).token}`, 'evict');
  const first = await lead();
  first.signal.addEventListener('abort', () => void first.resign());
  const waiting = admin.election('e').campaign({ candidate: 'b', ttlMs: 60_000 });
  await expect.poll(async () => JSON.stringify(await raftctl('election show e'))).toContain('"b"');
  await expectCommand('transfer e --to b', 'transfer');
  const { holder } = await waiting;
  await expectApplied(`election resign e --holder ${holder}`, { action: 'withdraw' });
  const { lease } = await lead();
  await expectApplied(`lease revoke ${lease}`, { action: 'lease-revoke', lease });
});

test('requests to a job are audited', async () => {
  const stop = new AbortController();
  const options = { cron: '@yearly', timezone: 'UTC', signal: stop.signal, onNotice: Date };
  const working = admin.schedule('j', options, Date);
  await expect.poll(() => admin.job('j').show()).toMatchObject({ state: 'idle' });
  const expectRequest = (line: string) =>
    expectApplied(`job ${line}`, { action: `job-${line.split(' ')[0]}`, job: 'j' });
  await expectRequest('backfill j --from 2021-06-01 --to 2022-06-01 --force --yes');
  await expect.poll(() => admin.job('j').runs()).toMatchObject([{ result: 'succeeded' }]);
  stop.abort();
  await working;
  for (const line of ['retry j 2022-01-01 --force --yes', 'trigger j', 'skip j'])
    await expectRequest(line);
  await expectRequest(`cancel j --request ${(await admin.job('j').trigger()).id}`);
  await expectApplied('job advance now j', {
    action: 'job-advance',
    job: 'j',
    canceledRequests: 2,
  });
  await expectApplied('job pause j', { action: 'election-pause' });
  await expectApplied('job resume j', { action: 'election-resume' });
  await expectApplied('job remove j', { action: 'job-remove', job: 'j' });
});

test('membership changes, transfers, backups and state checks are audited as requests', async () => {
  const [port] = await allocatePorts(1);
  // A transfer to the node that already leads sends no request.
  await raftctl('leader transfer --to n2');
  for (const [line, fields] of [
    [`snapshot save ${join(cluster.directory, 'backup')}`, { action: 'snapshot-save' }],
    ['check', { action: 'state-check' }],
    ['leader transfer --to n1', { action: 'leader-transfer', to: 'n1' }],
    ['member promote n2', { action: 'member-promote', member: { id: 'n2' } }],
    [`member add n3 127.0.0.1:${port}`, { action: 'member-add' }],
    ['member remove n3', { action: 'member-remove' }],
    [
      `member replace n2 n4 127.0.0.1:${port}`,
      { action: 'member-add', member: expect.objectContaining({ id: 'n4', replaces: 'n2' }) },
    ],
  ]) {
    await raftctl(line);
    await expect
      .poll(() => cluster.ids.flatMap(linesOf), { message: line })
      .toContainEqual(like({ outcome: 'requested', address: '127.0.0.1', ...fields }));
  }
});

test('permitted reads and writes of keys are not audited', async () => {
  await admin.put('unaudited', 'value');
  await admin.get('unaudited');
  await expectApplied('role add later', { action: 'role-add' });
  expect(JSON.stringify(cluster.ids.flatMap(linesOf))).not.toContain('unaudited');
});
