import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { type LocalCluster, startCluster } from '@raftd/scripts';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

import { leaderOf, type Ran, run, startRaftctl } from '../../src/index.js';

let cluster: LocalCluster;
let scratch: string;

beforeAll(async () => {
  scratch = await mkdtemp(join(tmpdir(), 'raftctl-'));
  cluster = await startCluster({ nodes: 3 });
  await leaderOf(cluster);
});

afterAll(async () => {
  await cluster.stop();
  await rm(scratch, { recursive: true, force: true });
});

const raftctl = (...args: readonly string[]): Promise<Ran> => {
  return run('raftctl', args, { environment: { RAFTD_ENDPOINTS: cluster.endpoints } });
};

async function json<Document>(...args: readonly string[]): Promise<Document> {
  const { code, stdout, stderr } = await raftctl('-o', 'json', ...args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout) as Document;
}

test('status shows every node, one of them the leader, in the documented JSON', async () => {
  const status = await json<{ leader: string; nodes: Record<string, unknown>[] }>('status');
  expect(status.nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
  expect(status.nodes.filter(({ role }) => role === 'leader')).toHaveLength(1);
  const keys = ['id', 'address', 'reachable', 'role', 'term', 'commitIndex'];
  const sizes = ['snapshotIndex', 'logBytes', 'stateBytes', 'freeBytes'];
  const known = [
    ...keys,
    'appliedIndex',
    'lag',
    'version',
    ...sizes,
    'quotaUsedBytes',
    'quotaBytes',
  ];
  expect(Object.keys(status.nodes[0] ?? {})).toEqual(known);
  expect((await raftctl('status')).stdout).toMatch(/NODE +ADDRESS +ROLE.*QUOTA\n.* 0% of \d/);
});

test('status still answers, with exit code 0, when one node is down', async () => {
  await cluster.kill('n3');
  // n3 may have been the leader, and raftctl starts faster than an election.
  await leaderOf(cluster);
  const { nodes } = await json<{ nodes: { id: string; reachable: boolean }[] }>('status');
  expect(nodes.find(({ id }) => id === 'n3')?.reachable).toBe(false);
  await cluster.startNode('n3');
});

test('members, leadership transfer and check print the documented JSON', async () => {
  const to = (await leaderOf(cluster)) === 'n1' ? 'n2' : 'n1';
  expect(await json('leader', 'transfer', '--to', to)).toEqual({ leader: to });
  const member = { id: 'n1', address: cluster.address('n1'), role: 'voter', joined: true };
  const list = await json<{ members: object[] }>('member', 'list');
  expect(list).toMatchObject({ cluster: expect.any(String) as string, settled: true });
  expect(list.members[0]).toEqual({ ...member, replaces: null });
  const { agree, nodes } = await json<{ agree: boolean; nodes: object[] }>('check');
  expect({ agree, nodes: nodes.length }).toEqual({ agree: true, nodes: 3 });
});

test('put, get, range and delete work and share one JSON shape', async () => {
  expect(await json('put', 'jobs/1', 'one')).toMatchObject({ version: 1 });
  const record = await json<object>('get', 'jobs/1');
  expect(record).toMatchObject({ key: 'jobs/1', value: 'one', version: 1, lease: null });
  await json('put', 'jobs/2', 'two');
  const found = await json<object>('range', '--prefix', 'jobs/');
  expect(found).toMatchObject({ records: [{ key: 'jobs/1' }, { key: 'jobs/2' }], more: false });
  expect((await raftctl('get', 'jobs/2')).stdout).toBe('two');
  expect(await json('delete', 'jobs/1')).toEqual({ deleted: 1 });
  expect((await raftctl('get', 'jobs/1')).code).toBe(3);
  expect((await raftctl('delete', 'jobs/1')).code).toBe(3);
  expect(await json('delete', '--prefix', 'jobs/')).toEqual({ deleted: 1 });
});

test('a transaction runs one branch, and exits with code 4 if its comparison fails', async () => {
  const file = join(scratch, 'txn.json');
  const create = {
    compare: [{ key: 'once', target: 'version', operator: '=', operand: 0 }],
    then: [{ type: 'put', key: 'once', value: 'first' }],
    else: [{ type: 'get', key: 'once' }],
  };
  await writeFile(file, JSON.stringify(create));
  expect((await raftctl('txn', file)).code).toBe(0);
  const again = await raftctl('-o', 'json', 'txn', file);
  expect(again.code).toBe(4);
  expect(JSON.parse(again.stdout)).toMatchObject({
    succeeded: false,
    results: [{ type: 'get', record: { value: 'first' } }],
  });
  await writeFile(file, JSON.stringify({ then: [{ type: 'explode' }] }));
  const malformed = await raftctl('txn', file);
  expect(malformed.code).toBe(2);
  expect(malformed.stderr).toContain('type');
});

test('a lease is granted, shown, renewed and revoked with the keys it carries', async () => {
  const { lease } = await json<{ lease: string }>('lease', 'grant', '--ttl', '30s');
  await json('put', 'leased', 'value', '--lease', lease);
  expect(await json('lease', 'show', lease)).toMatchObject({ lease, ttlMs: 30_000, keys: 1 });
  expect(await json('lease', 'renew', lease)).toMatchObject({ ttlMs: 30_000, ending: false });
  expect(await json<object[]>('lease', 'list')).toHaveLength(1);
  expect(await json('lease', 'revoke', lease)).toMatchObject({ outcome: 'revoked' });
  expect((await raftctl('get', 'leased')).code).toBe(3);
  expect((await raftctl('lease', 'renew', lease)).code).toBe(3);
  expect((await raftctl('lease', 'show', lease)).code).toBe(3);
});

/** A streaming command, whose output is read one JSON line at a time. */
interface Stream {
  next: () => Promise<Record<string, unknown>>;
  interrupt: () => Promise<number | null>;
  /** Closes the pipe as `head` does, calls `cause` to produce output and returns the exit code. */
  leave: (cause: () => Promise<unknown>) => Promise<number | null>;
  /** Waits for the command to exit and returns its exit code. */
  ended: () => Promise<number | null>;
}

function stream(...args: readonly string[]): Stream {
  const { process, next, exit } = startRaftctl(cluster.endpoints, ['-o', 'json', ...args]);
  return {
    next: async () => JSON.parse((await next()) ?? '') as Record<string, unknown>,
    leave: async (cause) => {
      process.stdout?.destroy();
      await cause();
      return exit;
    },
    interrupt: () => {
      process.kill('SIGINT');
      return exit;
    },
    ended: () => exit,
  };
}

test('a stream exits with code 0 when its reader closes the pipe', async () => {
  const put = (): Promise<{ revision: number }> => json('put', 'left', 'a');
  const { revision } = await put();
  const watch = stream('watch', 'left', '--from', String(revision));
  expect(await watch.next()).toMatchObject({ type: 'put', key: 'left', revision });
  expect(await watch.leave(put)).toBe(0);
});

test('campaign, show, observe, guarded writes, fence advance and resign agree', async () => {
  const observer = stream('election', 'observe', 'story');
  expect(await observer.next()).toMatchObject({ election: 'story', leader: null });
  const campaign = stream('election', 'campaign', 'story', '--id', 'me', '--metadata', 'rack 7');
  const granted = await campaign.next();
  const token = String(granted.token);
  expect(granted).toMatchObject({ event: 'granted', candidate: 'me' });
  expect(await observer.next()).toMatchObject({ leader: { candidate: 'me', token } });
  const shown = await json<{ leader: { metadata: string } }>('election', 'show', 'story');
  expect(shown).toMatchObject({ election: 'story', queue: [], paused: false, leader: { token } });
  expect(shown.leader.metadata).toBe('rack 7');

  expect((await raftctl('put', 'cursor', '1', '--guard', `story:${token}`)).code).toBe(0);
  const stale = await raftctl('put', 'cursor', '2', '--guard', `story:${BigInt(token) - 1n}`);
  expect(stale.code).toBe(4);
  expect(stale.stderr).toMatch(new RegExp(`FENCED|${token}`));
  expect((await raftctl('fence', 'advance', 'ledger', 'story', token)).code).toBe(0);
  const above = String(BigInt(token) + 1_000n);
  expect((await raftctl('fence', 'advance', 'ledger', 'story', above)).code).toBe(2);

  expect(await campaign.interrupt()).toBe(0);
  expect(await observer.next()).toMatchObject({ leader: null });
  expect((await raftctl('put', 'cursor', '3', '--guard', `story:${token}`)).code).toBe(4);
  expect((await raftctl('fence', 'advance', 'ledger', 'story', token)).code).toBe(4);
  expect(await observer.interrupt()).toBe(0);
  expect(await json<object[]>('election', 'ls', 'sto')).toHaveLength(1);
  expect((await raftctl('election', 'show', 'never')).code).toBe(3);
});

test('an operator evicts, transfers, pauses, resumes and sees why leaders changed', async () => {
  const [name, reason] = ['charges', 'double charges'];
  const [a, b, c] = ['a', 'b', 'c'].map((id) => {
    return stream('election', 'campaign', name, '--id', id, '--ttl', '10m');
  }) as [Stream, Stream, Stream];
  const first = await Promise.race([a, b, c].map((each) => each.next()));
  const token = String(first.token);
  await waitingIn(name, 2);

  const stale = String(BigInt(token) - 1n);
  const refused = await raftctl('election', 'evict', name, '--expect-token', stale);
  expect(refused).toMatchObject({ code: 4, stderr: expect.stringContaining(token) as string });
  expect((await raftctl('election', 'evict', name)).code).toBe(2);
  expect((await raftctl('election', 'transfer', name, '--to', 'nobody')).code).toBe(3);

  const { queue } = await json<Shown>('election', 'show', name);
  const [next, last] = queue.map(({ candidate }) => candidate) as [string, string];
  const observer = stream('election', 'observe', name);
  expect(await observer.next()).toMatchObject({ leader: { token, ending: false } });
  const moved = ['transfer', name, '--to', last, '--expect-token', token, '--reason', reason];
  const ended = await json<{ waitMs: number }>('election', ...moved);
  // The holder is notified, stops and withdraws, so the successor does not wait for its lease.
  expect(ended.waitMs).toBeGreaterThan(10_000);
  const second = await leaderBecomes(name, last);
  expect(await observer.next()).toMatchObject({ leader: { token, ending: true } });
  expect(await observer.next()).toMatchObject({ leader: { token: second, ending: false } });
  await observer.interrupt();

  const evict = ['evict', name, '--expect-token', second, '--now', '--reason', 'again'];
  expect(await json('election', ...evict)).toMatchObject({ waitMs: 0 });
  await leaderBecomes(name, next);
  const mistyped = await raftctl('election', 'pause', `${name}x`);
  expect(mistyped).toMatchObject({ code: 3, stderr: expect.stringContaining('add --new') });
  expect(await json('election', 'pause', name, '--reason', 'stop')).toMatchObject({ paused: true });
  const paused = await raftctl('election', 'pause', name, '--reason', 'other');
  expect(paused).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/already.*stop/) as string,
  });
  expect(await json('election', 'show', name)).toMatchObject({ paused: true });
  expect(await json('election', 'resume', name)).toEqual({ election: name, paused: false });
  expect((await raftctl('election', 'resume', name)).code).toBe(3);
  expect((await raftctl('election', 'resume', 'never')).code).toBe(3);

  const history = await json<{ handOvers: object[] }>('election', 'history', name);
  expect(history.handOvers.slice(0, 3)).toMatchObject([
    { from: null, to: { candidate: first.candidate, token }, cause: 'campaigned' },
    { from: { token }, to: { candidate: last, token: second }, cause: 'transferred', reason },
    { from: { token: second }, to: { candidate: next }, cause: 'evicted', reason: 'again' },
  ]);
  expect((await raftctl('election', 'history', name)).stdout).toContain(reason);
  expect((await raftctl('election', 'history', 'never')).code).toBe(3);
  // Each lost its grant to an operator: exit code 4.
  expect(await Promise.all([a, b, c].map((each) => each.ended()))).toEqual([4, 4, 4]);
});

