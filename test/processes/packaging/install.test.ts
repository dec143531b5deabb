import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { connect } from '@raftd/client';
import {
  allocatePorts,
  type ClusterOptions,
  findDatabaseProgram,
  type LocalCluster,
  startCluster,
  startPostgres,
} from '@raftd/scripts';
import { build, transform } from 'esbuild';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';

import { execute } from '../../src/execute.js';
import { httpGet } from '../../src/http-get.js';
import { isRunning, leaderOf, logged, PATIENT, requireProgram } from '../../src/index.js';
import { freezeAndWake, LineWorker } from '../../src/line-worker.js';
import { installRaftd, npmInstall } from '../../src/pack-raftd.js';
import { createAccounts, generatePrismaClient } from '../../suites/fencing/library-setup.js';
import { CHARGED, runReadmeProgram } from './readme-program.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const MANIFEST = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const SUBPATHS = Object.keys(MANIFEST.exports)
  .filter((subpath) => subpath !== './package.json')
  .map((subpath) => `raftd${subpath.slice(1)}`);
/** The subpaths that must work without an optional peer. */
const WITHOUT_DRIVERS = SUBPATHS.filter(
  (path) => !/(postgres|mysql|sqlite|mongodb|s3|opentelemetry|nestjs)$/.test(path),
);
const ORMS = ['@prisma/client', '@prisma/adapter-pg'];
const INSTALL_MS = 1_200_000;
const OLDEST_TYPESCRIPT = '5.4.5';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-install-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** Installs into an empty directory, then adds the user's programs. */
async function install(into: (project: string) => Promise<unknown>) {
  const project = mkdtempSync(join(scratch, 'my app '));
  await into(project);
  cpSync(new URL('./installed', import.meta.url), project, { recursive: true });
  return project;
}

const startNodes = (project: string, options: ClusterOptions) =>
  startCluster({ ...options, bin: () => join(project, 'node_modules/.bin/raftd') });

function startWorker(cwd: string, ...args: string[]) {
  const worker = new LineWorker(cwd, [process.execPath, ...args]);
  onTestFinished(() => worker[Symbol.dispose]());
  return worker;
}

async function expectFrozenWorkerFenced(project: string) {
  const flags = [...PATIENT, '--backup-dir', join(project, 'backups')];
  await using cluster = await startNodes(project, { nodes: 3, secure: true, flags });
  const start = (name: string) =>
    startWorker(project, 'worker.mjs', cluster.endpoints, name, JSON.stringify(cluster.admin));
  const first = start('first');
  const firstToken = BigInt(await first.next());
  const answers = await freezeAndWake(first, firstToken, start('second'));
  expect(answers).toEqual([true, 'written', 'written', 'FENCED']);

  const tls = cluster.certificates.flags('admin');
  const raftctl = (...args: string[]) =>
    execute(
      project,
      'node_modules/.bin/raftctl',
      '--endpoints',
      cluster.endpoints,
      ...tls,
      ...args,
    );
  expect((await raftctl('get', 'ledger')).trim()).toBe('second');
  // These need files outside raftctl's bundle: the watchdog, LevelDB and the manifest.
  expect(await raftctl('lock', 'job', '--', 'echo', 'ran')).toBe('ran\n');
  await raftctl('snapshot', 'save', 'backup');
  await expect.poll(() => readdirSync(join(project, 'backups')).join()).toMatch(/\.backup(,|$)/);
  await raftctl('snapshot', 'restore', 'backup', '--id', 'n1', '--data-dir', 'restored');
  expect(await execute(project, 'node_modules/.bin/raftd', '--version')).toContain(
    MANIFEST.version,
  );
}

// It clones and builds the whole project, so only `npm run soak -- install` runs it.
const FROM_GIT = { timeout: INSTALL_MS, skip: process.env['RAFTD_SLOW_INSTALLS'] !== '1' };

describe('installed from the git URL of HEAD', FROM_GIT, () => {
  test("the README's program runs, and a frozen worker is fenced", async (context) => {
    requireProgram(context, 'git', ['-C', ROOT, 'rev-parse', 'HEAD']);
    const url = `git+${pathToFileURL(ROOT).href}`;
    const project = await install((directory) => npmInstall(directory, url));
    expect(await runReadmeProgram(project)).toMatch(CHARGED);
    await expectFrozenWorkerFenced(project);
  });
});

