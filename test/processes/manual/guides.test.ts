import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { connect } from '@raftd/client';
import { allocatePorts, findDatabaseProgram, startCluster, startPostgres } from '@raftd/scripts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { execute } from '../../src/execute.js';
import { followGuide, projectWith } from '../../src/guide.js';
import { httpGet } from '../../src/http-get.js';
import { PATIENT, requireProgram } from '../../src/index.js';
import { freezeAndWake, LineWorker } from '../../src/line-worker.js';
import { packClient } from '../../src/pack-client.js';
import { blocksOf, docsChapter, docsPage } from '../../src/page.js';
import { packRaftd } from '../../src/pack-raftd.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const INSTALLED = join(ROOT, 'test/processes/packaging/installed');
const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const { version } = JSON.parse(read(ROOT, 'package.json'));
const CLIENT = `raftd-client-${version}.tgz`;
const FULL = `raftd-${version}.tgz`;

const TRACING = [
  '@opentelemetry/api@1.9.1',
  '@opentelemetry/sdk-trace-node@2.12.2',
  '@opentelemetry/instrumentation-pg@0.76.0',
  'pg@8.23.1',
];

/** The commands that run a script, separated by commas, such as `bun,deno run -A`. */
const RUNTIMES = process.env['RAFTD_RUNTIMES']?.split(',') ?? [process.execPath];

/** Installing and building NestJS and Next.js is slow, so only `npm run soak -- guides` does it. */
const HAS_SLOW_GUIDES = process.env['RAFTD_ALL_GUIDES'] === '1';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-guides-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const packed = join(scratch, 'clone/packages/client');

beforeAll(async () => {
  await packClient(scratch);
  mkdirSync(join(scratch, 'bin'));
  for (const name of ['raftd', 'raftctl']) {
    symlinkSync(join(ROOT, `packages/cli/bin/${name}.js`), join(scratch, 'bin', name));
  }
});

const emptyProject = (tarball: string) => projectWith(join(scratch, tarball));

/** Runs a page with free ports in place of its own, and compares each command's output. */
async function expectGuide(text: string, project: string, prelude = '') {
  const [raftd, http] = await allocatePorts(2);
  const page = text.replaceAll('7400', raftd).replaceAll('8080', http);
  // npm's own warnings depend on the .npmrc of whoever runs the test.
  const setUp = `export PATH="${scratch}/bin:$PATH" npm_config_loglevel=error; ${prelude}`;
  await expect(followGuide(page, project, setUp)).resolves.toBeUndefined();
}

/** A chapter of the frameworks guide, after the steps of the set-up that provide a node. */
function frameworkGuide(name: string): string {
  const setUp = docsPage('guides/tutorial', 'Set up').replace(/^\$ npm .*\n\.{3}\n.*\n/m, '');
  return setUp.replace('node_modules/.bin/', '') + docsChapter('guides/frameworks', name);
}