test('only the holder can write keys that are bound to an election', async () => {
  expect(await json('election', 'bind', 'ledger', 'ledger/')).toMatchObject({
    prefixes: ['ledger/'],
  });
  const refused = await raftctl('put', 'ledger/1', 'x');
  expect(refused.code).toBe(4);
  expect(refused.stderr).toMatch(/require the fencing token of election ledger/);
  const holder = stream('election', 'campaign', 'ledger');
  const token = (await holder.next())['token'] as string;
  await json('put', 'ledger/1', 'x', '--guard', `ledger:${token}`);
  expect((await raftctl('election', 'bind', 'other', 'ledger/1')).code).not.toBe(0);
  expect(await json('election', 'unbind', 'ledger', 'ledger/')).toMatchObject({ prefixes: [] });
  await json('put', 'ledger/1', 'y');
  const again = await raftctl('election', 'unbind', 'ledger', 'ledger/');
  expect(again).toMatchObject({ code: 3, stderr: expect.stringContaining('not bound') as string });
  await holder.interrupt();
});

test('election set stores and shows settings, and wakes those waiting for a permit', async () => {
  const settings = { permits: 1, lockDelayMs: 5_000, prefixes: [] };
  const set = ['election', 'set', 'pool', '--permits', '1', '--lock-delay', '5s'];
  expect(await json(...set)).toEqual({ election: 'pool', ...settings });
  const job = (id: string): Stream => stream('lock', 'pool', '--shared', '--', 'sh', '-c', JOB, id);
  const first = job('first');
  expect(await first.next()).toEqual({ job: 'first' });
  const second = job('second');
  await waitingIn('pool', 1);
  expect(await json('election', 'show', 'pool')).toMatchObject({
    leader: null,
    holders: [{ token: expect.any(String) as string }],
    queue: [{ position: 1, shared: true }],
    ...settings,
  });
  expect(await json('election', 'set', 'pool', '--permits', 'any')).toMatchObject({
    permits: null,
    lockDelayMs: 5_000,
  });
  expect(await second.next()).toEqual({ job: 'second' });
  for (const command of ['show', 'ls']) {
    const { stdout } = await raftctl('election', command, 'pool');
    expect(stdout.match(/^pool /gm), `both holders in \`${command}\``).toHaveLength(2);
  }
  expect((await raftctl('election', 'set', 'pool')).code).toBe(2);
  expect((await raftctl('election', 'set', 'pool', '--permits', '0')).code).toBe(2);
  await Promise.all([first.interrupt(), second.interrupt()]);
});