describe('installed from npm pack', () => {
  let project = '';
  let single: LocalCluster;
  const node = (...args: string[]) => execute(project, process.execPath, ...args);
  const evaluate = (program: string) => node('--input-type=module', '--eval', program);

  beforeAll(async () => {
    project = await install(installRaftd);
    single = await startNodes(project, { nodes: 1 });
    return () => single.stop();
  }, INSTALL_MS);

  test('it has the licenses of bundled code, and no source maps, caches or build state', () => {
    const directory = join(project, 'node_modules/raftd');
    const files = readdirSync(directory, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => /\.(map|tsbuildinfo|cache)$/.test(file))).toEqual([]);
    const licenses = readFileSync(
      join(directory, 'dist/cli/dist/raftctl/main.LICENSES.txt'),
      'utf8',
    );
    for (const name of ['commander', 'msgpackr', 'ws']) {
      expect(licenses).toMatch(new RegExp(`^${name} \\d`, 'm'));
    }
    const inlined = readFileSync(join(directory, 'dist/LICENSES.txt'), 'utf8');
    expect(inlined.match(/^\w+(?= \d+\.\d+\.\d+$)/gm)).toEqual(['croner', 'cronstrue', 'msgpackr']);
  });

  test('it has at most 640 files and 12 MB, with the paths that the manual names', async () => {
    const listing = await execute(project, 'tar', '-tzf', `raftd-${MANIFEST.version}.tgz`);
    const files = listing.match(/(?<=^package\/).*/gm);
    const sizeOf = (file: string) => statSync(join(project, 'node_modules/raftd', file)).size;
    expect(files.length).toBeLessThanOrEqual(640);
    expect(files.reduce((sum, file) => sum + sizeOf(file), 0)).toBeLessThanOrEqual(12e6);
    const manual = files
      .filter((file) => file.startsWith('docs/') && file.endsWith('.md'))
      .map((file) => readFileSync(join(ROOT, file), 'utf8'));
    const named = manual.join().match(/\bdist\/\w+\/[\w./-]*\w/g);
    expect(named.filter((path) => !files.some((file) => file.startsWith(path)))).toEqual([]);
  });

  test('its prepare script succeeds in the unpacked tarball', async () => {
    const prepared = execute(join(project, 'node_modules/raftd'), 'npm', 'run', 'prepare');
    await expect(prepared).resolves.toContain('prepare');
  });

  test("the README's program runs", async () => {
    expect(await runReadmeProgram(project)).toMatch(CHARGED);
  });

  test('three nodes start with TLS and authentication, and a frozen worker is fenced', async () => {
    await expectFrozenWorkerFenced(project);
  });

  test('no optional peer is installed, and only database guards and tracing need one', async () => {
    const installed = readdirSync(join(project, 'node_modules'));
    expect(installed.filter((name) => name in MANIFEST.peerDependencies)).toEqual([]);
    await evaluate(WITHOUT_DRIVERS.map((path) => `import '${path}';`).join(''));
  });

  test('importing the client loads few files, and no server code', async () => {
    const loaded = await evaluate(`
      import { Session } from 'node:inspector';
      await import('raftd');
      const session = new Session();
      session.connect();
      // The test reads what is printed.
      session.on('Debugger.scriptParsed', ({ params }) => console.log(params.url));
      session.post('Debugger.enable');`);
    const files = loaded.match(/^file:.*\/node_modules\/raftd\/dist\/.*/gm);
    expect(files.length).toBeLessThan(10);
    // A chunk has a comment with the path of each module in it.
    const code = files.map((url) => readFileSync(new URL(url), 'utf8')).join('\n');
    const packages = new Set(code.match(/(?<=^\/\/ packages\/)\w+/gm));
    expect(packages).toEqual(new Set(['client', 'jobs', 'protocol', 'queues', 'transport']));
    expect(loaded).not.toMatch(/node_modules\/(classic-level|pino)\//);
  });

  test("the keep-alive thread's source keeps its path across updates", async () => {
    const file = './node_modules/raftd/dist/client/dist/keep-alive-thread/worker-source.js';
    // The test reads what is printed.
    const type = await evaluate(`console.log(typeof (await import('${file}')).WORKER_SOURCE)`);
    expect(type).toBe('string\n');
  });

  test("a stack trace names raftd's functions, and a job's frame is the program's", async () => {
    const { stack, frame } = JSON.parse(await node('failing-job.mjs'));
    expect(stack).toMatch(/at nextTicks .*node_modules\/raftd\//);
    expect(frame).toMatch(/failing-job\.mjs:\d+/);
  });

  test.each(['cjs', 'esm'] as const)(
    'the keep-alive thread runs in a bundle: %s',
    async (format) => {
      const page = readFileSync(join(ROOT, 'docs/guides/install.md'), 'utf8');
      const [, banner = ''] = /--banner:js="(.*)"/.exec(page) ?? [];
      // Outside the project, so that it cannot fall back on node_modules.
      const outfile = join(scratch, format === 'esm' ? 'bundle.mjs' : 'bundle.cjs');
      await build({
        entryPoints: [join(project, 'blocked.mjs')],
        outfile,
        format,
        bundle: true,
        platform: 'node',
        banner: { js: format === 'esm' ? banner : '' },
      });
      expect(await execute(scratch, process.execPath, outfile, single.endpoints, format)).toBe(
        'still held\n',
      );
    },
  );

  test('a bundle that does not connect runs as an ES module without the banner', async () => {
    const list = `console.log(Object.keys(await import('raftd')).join())`;
    const names = (await node('--input-type=module', '-e', list)).trim().split(',');
    const contents = `export { ${names.filter((it) => it !== 'connect')} } from 'raftd';
      console.log('loaded');`;
    const outfile = join(scratch, 'unconnected.mjs');
    const stdin = { contents, resolveDir: project };
    await build({ stdin, outfile, format: 'esm', bundle: true, platform: 'node' });
    expect(await execute(scratch, process.execPath, outfile)).toBe('loaded\n');
  });

  test('the client works if a compiler turns class fields into assignments', async () => {
    const paths = WITHOUT_DRIVERS.filter((path) => !/(node|level|testing)$/.test(path));
    const contents = `${paths.map((path) => `require('${path}');`).join('')}
      require('raftd').connect(process.argv[2], { timeoutMs: 60_000 }).then(async (client) => {
        process.stdout.write(await client.lock('job').run(() => 'ran'));
        await client.close();
      });`;
    const stdin = { contents, resolveDir: project };
    const { outputFiles } = await build({ stdin, bundle: true, platform: 'node', write: false });
    // Next.js does this with webpack. An assignment fails if the base class has only a getter.
    const tsconfigRaw = { compilerOptions: { useDefineForClassFields: false } };
    const { code } = await transform(outputFiles[0].text, { loader: 'ts', tsconfigRaw });
    writeFileSync(join(scratch, 'assigned.cjs'), code);
    expect(await execute(scratch, process.execPath, 'assigned.cjs', single.endpoints)).toBe('ran');
  });

  describe('a service with an embedded node', () => {
    let cluster;
    let client;
    const daemons = new Set();
    beforeAll(async () => {
      cluster = await startCluster({
        nodes: 3,
        // An election starts after 2 to 4 s, which is less than the time that the services block.
        flags: [...PATIENT, '--election-timeout', '2s', '--log-level', 'info'],
        bin: (id) => join(project, daemons.has(id) ? 'node_modules/.bin/raftd' : 'service.mjs'),
      });
      client = await connect(cluster.endpoints, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
    });
    afterAll(async () => {
      await client?.close();
      await cluster?.stop();
    });
    const events = (id: string, event: string) => logged(cluster.node(id), event);
    const service = (id: string) => vi.waitUntil(() => events(id, 'service_ready')[0], 60_000);
    const call = async (id: string, route: string) =>
      (await httpGet(`http://127.0.0.1:${(await service(id)).port}/${route}`)).body;

    test('blocking all three event loops for 5 s causes no Raft election', async () => {
      const elections = () => cluster.ids.flatMap((id) => events(id, 'leader_elected'));
      await client.put('before', 'blocking');
      await expect.poll(elections).not.toEqual([]);
      const before = elections();
      const calls = cluster.ids.map((id) => call(id, 'block'));
      for (const id of cluster.ids)
        await expect.poll(() => events(id, 'blocked_for_5s')).toHaveLength(1);
      await client.put('while', 'blocked');
      for (const id of cluster.ids) writeFileSync(`${cluster.dataDirectory(id)}.unblock`, '');
      expect(await Promise.all(calls)).toEqual(['unblocked', 'unblocked', 'unblocked']);
      expect(elections()).toEqual(before);
    });

    test('three copies elect a leader and fence it after a freeze', async () => {
      const firstToken = BigInt(await call('n1', 'campaign'));
      expect(await call('n1', 'write')).toBe('written');
      // Freeze the node too, as a paused container would.
      const pids = [cluster.node('n1').pid, (await service('n1')).nodePid];
      const signal = (name: string) => pids.forEach((pid) => process.kill(pid, name));
      signal('SIGSTOP');
      try {
        expect(BigInt(await call('n2', 'campaign'))).toBeGreaterThan(firstToken);
        expect(await call('n2', 'write')).toBe('written');
      } finally {
        signal('SIGCONT');
      }
      expect(await call('n1', 'write')).toBe('FENCED');
      expect(Buffer.from((await client.get('ledger')).value).toString()).toBe('n2');
    });

    test('close hands over the Raft leadership, and lets the service exit', async () => {
      await client.put('before', 'closing');
      const id = await leaderOf(cluster);
      await cluster.kill(id, 'SIGTERM');
      expect(await cluster.node(id).exited).toEqual({ code: 0, signal: null });
      expect(cluster.node(id).stderr).toMatch(/"stopping".*"leader_stepped_down"/s);
      await cluster.startNode(id);
    });

    test('kill -9 loses no acknowledged write, and raftd opens the directory', async () => {
      await client.put('before', 'killing');
      const id = await leaderOf(cluster);
      const { nodePid } = await service(id);
      const keys = Array.from({ length: 400 }, (_, at) => `written/${1_000 + at}`);
      const waiting = [...keys];
      const write = async () => {
        for (let key = waiting.shift(); key !== undefined; key = waiting.shift()) {
          await client.put(key, key);
          if (key === keys[200]) cluster.node(id).kill('SIGKILL');
        }
      };
      await Promise.all(Array.from({ length: 8 }, write));
      await expect.poll(() => isRunning(nodePid)).toBe(false);
      await cluster.node(id).exited;

      // The daemon leads the two embedded nodes, so it serves the read.
      daemons.add(id);
      await cluster.startNode(id);
      const transfer = () => client.transferLeadership({ to: id });
      await expect.poll(transfer).toEqual({ leader: id });
      const { records } = await client.rangeAll({ prefix: 'written/' });
      expect(records.map(({ value }) => Buffer.from(value).toString())).toEqual(keys);
    });
  });

  test('an embedded node starts from CommonJS, and a bundle must keep it external', async () => {
    const [port] = await allocatePorts(1);
    const options = { listen: `127.0.0.1:${port}`, dataDir: 'bundled.raftd', logLevel: 'silent' };
    // It exits without closing the node.
    const contents = `require('raftd/node').startNode(${JSON.stringify(options)})
      .then(({ id }) => id, ({ code }) => code)
      .then((text) => process.stdout.write(text, () => process.exit()));`;
    const outfile = join(project, 'embedding.cjs');
    const stdin = { contents, resolveDir: project };
    const common = { stdin, outfile, bundle: true, platform: 'node', logLevel: 'error' } as const;
    expect((await build(common)).warnings).toEqual([]);
    expect(await node(outfile)).toBe('BUNDLED');
    await build({ ...common, external: ['raftd/node'] });
    // The node's process would fail if it ran this hook.
    const hook = 'data:text/javascript,if (process.send) process.exit(3)';
    expect(await node('--import', hook, outfile)).toBe('n1');
  });

  describe('with TypeScript and the database drivers', () => {
    beforeAll(async () => {
      const fencing = JSON.parse(readFileSync(join(ROOT, 'packages/fencing/package.json'), 'utf8'));
      const client = JSON.parse(readFileSync(join(ROOT, 'packages/client/package.json'), 'utf8'));
      const tests = JSON.parse(readFileSync(join(ROOT, 'test/package.json'), 'utf8'));
      const versions = {
        ...fencing.devDependencies,
        ...Object.fromEntries(ORMS.map((name) => [name, tests.devDependencies[name]])),
        ...Object.fromEntries(
          Object.keys(client.peerDependencies).map((name) => [name, client.devDependencies[name]]),
        ),
        typescript: OLDEST_TYPESCRIPT,
        // The types of Node.js 26 need a newer TypeScript than raftd's do.
        '@types/node': '20.19.43',
      };
      const specs = Object.entries(versions).map((entry) => entry.join('@'));
      await npmInstall(
        project,
        '--ignore-scripts',
        ...specs.filter((spec) => !spec.includes('workspace:')),
      );
    }, INSTALL_MS);

    test('a Prisma worker times out and is replaced, while another user writes', async (context) => {
      requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
      const generated = join(ROOT, 'test/node_modules/.cache/prisma-installed');
      await generatePrismaClient('postgres', generated);
      cpSync(join(generated, 'client.mjs'), join(project, 'client.mjs'));
      await using database = await startPostgres();
      await using operator = await connect(single.endpoints);
      const urlOf = (user: string) => database.url.replace('//postgres', `//${user}`);
      await using clients = {
        all: [],
        [Symbol.asyncDispose]: () => Promise.all(clients.all.map((it) => it.end())),
      };
      const open = async (user: string) => {
        const client = new pg.Client(urlOf(user));
        clients.all.push(client);
        await client.connect();
        return client;
      };
      const admin = await open('postgres');
      await createAccounts(admin);
      await admin.query(`CREATE ROLE worker LOGIN; CREATE ROLE web LOGIN;
        GRANT CREATE ON SCHEMA public TO worker; GRANT ALL ON accounts, entries TO worker, web;
        CREATE UNIQUE INDEX ON entries (writer) WHERE writer = 4`);
      const [web, blocker] = [await open('web'), await open('web')];
      let webRows = 0;
      const webWrites = () => web.query('INSERT INTO entries VALUES ($1, 0, 1)', [-(webRows += 1)]);
      const start = () =>
        startWorker(project, 'prisma-billing.mjs', single.endpoints, urlOf('worker'));
      const fence = await execute(
        project,
        'node_modules/.bin/raftctl',
        'fence',
        'sql',
        'postgres',
        '--protect=entries',
        '--lock=billing',
        '--db-user=worker',
      );
      await (await open('worker')).query(fence);
      // The first worker's fourth charge waits for this row.
      await blocker.query('BEGIN; INSERT INTO entries VALUES (5, 4, 1)');

      const first = start();
      expect(await first.next()).toBe('timed out');
      await webWrites();
      const { token } = (await operator.election('billing').show()).leader;
      await operator.election('billing').evict({ expectToken: token, now: true });
      const second = start();
      const waits = "SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
      await expect.poll(async () => (await admin.query(waits)).rowCount).toBe(1);
      await webWrites();
      await blocker.query('ROLLBACK');
      expect([await first.next(), await second.next()]).toEqual(['TOKEN_REQUIRED', 'billed']);
      await webWrites();
      const { rows } = await admin.query('SELECT writer FROM entries WHERE id <> 4 ORDER BY 1');
      const customers = Array.from({ length: 30 }, (_, at) => at + 1);
      expect(rows.map((row) => row.writer)).toEqual([0, 0, 0, ...customers]);
    });

    test('every subpath loads by import and by require, and each error class exists once', async () => {
      const output = await evaluate(`
      import assert from 'node:assert/strict';
      import { createRequire } from 'node:module';
      import { withTestCluster } from 'raftd/testing';
      const require = createRequire(import.meta.url);
      const errors = {};
      for (const subpath of ${JSON.stringify(SUBPATHS)}) {
        for (const [name, value] of Object.entries(await import(subpath))) {
          assert.equal(require(subpath)[name], value);
          // The bundler renames a class that refers to itself, or whose name is taken.
          if (typeof value === 'function') assert.doesNotMatch(value.name, /^_|[0-9]$/);
          if (value.prototype instanceof Error) assert.equal((errors[name] ??= value), value);
        }
      }
      await withTestCluster({ nodes: 1 }, async (cluster) => {
        const client = await cluster.connect();
        const error = await client.put('', 'no key').catch((error) => error);
        // The test reads what is printed.
        console.log(String(error instanceof errors.RaftdError));
      });`);
      expect(output).toBe('true\n');
    });

    // The declarations of a driver may need a newer TypeScript than raftd's do.
    test.each([
      ['oldest', '--module commonjs --esModuleInterop app.ts', WITHOUT_DRIVERS],
      ['oldest', '--module nodenext app.mts', WITHOUT_DRIVERS],
      ['current', '--module esnext --moduleResolution bundler app.ts', SUBPATHS],
    ])(
      'the types compile with the %s TypeScript and %s',
      { tags: ['programs'] },
      async (version, flags, subpaths) => {
        const reexports = subpaths.map((path, at) => `export * as m${at} from '${path}';`);
        const program = `${reexports.join('\n')}
        import { connect } from 'raftd';
        import { startNode } from 'raftd/node';
        export async function embed(peers?: string): Promise<string> {
          await using node = await startNode({ peers, onError: ({ code }) => code.length });
          return node.endpoints;
        }
        export async function firstChange(): Promise<number | undefined> {
          const client = await connect('localhost:7400');
          for await (const event of client.watch({ key: 'k' })) return event.revision;
        }`;
        for (const file of ['app.ts', 'app.mts']) writeFileSync(join(project, file), program);
        const tsc =
          version === 'oldest'
            ? join(project, 'node_modules/typescript/bin/tsc')
            : join(ROOT, 'node_modules/@typescript/native/bin/tsc');
        const common = '--noEmit --strict --target es2022 --lib es2022 --types node';
        expect(await node(tsc, ...`${common} ${flags}`.split(' '))).toBe('');
      },
    );
  });
});
