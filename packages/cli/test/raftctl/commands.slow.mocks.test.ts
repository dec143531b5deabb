import { readFileSync } from 'node:fs';
import { platform } from 'node:os';

import { RaftdError } from '@raftd/client';
import { ERRORS, RELEASE } from '@raftd/protocol';
import { StorageError } from '@raftd/storage';
import { expect, onTestFinished, test, vi } from 'vitest';

import { EXAMPLES } from '../../src/raftctl/program/examples.js';
import { allCommands, makeProgram } from '../../src/raftctl/program/program.js';
import { runRaftctl } from '../../src/raftctl/run.js';
import { StandardOutput } from '../../src/raftctl/output/standard-output.js';
import { connectTo } from '../../src/raftctl/session/connect.js';
import { STORAGE_EXITS } from '../../src/storage-exits.js';

// These tests run whole command lines against a fake client. Each client method adds its name and
// arguments to `calls`, and then throws.
const fake = vi.hoisted(() => {
  const state = { error: new Error(), calls: [] as unknown[] };
  const method =
    (name) =>
    (...args) => {
      state.calls.push([name, ...args]);
      throw state.error;
    };
  const fixed = { then: undefined, [Symbol.asyncDispose]: async () => undefined };
  const client = new Proxy(fixed, {
    get: (_, name) => {
      if (name in fixed) return fixed[name];
      return name === 'members' || name === 'auth' ? client : method(name);
    },
  });
  return Object.assign(state, { client, method });
});
vi.mock('../../src/raftctl/session/connect.js', () => ({
  connectTo: vi.fn(async () => fake.client),
  urlOf: () => ({ addresses: [] }),
  secretOf: fake.method('secretOf'),
}));
vi.mock('node:os', { spy: true });
// A mock of a wrong path is ignored, and the examples would then connect to their addresses.
if (!vi.isMockFunction(connectTo)) throw new Error('connectTo is not mocked');
vi.mock('../../src/raftctl/snapshot/restore.js', () => ({ restore: fake.method('restore') }));
vi.mock('../../src/raftctl/cluster/force.js', () => ({ force: fake.method('force') }));
vi.mock('../../src/raftctl/snapshot/verify.js', () => ({ verify: fake.method('verify') }));
vi.mock('@raftd/gateway/import', () => ({ importFromEtcd: fake.method('importFromEtcd') }));
vi.mock('../../src/raftctl/security/cert-files.js', () => ({
  init: fake.method('init'),
  issueNode: fake.method('issueNode'),
  createSecret: fake.method('createSecret'),
  issueClient: fake.method('issueClient'),
}));
vi.mock('../../../client/src/security/environment.js', async (original) => ({
  ...(await original()),
  readSecretFile: () => `raftd_${'0'.repeat(32)}_secret`,
}));
vi.mock('../../src/raftctl/keys/txn-document.js', () => ({
  readTxn: () => ({ txn: {}, guards: [{ election: 'file', token: 1n }] }),
}));
vi.mock('../../src/raftctl/elect/watchdog.js', () => ({
  Watchdog: class {
    start() {}
    [Symbol.dispose]() {}
  },
}));

async function raftctl(line: string, error: Error = new RaftdError('FENCED', 'planted')) {
  Object.assign(fake, { error, calls: [] });
  const { argv } = process;
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const stdout = vi.spyOn(StandardOutput.prototype, 'write').mockResolvedValue();
  const text = (spy) => spy.mock.calls.map(([chunk]) => chunk).join('');
  process.argv = ['node', 'raftctl', ...line.split(' ')];
  try {
    await runRaftctl();
    return {
      code: process.exitCode ?? 0,
      stdout: text(stdout),
      stderr: text(stderr),
      calls: fake.calls,
    };
  } finally {
    process.argv = argv;
    process.exitCode = undefined;
    vi.restoreAllMocks();
  }
}

const PAGE = readFileSync(
  new URL('../../../../docs/reference/raftctl.md', import.meta.url),
  'utf8',
);
const ROWS = [...PAGE.matchAll(/^\| (\d+) \|[^|]+\|(.*)\|$/gm)];

function documentedExit(line: string, code: string) {
  const exits = ROWS.filter((row) => row[2].includes(`\`${code}\``)).map((row) => Number(row[1]));
  if (line.startsWith('cron ')) return exits.findLast((exit) => exit !== 121);
  return /^(elect|lock) /.test(line) ? exits.at(-1) : exits[0];
}

const LINES = EXAMPLES.map((line) => line.replace('raftctl ', ''));

test.each(LINES.filter((line) => !/^(version|fence sql|completion|job next)/.test(line)))(
  '%s exits as documented for every error code',
  async (line) => {
    const errors = line.startsWith('snapshot restore')
      ? Object.keys(STORAGE_EXITS).map((code) => new StorageError(code, 'planted'))
      : Object.keys(ERRORS).map((code) => new RaftdError(code, 'planted'));
    for (const error of errors) {
      const { code, stderr } = await raftctl(line, error);
      expect(stderr).toContain('planted');
      expect(code, error.code).toBe(documentedExit(line, error.code));
    }
  },
);