const JOB = `echo "{ \\"job\\": \\"$0\\" }"; exec sleep 600`;

interface Shown {
  readonly leader: { readonly candidate: string; readonly token: string } | null;
  readonly queue: readonly { readonly candidate: string }[];
}

async function waitingIn(name: string, count: number): Promise<void> {
  await vi.waitFor(async () => {
    expect((await json<Shown>('election', 'show', name)).queue).toHaveLength(count);
  }, PATIENCE);
}

/** Waits until the candidate leads and returns its token. */
function leaderBecomes(name: string, candidate: string): Promise<string> {
  return vi.waitFor(async () => {
    const { leader } = await json<Shown>('election', 'show', name);
    expect(leader).toMatchObject({ candidate });
    return leader?.token ?? '';
  }, PATIENCE);
}

const PATIENCE = { timeout: 20_000, interval: 100 };

test('watch prints each change of a prefix once, in order, from the revision asked', async () => {
  const { revision } = await json<{ revision: number }>('put', 'seen/1', 'a');
  const watch = stream('watch', '--prefix', 'seen/', '--from', String(revision));
  expect(await watch.next()).toMatchObject({ type: 'put', key: 'seen/1', value: 'a', revision });
  await json('put', 'seen/2', 'b');
  await json('delete', 'seen/1');
  expect(await watch.next()).toMatchObject({ type: 'put', key: 'seen/2' });
  expect(await watch.next()).toMatchObject({ type: 'delete', key: 'seen/1', reason: 'user' });
  expect(await watch.interrupt()).toBe(0);
});

