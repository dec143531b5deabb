// The names that docs/reference/stability.md promises to keep.

import { fileURLToPath } from 'node:url';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { beforeEach, describe, expect, test } from 'vitest';

import { Checkout } from '../../src/checkout.js';
import { execute } from '../../src/execute.js';
import { httpGet } from '../../src/http-get.js';
import { run } from '../../src/index.js';
import { BUILD_MS, buildRelease, COMMITS, LAST_RELEASE } from '../../src/releases.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const current = new Checkout(ROOT);

const COMMANDS = [
  ...['status', 'doctor', 'check', 'member list', 'auth status', 'role list', 'lease list'],
  ...['put k v', 'get k', 'range', 'delete k'],
  ...['list', 'show', 'history'].map((verb) => `election ${verb} billing`),
  ...['list', 'show', 'ticks', 'runs', 'trigger'].map((verb) => `job ${verb} billing`),
];

/** The path of every field in a JSON value. */
function fieldsOf(value: unknown, path: string): string[] {
  if (value === null || typeof value !== 'object') return [path];
  const below = Object.entries(value).flatMap(([key, it]) =>
    fieldsOf(it, Array.isArray(value) ? path : `${path}.${key}`),
  );
  return [path, ...below];
}

/** The metrics and JSON fields of a node that has run a job. */
async function outputOf(version: Checkout): Promise<string[]> {
  await using cluster = await startCluster({ nodes: 1, bin: () => version.bin('raftd') });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 60_000 });
  const options = { cron: '0 3 29 2 *', timezone: 'UTC', ttlMs: 600_000 };
  const scheduled = client.schedule('billing', options, () => undefined);
  const job = client.job('billing');
  await expect.poll(() => job.trigger()).toBeDefined();
  await expect.poll(() => job.ticks()).toMatchObject([{ outcome: 'succeeded' }]);
  const get = async (path: string) =>
    (await httpGet(`http://${cluster.address('n1')}${path}`)).body;
  const names: string[] = [];
  for (const line of COMMANDS) {
    const args = ['--endpoints', cluster.endpoints, '-o', 'json', ...line.split(' ')];
    const { stdout } = await run('raftctl', args, { bin: version.bin('raftctl') });
    names.push(...fieldsOf(JSON.parse(stdout), line));
  }
  for (const path of ['/status', '/health', '/v1/openapi.json'])
    names.push(...fieldsOf(JSON.parse(await get(path)), path));
  const metrics = await get('/metrics');
  names.push(...metrics.match(/^# TYPE .*/gm));
  for (const [, name, labels] of metrics.matchAll(/^(\w+)\{(.*)\}/gm))
    names.push(...labels.match(/\w+(?==")/g).map((label) => `${name} ${label}`));
  await Promise.all([client.shutdown(), scheduled]);
  // A busy machine can cause a problem in one run only.
  return names.filter((name) => !/^(\/status\.problems\.|raftd_problem )/.test(name));
}

// The last release has every name of the earlier ones, because it passed these tests.
describe('the names of the last release', () => {
  let released: Checkout;
  beforeEach(async (context) => {
    released = await buildRelease(context, LAST_RELEASE);
  }, BUILD_MS);

  test('every released export, class member and option still exists', async () => {
    const before = await released.exportedNames();
    expect(before).toContain('@raftd/client exports connect');
    expect(before).toContain('@raftd/client declares ConnectOptions');
    expect(before).toContain('@raftd/client declares Client.election');
    expect(before).toContain('@raftd/client declares ConnectOptions.timeoutMs');
    const now = new Set(await current.exportedNames());
    expect(before.filter((name) => !now.has(name))).toEqual([]);
  });

  test("the simulator's JSON report keeps its released keys", async () => {
    const keysOf = async (version: Checkout) => {
      const output = await version.simulate(...'storm --seed 1 --storm-ms 1000 --json'.split(' '));
      const report = JSON.parse(output.trim().split('\n').at(-1));
      return [report, report.faultsByKind, report.sometimes].flatMap(Object.keys);
    };
    const before = await keysOf(released);
    expect(before).toContain('split vote');
    expect(await keysOf(current)).toEqual(expect.arrayContaining(before));
  });

  test('every released flag of raftd still exists', async () => {
    const flagsOf = async (version: Checkout) =>
      (await version.run('raftd', '--help'))
        .match(/(?<=^ {2})-[\w-]+(, -[\w-]+)*/gm)
        .flatMap((it) => it.split(', '));
    const before = await flagsOf(released);
    expect(before).toContain('--force-new-cluster');
    expect(await flagsOf(current)).toEqual(expect.arrayContaining(before));
  });

  test('every released command, alias and flag of raftctl still exists', async () => {
    const linesOf = (command, words: string): string[] => [
      words,
      ...command
        .createHelp()
        .visibleOptions(command)
        .flatMap(({ short, long }) => [short, long].filter(Boolean))
        .map((flag) => `${words} ${flag}`),
      ...command.commands.flatMap((it) =>
        [it.name(), ...it.aliases()].flatMap((name) => linesOf(it, `${words} ${name}`)),
      ),
    ];
    const linesIn = async (version: Checkout) => {
      const { makeProgram } = await version.load('../packages/cli/dist/raftctl/program/program.js');
      return linesOf(makeProgram(process.stdout, String), 'raftctl');
    };
    const [before, now] = [await linesIn(released), await linesIn(current)];
    expect(before).toContain('raftctl snapshot restore --data-dir');
    expect(before.filter((line) => !now.includes(line))).toEqual([]);
  });

  test('every released exit code and error code keeps its meaning', async () => {
    const codesOf = async (version: Checkout) => {
      const { EXIT } = await version.load('../packages/cli/dist/exit-codes.js');
      const { STORAGE_EXITS } = await version.load('../packages/cli/dist/storage-exits.js');
      const { ERRORS } = await version.load('../packages/protocol/dist/index.js');
      const errors = Object.entries(ERRORS).map(([code, it]) => [code, [it.class, it.retryable]]);
      return { ...EXIT, ...STORAGE_EXITS, ...Object.fromEntries(errors) };
    };
    const before = await codesOf(released);
    expect(before).toMatchObject({ usage: 2, DATA_LOCKED: 10, FENCED: ['rejected', false] });
    expect(await codesOf(current)).toMatchObject(before);
  });

  // Many log events and metrics appear only during a fault or in a worker.
  test.each([
    ['tls_trust_changed', "event: '[a-z_]+'", ['packages/*/src/*']],
    [
      'client_leading',
      "'[a-z]+(_[a-z]+)+'",
      ['packages/*/src/*metrics*', '*/client/src/prometheus.ts'],
    ],
  ])('the sources have every released name like %s', async (one, pattern, paths) => {
    const namesIn = async (...commit: string[]) =>
      (await execute(ROOT, 'git', 'grep', '-ohE', pattern, ...commit, '--', ...paths)).split('\n');
    const [before, now] = [await namesIn(COMMITS[LAST_RELEASE]), await namesIn()];
    expect(before.join()).toContain(one);
    expect(before.filter((name) => !now.includes(name))).toEqual([]);
  });

  test('a node and raftctl keep their released metrics and JSON fields', async () => {
    const [before, now] = [await outputOf(released), await outputOf(current)];
    for (const name of [
      'raftd_job_failing name',
      '/status.fsync.p99Ms',
      'job runs billing.runs.id',
    ])
      expect(before).toContain(name);
    expect(before.filter((name) => !now.includes(name))).toEqual([]);
  });
});