describe('the client package', () => {
  let project = '';
  beforeAll(async () => {
    project = emptyProject(CLIENT);
    await execute(project, 'npm', 'install', CLIENT);
    for (const name of ['frozen.mjs', 'exiting.mjs'])
      cpSync(join(INSTALLED, name), join(project, name));
  });

  test('packing leaves the workspace as it was', () => {
    expect(readdirSync(packed)).toEqual(['README.md', 'package.json']);
    expect(read(packed, 'package.json')).toBe(read(ROOT, 'packages/client/package.json'));
  });

  test('it is two packages of at most 6 MB, without native or server code', async () => {
    const modules = join(project, 'node_modules');
    const { packages } = JSON.parse(read(modules, '.package-lock.json'));
    expect(Object.keys(packages)).toEqual(['node_modules/@raftd/client', 'node_modules/ws']);
    const kilobytes = Number.parseInt(await execute(project, 'du', '-sk', modules));
    expect(kilobytes * 1024).toBeLessThanOrEqual(6e6);
    const files = readdirSync(modules, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => file.endsWith('.node'))).toEqual([]);
    const sources = files
      .filter((file) => /\.c?js$/.test(file))
      .flatMap((file) => read(modules, file).match(/(?<=^\/\/ packages\/)\w+/gm) ?? []);
    const own = ['client', 'fencing', 'jobs', 'protocol', 'queues', 'transport'];
    expect(new Set(sources)).toEqual(new Set(own));
  });

  test('its types compile without skipLibCheck', async () => {
    writeFileSync(join(project, 'app.mts'), "export * from '@raftd/client';");
    const tsc = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
    const flags = '--noEmit --strict --module nodenext --lib es2022 --types node --typeRoots';
    const types = join(ROOT, 'node_modules/@types');
    expect(await execute(project, 'node', tsc, 'app.mts', ...flags.split(' '), types)).toBe('');
  });

  test.each(RUNTIMES)(
    'a blocked worker keeps its lease, and a frozen one is fenced: %s',
    async (runtime) => {
      await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
      const command = [...runtime.split(' '), 'frozen.mjs', cluster.endpoints, 'ledger'];
      using first = new LineWorker(project, [...command, 'first']);
      const firstToken = BigInt(await first.next());
      using second = new LineWorker(project, [...command, 'second']);
      expect(await first.write('block')).toBe('held');
      const answers = await freezeAndWake(first, firstToken, second);
      expect(answers).toEqual([true, 'written', 'written', 'FENCED']);
      second.child.stdin.end();
      expect(await once(second.child, 'exit')).toEqual([0, null]);
    },
  );

  test.each(RUNTIMES)(
    'an exiting worker keeps its lock while its child works: %s',
    async (runtime) => {
      await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
      await execute(project, ...runtime.split(' '), 'exiting.mjs', cluster.endpoints, 'report');
      await using client = await connect(cluster.endpoints);
      await expect(client.lock('report').acquire({ waitMs: 0 })).rejects.toMatchObject({
        details: { reason: 'busy' },
      });
    },
  );

  /** Saves the code of a page, and runs a program that uses it. */
  function runPattern(page: string, program: string, endpoints: string) {
    const [code] = blocksOf(page, 'js');
    writeFileSync(join(project, 'pattern.mjs'), code.replace("'raftd'", "'@raftd/client'"));
    cpSync(join(INSTALLED, program), join(project, program));
    return execute(project, 'env', `RAFTD_ENDPOINTS=${endpoints}`, process.execPath, program);
  }

  test('the hot reload pattern replaces the job, and a reload without it warns', async () => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    const page = docsPage('guides/develop-locally', 'Hot reload');
    const lines = (await runPattern(page, 'reload.mjs', cluster.endpoints)).split('\n');
    expect(lines).toEqual([
      'v1',
      'v2',
      'v3',
      expect.stringMatching(/^RAFTD_WAITS_FOR_ITSELF schedule\(\) of "report" .* abort the signal/),
      expect.stringMatching(/^RAFTD_WAITS_FOR_ITSELF "nested" .* pass the held one/),
      '',
    ]);
  });

  test('the serverless pattern leaves nothing open or held between invocations', async () => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    const page = docsPage('guides/frameworks', 'Serverless functions');
    const output = await runPattern(page, 'invoke.mjs', cluster.endpoints);
    expect(JSON.parse(output)).toEqual({ versions: [1, 2, 3], refused: 'TIMEOUT', leases: [] });
  });

  test.for(['Express', ...(HAS_SLOW_GUIDES ? ['NestJS'] : [])])(
    'the %s guide works as written',
    async (name, context) => {
      requireProgram(context, 'curl');
      await expectGuide(frameworkGuide(name), emptyProject(CLIENT));
    },
  );

  test.runIf(HAS_SLOW_GUIDES)(
    'the Next.js guide works as written, and a stop fails no request',
    async (context) => {
      requireProgram(context, 'curl');
      const app = emptyProject(CLIENT);
      await expectGuide(frameworkGuide('Next.js'), app, 'export NEXT_TELEMETRY_DISABLED=1');

      await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
      await using client = await connect(cluster.endpoints);
      const [port] = await allocatePorts(1);
      const env = {
        ...process.env,
        RAFTD_ENDPOINTS: cluster.endpoints,
        NEXT_TELEMETRY_DISABLED: '1',
      };
      const args = ['start', '--hostname', '127.0.0.1', '--port', String(port)];
      const server = spawn('node_modules/.bin/next', args, { cwd: app, env, stdio: 'ignore' });
      context.onTestFinished(() => void server.kill('SIGKILL'));
      const exited = once(server, 'exit');
      const pay = async () =>
        (await httpGet(`http://127.0.0.1:${port}/orders/7`, { method: 'POST' })).status;
      await expect.poll(pay).toBe(200);
      await using _held = await client.lock('orders/7').acquire();
      let status: number | undefined;
      const paying = pay().then((it) => (status = it));
      await expect
        .poll(async () => status ?? (await client.election('orders/7').show()).queue[0])
        .toBeDefined();
      server.kill('SIGTERM');
      expect([await paying, await exited]).toEqual([409, [143, null]]);
    },
  );
});