test('watch shows only puts or only deletes, and the previous value with --previous', async () => {
  const { revision } = await json<{ revision: number }>('put', 'kept', 'a');
  await json('put', 'kept', 'b');
  await json('delete', 'kept');
  const from = ['--from', String(revision + 1)];
  const puts = stream('watch', 'kept', '--only', 'put', '--previous', ...from);
  expect(await puts.next()).toMatchObject({ value: 'b', previous: { value: 'a' } });
  expect(await puts.interrupt()).toBe(0);
  const deletes = stream('watch', 'kept', '--only', 'delete', ...from);
  expect(await deletes.next()).toMatchObject({ type: 'delete', key: 'kept' });
  expect(await deletes.interrupt()).toBe(0);
});

test('one observer sees every election with a prefix', async () => {
  const views = stream('election', 'observe', '--prefix', 'tenant/');
  const holders = ['tenant/1', 'tenant/2'].map((name) => stream('election', 'campaign', name));
  const seen = [await views.next(), await views.next()].map((view) => view['election']);
  expect(seen.map(String).sort()).toEqual(['tenant/1', 'tenant/2']);
  for (const holder of holders) await holder.interrupt();
  expect(await views.next()).toMatchObject({ leader: null });
  expect(await views.interrupt()).toBe(0);
  expect((await raftctl('election', 'observe')).code).toBe(2);
});