test('a nearly full disk exits with 5', async () => {
  const error = new RaftdError('QUOTA_EXCEEDED', 'disk', { details: { id: 'n1' } });
  expect((await raftctl('put k v', error)).code).toBe(5);
});

test('the help of every command has an example and the global options', async () => {
  const words = (command) => (command.parent ? `${words(command.parent)}${command.name()} ` : '');
  for (const command of allCommands(makeProgram(new StandardOutput()))) {
    const { stdout } = await raftctl(`${words(command)}--help`);
    expect(stdout).toContain(`$ raftctl ${words(command)}`.trim());
    expect(stdout).toMatch(/--endpoints.*--output/s);
  }
});

test.each([
  'status --endpoints a:1, b:1',
  '--endpoints a:1, b:1 status',
  'cert init --out x --peers a, b',
])('%s says that the list has a space', async (line) => {
  expect((await raftctl(line)).stderr).toMatch(/write the list after --\w+ without spaces/);
});

test.each(['lock a', 'elect a', 'cron a @daily'])('%s refuses only on Windows', async (line) => {
  onTestFinished(() => void vi.mocked(platform).mockReset());
  vi.mocked(platform).mockReturnValue('win32');
  const refusal = { code: 2, stderr: expect.stringContaining('WSL'), calls: [] };
  expect(await raftctl(`${line} -- node`)).toMatchObject(refusal);
  vi.mocked(platform).mockReturnValue('darwin');
  expect((await raftctl(`${line} -- node`)).calls).toHaveLength(1);
});

test.each(['version', '--version', '-V'])('%s prints the version', async (line) => {
  expect(await raftctl(line)).toMatchObject({ code: 0, stdout: `${RELEASE}\n` });
});

const A = { election: 'a', token: 1n };
const B = { election: 'b', token: 2n };
const ANY = expect.anything();

test.each([
  ['del k', ['delete', 'k', {}]],
  ['range app/ --prefix -o JSON', ['range', { prefix: 'app/' }, ANY]],
  ['range --prefix -x', ['range', { prefix: '-x' }, ANY]],
  ['watch app/ --prefix --only PUT', ['watch', { prefix: 'app/' }, { only: 'put' }]],
  ['election list', ['listElections', ANY]],
  ['lease ls', ['listLeases', ANY]],
  ['member ls', ['list']],
  ['member add n4 WS://d:1/', ['add', { address: 'd:1' }]],
  ['lease grant --ttl 1m30s', ['grantLease', { ttlMs: 90_000 }]],
  ['put k v --guard a:1 --guard b:2', ['put', 'k', ANY, { guard: [A, B] }]],
  ['delete k --guard a:1 --guard b:2', ['delete', 'k', { guard: [A, B] }]],
  ['delete app/ --prefix --guard=a:1', ['deleteRange', { prefix: 'app/' }, { guard: [A] }]],
  ['txn --guard a:1', ['txn', {}, { guard: [{ election: 'file' }, A] }]],
])('%s is accepted', async (line, call) => {
  expect(await raftctl(line)).toMatchObject({
    calls: [call],
    stderr: 'raftctl: planted (FENCED)\n',
  });
});

test.each([
  ['get app/ --prefix', 'range --prefix'],
  ['put k', "'-' as VALUE"],
  ['get k -w json', '-o json'],
  ['-w json get k', '-o json'],
  ['range --keys-only', '.records[].key'],
  ['endpoint health', 'raftctl status'],
  ['backup file', 'snapshot save'],
  ['lease grant 60', '--ttl 60s'],
  ['lease keep-alive x', 'lease renew'],
  ['lock x node --version', 'add -- before the command'],
  ['delete --prefix', '--prefix needs a value'],
  ['delete  --prefix', 'would delete every key'],
  ['election evict e --expect-token 1 --expect-token 2', 'two different values'],
  ['election resign e --holder a --holder b', 'two different values'],
  ['election transfer e --to b --reason --expect-token=1', '--reason needs a value'],
])('%s is refused with "%s"', async (line, advice) => {
  expect(await raftctl(line)).toMatchObject({
    code: 2,
    calls: [],
    stderr: expect.stringContaining(advice),
  });
});

test.each(['lock show x', 'lock list', 'elect ls'])(
  '%s names the election commands',
  async (line) => {
    const { code, stderr } = await raftctl(line);
    expect(stderr).toContain('raftctl election ls or raftctl election show NAME');
    expect(code).toBe((await raftctl('lock x true')).code);
  },
);

test.each([
  ['5ms', 1_000],
  ['2s', 2_000],
])('lock --wait %s waits %i ms for a connection', async (wait, timeoutMs) => {
  await raftctl(`lock show --wait ${wait} -- true`);
  expect(vi.mocked(connectTo).mock.lastCall?.[1]).toMatchObject({ timeoutMs });
});

test('raftctl needs only one endpoint whose host can exist, as a worker does', async () => {
  const stderrOf = async (list) => (await raftctl(`--endpoints ${list} member add n2 a:1`)).stderr;
  vi.mocked(connectTo).mockImplementation(async ({ endpoints }) => endpoints && fake.client);
  expect(await stderrOf('127.0.0.1:7400,10.0.0.256:7400')).toContain('planted');
  expect(await stderrOf('10.0.0.256:7400,<ip3>:7400')).toContain('is not an address');
});