describe('the raftd package', { tags: ['programs'] }, () => {
  beforeAll(() => packRaftd(scratch));

  test('the Jest how-to works as written, and both packages work in Jest', async () => {
    const project = emptyProject(FULL);
    const [, page] = docsPage('guides/testing').split('## With Jest\n');
    // The first run must work without a configuration.
    await expectGuide(page, project, 'mv jest.config.json mapped.json');
    await execute(project, 'npm', 'install', join(scratch, CLIENT));
    const paths = JSON.parse(blocksOf(page, 'json').at(-1));
    const [client, guard] = Object.values(paths).map(([path]) => path.replace('*', 'memory'));
    expect(read(project, client)).toContain('connect');
    expect(read(project, guard)).toContain('createFence');
    const checks = join(INSTALLED, 'jest-checks.cjs');
    cpSync(checks, join(project, 'checks.test.js'));
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    const jest = ['node_modules/.bin/jest', 'checks', '--json'];
    const passed = async (...args: string[]) =>
      JSON.parse(await execute(project, 'env', ...args)).numPassedTests;
    expect(await passed(`ENDPOINTS=${cluster.endpoints}`, ...jest)).toBe(13);
    expect(await passed('MAPPED=yes', ...jest, '--config=mapped.json', '-t', 'mapping')).toBe(1);
  });

  test('it works in happy-dom, and names the remedy in jsdom, which then works', async () => {
    const project = emptyProject(FULL);
    const runners = ['vitest@4', 'jsdom', 'happy-dom', 'jest', 'jest-environment-jsdom'];
    await execute(project, 'npm', 'install', '--ignore-scripts', FULL, ...runners);
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    /** Returns the failure of each test, or '' if it has passed. */
    async function failures(command: string, firstLine = '') {
      writeFileSync(
        join(project, 'dom.test.cjs'),
        `${firstLine}\n${read(INSTALLED, 'dom-checks.cjs')}`,
      );
      const line = `RAFTD_ENDPOINTS=${cluster.endpoints} npx ${command} --outputFile=out.json`;
      rmSync(join(project, 'out.json'), { force: true });
      await execute(project, 'sh', '-c', `${line}; true`);
      const [{ assertionResults }] = JSON.parse(read(project, 'out.json')).testResults;
      return assertionResults.map(({ failureMessages }) => failureMessages.join());
    }
    const vitest = 'vitest run --globals --reporter=json --environment';
    expect(await failures(`${vitest} happy-dom`)).toEqual(['', '']);
    for (const command of [`${vitest} jsdom`, 'jest --json --env jsdom']) {
      const remedy = `/** @${command.split(' ')[0]}-environment node */`;
      expect(await failures(command)).toEqual(Array(2).fill(expect.stringContaining(remedy)));
      expect(await failures(command, remedy)).toEqual(['', '']);
    }
  });

  test.for([
    ['raftd', FULL],
    ['@raftd/client', CLIENT],
  ])(
    "%s puts a job's attempt, its queries and a refusal in one trace",
    async ([name, tarball], context) => {
      requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
      const project = emptyProject(tarball);
      await execute(project, 'npm', 'install', '--ignore-scripts', tarball, ...TRACING);
      cpSync(join(INSTALLED, 'traced.cjs'), join(project, 'traced.cjs'));
      await using database = await startPostgres();
      await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
      // The last of these loads the CommonJS bundle.
      for (const how of ['import', 'require', 'require --no-experimental-require-module']) {
        const [loader, ...flags] = how.split(' ');
        const args = [...flags, 'traced.cjs', loader, name, cluster.endpoints, database.url];
        const { job, token, trace } = JSON.parse(await execute(project, process.execPath, ...args));
        const attributes = { 'raftd.name': job, 'raftd.token': token };
        const parent = 'raftd.job.attempt';
        const insert = { 'db.query.text': 'INSERT INTO charges VALUES (1)' };
        const refusal = { ...attributes, 'error.type': 'FENCED' };
        const expected = [
          { name: parent, parent: null, attributes },
          { name: expect.stringMatching(/^pg\.query/), parent, attributes: insert },
          { name: 'raftd.guard.refusal', parent, attributes: refusal },
        ];
        for (const span of expected) {
          const like = { ...span, attributes: expect.objectContaining(span.attributes) };
          expect(trace, how).toContainEqual(like);
        }
      }
    },
  );

  test('the billing example works as its README says', async (context) => {
    requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
    requireProgram(context, 'psql');
    await using database = await startPostgres();
    const project = emptyProject(FULL);
    cpSync(join(ROOT, 'examples/billing'), project, { recursive: true });
    const variables = `PGHOST=${database.directory} PGPORT=${database.port} PGUSER=postgres`;
    await expectGuide(read(project, 'README.md'), project, `export ${variables}`);
  });
});
