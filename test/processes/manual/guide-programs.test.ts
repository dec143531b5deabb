import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { connect } from '@raftd/client';
import {
  allocatePorts,
  findDatabaseProgram,
  startCluster,
  startPostgres,
  startRedis,
} from '@raftd/scripts';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';

import { isComplete } from '../../src/complete-program.js';
import { execute } from '../../src/execute.js';
import { filesOf, followGuide, PROGRAM_GUIDES } from '../../src/guide.js';
import { PATIENT, requireProgram } from '../../src/index.js';
import { blocksOf, codeOf, docsChapter, docsPage, pagesIn, stepsOf } from '../../src/page.js';
import { installRaftd, npmInstall } from '../../src/pack-raftd.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const README = readFileSync(join(ROOT, 'README.md'), 'utf8');
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const TARBALL = `raftd-${version}.tgz`;

/** What the pages install. */
const PACKAGES = [
  ...['@nestjs/common@12.9.0', '@nestjs/core@12.9.0', '@nestjs/schedule@12.0.5'],
  '@opentelemetry/api@1.9.1',
  '@opentelemetry/exporter-trace-otlp-http@0.223.3',
  '@opentelemetry/resources@2.12.2',
  '@opentelemetry/sdk-trace-node@2.12.2',
  '@types/node@26.6.13',
  'ioredis@6.2.0',
  'node-cron@4.6.2',
  'nodemon@3.1.15',
  'pg@8.23.1',
  'pm2@7.1.4',
  'typescript@6.0.3',
];

const [NODE_TEST, OTHER_RUNNERS] = docsPage('guides/testing').split('## With Jest\n');
const { 'guides/failed-ticks': NEXT_PAGE, ...OTHER_GUIDES } = Object.fromEntries(
  PROGRAM_GUIDES.map((name) => [name, docsPage(name)]),
);

const FOLLOWED = {
  ...OTHER_GUIDES,
  'guides/tutorial': docsPage('guides/tutorial') + NEXT_PAGE,
  'guides/tracing':
    docsPage('guides/tracing') + readFileSync(new URL('tracing-run.md', import.meta.url), 'utf8'),
  'guides/testing': NODE_TEST,
  // readme.test.ts covers the commands in `sh` blocks.
  README: README.replace(/^```sh\n.*?^```$/gms, ''),
};

/** The programs that no `console` block runs. Each has its own test below. */
const [EMBEDDED, AUTO_REJOIN, OWN_CA] = codeOf(docsPage('operations/embedding'));
const [SERVICE, EVICT, HOT_RELOAD] = codeOf(docsPage('guides/develop-locally'));