test('bytes that are not UTF-8 appear as base64', async () => {
  const file = join(scratch, 'binary.json');
  const value = { base64: '/wA=' };
  await writeFile(file, JSON.stringify({ then: [{ type: 'put', key: 'binary', value }] }));
  await json('txn', file);
  expect(await json('get', 'binary')).toMatchObject({ value });
});

test.each<{ name: string; args: string[]; code: number; says: RegExp }>([
  { name: 'an unknown flag', args: ['get', 'k', '--fast'], code: 2, says: /--fast/ },
  { name: 'an unknown command', args: ['gett', 'k'], code: 2, says: /gett/ },
  { name: 'an unknown output', args: ['-o', 'xml', 'status'], code: 2, says: /xml.*table.*json/s },
  {
    name: 'a bare number as duration',
    args: ['lease', 'grant', '--ttl', '5'],
    code: 2,
    says: /500ms/,
  },
  {
    name: 'a lease TTL below the limit',
    args: ['lease', 'grant', '--ttl', '1ms'],
    code: 2,
    says: /ttl.*500/is,
  },
  {
    name: 'a key beside a prefix to watch',
    args: ['watch', 'a', '--prefix', 'b'],
    code: 2,
    says: /either KEY or --prefix/,
  },
  { name: 'an empty prefix', args: ['delete', '--prefix', ''], code: 2, says: /every key/ },
  {
    name: 'a duration above the timer limit',
    args: ['--timeout', '597h', 'status'],
    code: 2,
    says: /596h/,
  },
  { name: 'an unknown lease', args: ['put', 'k', 'v', '--lease', 'none'], code: 3, says: /none/ },
  { name: 'a malformed guard', args: ['put', 'k', 'v', '--guard', 'x'], code: 2, says: /--guard/ },
  { name: 'an oversize key', args: ['put', 'k'.repeat(4_097), 'v'], code: 2, says: /key.*4096/is },
  {
    name: 'a malformed token',
    args: ['fence', 'advance', 'r', 'e', '-1'],
    code: 2,
    says: /-1|TOKEN/,
  },
])('raftctl refuses $name, naming it', async ({ args, code, says }) => {
  const ran = await raftctl(...args);
  expect(ran.stderr).toMatch(says);
  expect(ran.code).toBe(code);
});

test('SIGINT ends a waiting call with exit code 130', async () => {
  const silent = createServer();
  silent.listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const { port } = silent.address() as AddressInfo;
  const bin = fileURLToPath(new URL('../bin/raftctl.js', import.meta.resolve('@raftd/cli')));
  const args = [bin, '--endpoints', `ws://127.0.0.1:${port}`, '--timeout', '60s', 'get', 'k'];
  const waiting = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  const [socket] = (await once(silent, 'connection')) as [Socket];
  waiting.kill('SIGINT');
  const [code] = (await once(waiting, 'exit')) as [number | null];
  expect(code).toBe(130);
  socket.destroy();
  silent.close();
});

test('an unreachable cluster gives exit code 5 within the timeout', async () => {
  const args = ['--endpoints', 'ws://127.0.0.1:9', '--timeout', '500ms', 'get', 'k'];
  const { code, stderr } = await run('raftctl', args);
  expect(stderr).toMatch(/none of 127\.0\.0\.1:9 .*ECONNREFUSED/);
  expect(stderr).not.toContain('default address');
  expect(code).toBe(5);
});