/** The saved files of a page that a command names, or that another saved file imports. */
function usedFiles(page) {
  const files = filesOf(page);
  const commands = stepsOf(page).map(({ command }) => command);
  const uses = [...commands, ...files.values()].join('\n').split(/[\s/']/);
  return [...files].filter(([name]) => uses.includes(name)).map(([, code]) => code);
}

test('every complete program in the manual is run by a test', () => {
  const run = [
    ...Object.values(FOLLOWED).flatMap(usedFiles),
    ...[EMBEDDED, SERVICE, codeOf(docsPage('guides/migrate-at-boot'))[0]],
    // guides.test.ts runs these.
    ...['Express', 'NestJS', 'Next.js'].flatMap((name) => [
      ...filesOf(docsChapter('guides/frameworks', name)).values(),
    ]),
    ...filesOf(OTHER_RUNNERS).values(),
    HOT_RELOAD,
    ...codeOf(docsPage('operations/namespaces')), // security/applications.test.ts runs it.
    codeOf(docsPage('guides/frameworks', 'Serverless functions'))[0],
  ];
  const pages = pagesIn('.', 'guides', 'operations', 'reference').map((name) => docsPage(name));
  const saved = Object.values(FOLLOWED).flatMap((page) => [...filesOf(page).values()]);
  const programs = [README, ...pages].flatMap(codeOf).filter(isComplete);
  expect(programs).toEqual(expect.arrayContaining([EMBEDDED, SERVICE]));
  expect([...programs, ...saved].filter((code) => !run.includes(code))).toEqual([]);
});

describe('from the packed package', { concurrent: true }, () => {
  // Most of these tests wait for a timer or a process.
  vi.setConfig({ maxConcurrency: 3 });
  let scratch = '';
  let modules = '';
  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'raftd-programs-'));
    const installed = mkdtempSync(join(scratch, 'app-'));
    await installRaftd(installed);
    await npmInstall(installed, '--ignore-scripts', ...PACKAGES);
    modules = join(installed, 'node_modules');
    symlinkSync(realpathSync(join(ROOT, 'node_modules/vitest')), join(modules, 'vitest'));
  }, 900_000);
  afterAll(() => rmSync(scratch, { recursive: true, force: true }));

  /** A directory with the given files and the installed packages. */
  function project(files = {}) {
    const directory = mkdtempSync(join(scratch, 'page-'));
    symlinkSync(modules, join(directory, 'node_modules'));
    for (const [name, code] of Object.entries(files)) writeFileSync(join(directory, name), code);
    return directory;
  }

  /** Runs Node.js in a process group of its own, as a shell does. */
  function start(context, cwd, args, env) {
    const stdio = ['ignore', 'pipe', 'pipe'];
    const child = spawn(process.execPath, args.split(' '), { cwd, env, stdio, detached: true });
    context.onTestFinished(() => {
      if (child.exitCode === null && !child.signalCode) process.kill(-child.pid, 'SIGKILL');
    });
    const worker = { child, output: '', errors: '', exit: once(child, 'close') };
    child.stdout.on('data', (data) => (worker.output += data));
    child.stderr.on('data', (data) => (worker.errors += data));
    return worker;
  }

  function typeErrorsOf(code) {
    const flags = '--noEmit --strict --skipLibCheck --module nodenext --lib es2022 --types node';
    return execute(
      project({ 'a.mts': code }),
      'node_modules/.bin/tsc',
      'a.mts',
      ...flags.split(' '),
    );
  }

  const untilPrinted = (worker, text) =>
    vi.waitFor(() => expect(worker.output, worker.errors).toContain(text), { timeout: 200_000 });

  function postgres(context) {
    requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
    requireProgram(context, 'psql');
    return startPostgres();
  }

  function redis(context) {
    requireProgram(context, 'redis-server');
    requireProgram(context, 'redis-cli');
    return startRedis();
  }

  test.for(Object.keys(FOLLOWED))('%s works as written', async (name, context) => {
    const text = FOLLOWED[name];
    await using database = text.includes('$ psql') ? await postgres(context) : undefined;
    await using store = text.includes('REDIS_URL') ? await redis(context) : undefined;
    const needsNode = !/raftd --listen |'raftd\/testing'/.test(text);
    await using cluster = needsNode ? await startCluster({ nodes: 1, flags: PATIENT }) : undefined;
    const [own, receiver, http] = await allocatePorts(3);
    const ports = { 7400: own, 4318: receiver, 3000: http };
    const page = text.replace(/\b(7400|4318|(?<=1:)3000)\b/g, (port) => ports[port]);
    const directory = project();
    // The last two keep PM2 from looking for updates.
    const pm2 = [
      `PM2_HOME=${directory}/.pm2`,
      'PM2_DISCRETE_MODE=1',
      'PM2_DISABLE_VERSION_CHECK=1',
    ];
    if (text.includes('$ pm2'))
      context.onTestFinished(() =>
        execute(directory, 'env', ...pm2, 'node_modules/.bin/pm2', 'kill'),
      );
    const prelude = `
      export ${pm2.join(' ')}
      export PATH="${modules}/.bin:$PATH" RAFTD_ENDPOINTS=${cluster?.endpoints}
      export REDIS_URL=${store?.url}
      export PGHOST=${database?.directory} PGPORT=${database?.port} PGUSER=postgres
      unset FORCE_COLOR
      export OTEL_BSP_SCHEDULE_DELAY=600000 # one batch of spans, however slow the run
      npm() { # Only checks that the packages are installed already.
        local installed=" ./${TARBALL} ${PACKAGES.join(' ')}"
        shift; for name; do [[ $installed == *" $name"* ]] || return; done
      }`;
    await context.expect(followGuide(page, directory, prelude)).resolves.toBeUndefined();
  });

  test('raftd/nestjs, and the module that 2.0.0 had users copy, call what @Cron calls', async () => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    const flags = { module: 'esnext', experimentalDecorators: true, emitDecoratorMetadata: true };
    const page = await execute(ROOT, 'git', 'show', 'e3213ef7:docs/guides/frameworks.md');
    const module = filesOf(page).get('raftd.module.ts');
    const directory = project({
      'raftd.module.mjs': ts.transpile(module.replace('@raftd/client', 'raftd'), flags),
      'app.mjs': readFileSync(join(ROOT, 'test/processes/packaging/installed/nest-providers.mjs')),
    });
    const command = ['env', `RAFTD_ENDPOINTS=${cluster.endpoints}`, process.execPath, 'app.mjs'];
    const { nest, copied, shipped } = JSON.parse(await execute(directory, ...command));
    expect(nest.calls).toContain('factory true');
    expect({ copied, shipped }).toEqual({ copied: nest, shipped: nest });
  });

  test('a second job in the service of the cron guide runs once, although it blocks', async (context) => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    await using client = await connect(cluster.endpoints);
    const backup = `import { execSync } from 'node:child_process';
      client.schedule('backup', options, () => execSync('sleep 11'));`;
    const service = filesOf(docsPage('guides/from-cron')).get('service.mjs');
    const directory = project({ 'service.mjs': service + backup });
    start(context, directory, 'service.mjs', {
      ...process.env,
      RAFTD_ENDPOINTS: cluster.endpoints,
    });
    const job = client.job('backup');
    await context.expect.poll(() => job.show()).toBeDefined();
    await job.trigger();
    await context.expect.poll(() => job.runs()).toMatchObject([{ result: 'succeeded' }]);
  });

  test('saving the admin page starts no second run beside a long one', {
    tags: ['programs'],
  }, async (context) => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    await using client = await connect(cluster.endpoints);
    await client.put('settings/sync', '0 0 29 2 *');
    const long = '() => new Promise((resolve) => setTimeout(resolve, 42_000))';
    const sync = filesOf(docsPage('guides/jobs')).get('sync.mjs');
    const directory = project({ 'sync.mjs': sync.replace('() => {}', long) });
    start(context, directory, 'sync.mjs', { RAFTD_ENDPOINTS: cluster.endpoints });
    const job = client.job('sync');
    await context.expect.poll(() => job.show()).toBeDefined();
    await job.trigger();
    await context.expect.poll(() => job.runs()).toHaveLength(1);
    await client.put('settings/sync', '0 1 29 2 *');
    await context.expect.poll(() => job.show()).toMatchObject({ cron: '0 1 29 2 *' });
    expect(await job.show()).toMatchObject({ completed: 1, duplicateAttempts: 0 });
  });

  test('the raftd reference starts a node and then a cluster, in one directory', async (context) => {
    const [own, ...ports] = await allocatePorts(4);
    const directory = project();
    const [single, ...members] = docsPage('reference/raftd').match(/(?<=^npx )raftd\b.*/gm);
    const first = start(
      context,
      directory,
      `node_modules/.bin/${single} --listen 127.0.0.1:${own}`,
      {},
    );
    await untilPrinted(first, ' ready on ');
    first.child.kill('SIGINT');
    await first.exit;
    const nodes = members
      .map((command) => command.replace(/740(\d)/g, (_, n) => ports[n - 1]))
      .map((command) => start(context, directory, `node_modules/.bin/${command}`, {}));
    for (const node of nodes) await untilPrinted(node, ' ready on ');
    await using client = await connect(`127.0.0.1:${ports[0]}`, { callTimeoutMs: 60_000 });
    await client.put('greeting', 'hello');
    expect((await client.status()).nodes).toHaveLength(3);
  });

  test('the programs of the accounts guide refuse wrong arguments', async (context) => {
    const page = FOLLOWED['guides/accounts'];
    await using database = await postgres(context);
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    const psql = (sql) => execute(ROOT, 'psql', '-XAtc', sql, database.url);
    for (const [, , sql] of page.matchAll(/psql -qc (['"])(.*)\1/g)) await psql(sql);
    const { directory: PGHOST, port: PGPORT } = database;
    const env = { PGHOST, PGPORT, PGUSER: 'postgres', RAFTD_ENDPOINTS: cluster.endpoints };
    const directory = project(Object.fromEntries(filesOf(page)));
    for (const [command, message] of [
      ['transfer.mjs  ada bob 100', 'usage'],
      ['transfer.mjs t1 ada bob 1 000', 'usage'],
      ['transfer.mjs t1 ada bob -5', 'cents'],
      ['interest.mjs 2205-01-31', 'day'],
      ['interest.mjs 01/02/2025', 'day'],
      ['interest.mjs', 'day'],
    ]) {
      const program = start(context, directory, command, env);
      context.expect.soft(await program.exit, command).toEqual([1, null]);
      context.expect.soft(program.errors, command).toContain(`Error: ${message}`);
    }
    expect(await psql('SELECT DISTINCT balance, interest_day FROM accounts')).toBe('1000|\n');
  });

  const ids = ['n1', 'n2', 'n3'];

  /** Runs the embedding example on free ports, with `work` appended and further `options`. */
  async function embedding(context, work, options = '') {
    const ports = await allocatePorts(3);
    const local = (text) =>
      text.replace(/10\.0\.0\.(\d):7400/g, (_, n) => `127.0.0.1:${ports[n - 1]}`);
    const code = local(EMBEDDED).replace("'/var/lib/billing/raftd',", `'data', ${options}`) + work;
    const instance = (NODE_ID, directory = project({ 'service.mjs': code }), env = {}) =>
      Object.assign(start(context, directory, 'service.mjs', { NODE_ID, ...env }), { directory });
    const statusOf = async (at) => (await fetch(`http://127.0.0.1:${ports[at]}/readyz`)).status;
    const untilReady = (at) => context.expect.poll(() => statusOf(at)).toBe(200);
    return { local, instance, untilReady };
  }

  /** Kills a service together with its node. */
  function powerOff({ child, exit }) {
    process.kill(-child.pid, 'SIGKILL');
    return exit;
  }

  test('three instances of the embedding example form a cluster, and stop', async (context) => {
    // The test waits for the line that this prints.
    const work = `await client.election(node.id).run(({ signal }) => {
      console.log('leads');
      return new Promise((resolve) => signal.addEventListener('abort', resolve));
    });`;
    const { instance } = await embedding(context, work);
    const instances = ids.map((id) => instance(id));
    for (const [at, id] of ids.entries())
      await untilPrinted(instances[at], `${id} is connected\nleads`);
    for (const [at, { child }] of instances.entries()) child.kill(at ? 'SIGTERM' : 'SIGINT');
    for (const it of instances) expect(await it.exit, it.errors).toEqual([0, null]);
  });

  // The tests wait for the line that this prints.
  const PRINT_USER = "console.log('user:', (await client.auth.status()).user);";

  test('embedded nodes start with the secret alone', async (context) => {
    const env = { RAFTD_SECRET_FILE: join(project(), 'raftd.secret') };
    await execute(modules, '.bin/raftctl', 'cert', 'secret', env.RAFTD_SECRET_FILE);
    const { instance } = await embedding(context, PRINT_USER);
    await Promise.all(ids.map((id) => untilPrinted(instance(id, undefined, env), 'user: admin')));
  });

  test('embedded nodes with their own CA start as the page says', async (context) => {
    const directory = project({});
    const options = OWN_CA.replaceAll('tls/', `${directory}/tls/`);
    const { local, instance } = await embedding(context, PRINT_USER, options);
    const raftctl = (line) =>
      execute(directory, 'node_modules/.bin/raftctl', ...local(line).split(' '));
    await raftctl('cert init --out tls --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400');
    await raftctl('cert client billing --out tls');
    const as = (user) => ({
      RAFTD_TLS_CA: join(directory, 'tls/ca.crt'),
      RAFTD_TLS_CERT: join(directory, `tls/${user}.crt`),
      RAFTD_TLS_KEY: join(directory, `tls/${user}.key`),
    });
    const instances = ids.map((id) => instance(id, undefined, as('admin')));
    for (const it of instances) await untilPrinted(it, 'user: admin');
    const login = '--tls-ca tls/ca.crt --tls-cert tls/admin.crt --tls-key tls/admin.key';
    await raftctl(`user add billing --endpoints 10.0.0.1:7400 --timeout 60s ${login}`);
    for (const [at, old] of instances.entries()) {
      await powerOff(old);
      await untilPrinted(instance(`n${at + 1}`, old.directory, as('billing')), 'user: billing');
    }
  });

  test('with the third node of the embedding page, either of two machines can stop', async (context) => {
    // The test waits for the line that this prints.
    const work = `const options = { ttlMs: 3000, onError() {} };
    await client.election('work').run(options, async ({ guard }) => {
      for (;;) {
        await guard.put('worker', node.id);
        console.log('wrote');
        await new Promise((resolve) => setTimeout(resolve, 200));
      }
    });`;
    const { local, instance, untilReady } = await embedding(context, work);
    const [third] = blocksOf(docsPage('operations/embedding'), 'sh');
    start(context, project(), local(third).trim(), {});
    const [first, second] = [instance('n1'), instance('n2')];
    await Promise.all([0, 1, 2].map(untilReady));
    const expectWork = (worker) => {
      worker.output = '';
      // The first write may be from before the stop.
      return untilPrinted(worker, 'wrote\nwrote\nwrote');
    };
    await powerOff(first);
    await expectWork(second);
    const restarted = instance('n1', first.directory);
    await untilReady(0);
    await powerOff(second);
    await expectWork(restarted);
  });

  test('embedded nodes without a volume keep the state if they are replaced in turn', async (context) => {
    // The test waits for the line that this prints.
    const work = `const options = { ifAbsent: true, timeoutMs: 100_000 };
      const { succeeded } = await client.put(node.id, '', options);
      console.log('state:', succeeded ? 'new' : 'kept');`;
    const { instance, untilReady } = await embedding(context, work, AUTO_REJOIN);
    const instances = ids.map((id) => instance(id));
    for (const it of instances) await untilPrinted(it, 'state: new');
    await Promise.all([0, 1, 2].map(untilReady));
    for (const [at, id] of ids.entries()) {
      await powerOff(instances[at]);
      instances[at] = instance(id);
      await untilPrinted(instances[at], 'state: kept');
    }
    await Promise.all(instances.map(powerOff));
    for (const it of ids.map((id) => instance(id))) await untilPrinted(it, 'state: new');
  });

  const [CONSUMER, SOCKET_WAIT] = codeOf(docsPage('guides/elections', 'Start and stop a service'));
  const WAITING = `const socket = new EventTarget(); try { ${SOCKET_WAIT} } finally { await $1; }`;

  test.for([
    ['service', CONSUMER],
    ['socket', CONSUMER.replace(/return \(\) => (.*);/, WAITING)],
  ])(
    'the %s of the elections guide stops after an abort during its start',
    async ([, code], context) => {
      await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
      await using client = await connect(cluster.endpoints);
      // Each start lasts until the abort. The test waits for the line that this prints.
      const slow = `import { once } from 'node:events';\n${code}`
        .replace('async () => {', 'async ({ signal }) => {')
        .replaceAll('startConsumer()', 'startConsumer(signal)')
        .replace('await sleep(100)', "console.log('starting'); await once(signal, 'abort')");
      const env = { RAFTD_ENDPOINTS: cluster.endpoints };
      const worker = start(context, project({ 'slow.mjs': slow }), 'slow.mjs', env);
      await untilPrinted(worker, 'starting');
      const election = client.election('consumer');
      await election.evict({ expectToken: (await election.show()).leader.token });
      await untilPrinted(worker, 'stopped\nstarting');
      worker.child.kill('SIGTERM');
      expect(await worker.exit, worker.errors).toEqual([0, null]);
      expect(worker.output + worker.errors).toBe('starting\nstarted\nstopped\n'.repeat(2));
    },
  );

  test('a preferred worker that has failed leaves the backup leading', async (context) => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    await using client = await connect(cluster.endpoints);
    const backup = client.election('feed');
    const first = await backup.campaign({ ttlMs: 600_000 });
    const broken = filesOf(docsPage('guides/elections'))
      .get('preferred.mjs')
      .replace(/if \(!signal.*/, "throw new Error('broken');")
      .replace(
        'setInterval(takeOver',
        "setInterval(() => takeOver().then(() => console.log('tried'))",
      );
    const env = { RAFTD_ENDPOINTS: cluster.endpoints };
    const worker = start(context, project({ 'broken.mjs': broken }), 'broken.mjs primary', env);
    await once(first.signal, 'abort');
    await first.resign();
    const second = await backup.campaign({ ttlMs: 600_000 });
    await untilPrinted(worker, `leads\n${'tried\n'.repeat(5)}`);
    expect(second.held).toBe(true);
  });

  test('a body may return anything, and a wrapper may pass that on', async () => {
    const bodies = `import { connect, type Leadership, type RunBody } from 'raftd';
      const client = await connect();
      const write = () => client.put('k', 'v');
      await client.election('e').run(write);
      await client.election('e').run({ onError: write, onQueued: write }, write);
      await client.group('g').run({}, write);
      await client.shards('s', { count: 1, onError: write }, write);
      await client.schedule('j', { cron: '@daily', onError: write, onNotice: write }, write);
      export interface Named extends RunBody { label: string }
      export const wrap = async (body: RunBody, it: Leadership): Promise<void> => body(it);`;
    expect(await typeErrorsOf(bodies)).toBe('');
  });

  test('the metadata example of the elections guide type-checks', async () => {
    expect(await typeErrorsOf(blocksOf(docsPage('guides/elections'), 'ts')[0])).toBe('');
  });

  test.for([
    ['guides/elections', 'worker.mjs', `${hostname()} leads`],
    ['guides/elections', 'consumer.mjs', 'started'],
    ['guides/shards', 'shards.mjs', 'took shard'],
  ])('%s: %s stops cleanly on SIGINT and SIGTERM', async ([page, file, text], context) => {
    await using cluster = await startCluster({ nodes: 1, flags: PATIENT });
    await using client = await connect(cluster.endpoints);
    const directory = project(Object.fromEntries(filesOf(FOLLOWED[page])));
    for (const signal of ['SIGINT', 'SIGTERM']) {
      const worker = start(context, directory, file, { RAFTD_ENDPOINTS: cluster.endpoints });
      await untilPrinted(worker, text);
      worker.child.kill(signal);
      expect(await worker.exit, worker.errors).toEqual([0, null]);
      expect((await client.listLeases()).leases).toEqual([]);
    }
  });

  /** The service of "Develop locally" on a free port, with a TTL that outlasts the test. */
  async function localService() {
    const [port] = await allocatePorts(1);
    const listen = `listen: '127.0.0.1:${port}', dataDir`;
    return SERVICE.replace('dataDir', listen).replace('10_000', '600_000');
  }

  test.for(blocksOf(docsPage('guides/develop-locally'), 'sh')[0].trim().split('\n'))(
    '%s starts once for each save, and hands over at each save and at Ctrl-C',
    async (command, context) => {
      const code = `console.log('loaded');\n${await localService()}`;
      const directory = project({ 'service.mjs': code });
      const args = command.replace('node ', '').replace('npx ', 'node_modules/.bin/');
      const watcher = start(context, directory, args, { PATH: process.env['PATH'] });
      await untilPrinted(watcher, 'v1 leads');
      for (const version of ['v2', 'v3']) {
        // Without truncation, so that a save is one change.
        writeFileSync(join(directory, 'service.mjs'), code.replace('v1', version), { flag: 'r+' });
        await untilPrinted(watcher, `${version} leads`);
      }
      process.kill(-watcher.child.pid, 'SIGINT');
      await watcher.exit;
      expect(watcher.output.match(/loaded/g)).toHaveLength(3);
      expect(watcher.errors).not.toContain('Error');
      await untilPrinted(start(context, directory, 'service.mjs --dev', {}), 'v3 leads');
    },
  );

  test('a local service that evicts the old process leads at once after a kill', async (context) => {
    const code = (await localService()).replace('async function', `${EVICT}$&`);
    const directory = project({ 'service.mjs': code });
    for (let round = 0; round < 2; round += 1) {
      const service = start(context, directory, 'service.mjs --dev', {});
      await untilPrinted(service, 'v1 leads');
      service.child.kill('SIGKILL');
      expect(await service.exit).toEqual([null, 'SIGKILL']);
    }
  });

  test('a local service that a newer cluster has fenced writes after starting afresh', async (context) => {
    await using database = await postgres(context);
    const code = `import pg from 'pg';
      import { createFence } from 'raftd/fencing/postgres';
      const pool = new pg.Pool({ connectionString: '${database.url}' });
      ${(await localService()).split('await client.election')[0]}
      const raised = createFence(pool).raise(await client.election('cleanup').campaign());
      console.log(await raised.then(() => 'raised', (error) => error.code));
      await Promise.all([stop(), pool.end()]);`;
    const [older, newer] = [project({ 'raise.mjs': code }), project({ 'raise.mjs': code })];
    const raise = (directory) => execute(directory, process.execPath, 'raise.mjs', '--dev');
    expect([await raise(older), await raise(newer)]).toEqual(['raised\n', 'raised\n']);
    expect(await raise(older)).toBe('FENCED\n');
    rmSync(join(older, '.raftd'), { recursive: true });
    expect(await raise(older)).toBe('raised\n');
  });

  test('a failover test passes in Vitest', async () => {
    const example = readFileSync(join(ROOT, 'packages/testing/test/example.test.ts'), 'utf8');
    const directory = project({ 'bill.test.ts': example.replace(/@raftd(\/client)?/g, 'raftd') });
    const vitest = [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--reporter=json',
      '--testTimeout=200000',
    ];
    const flags = [...vitest, '--outputFile=report.json'];
    await execute(directory, process.execPath, ...flags);
    expect(JSON.parse(readFileSync(join(directory, 'report.json'), 'utf8')).numPassedTests).toBe(1);
  });
});
