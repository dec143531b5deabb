import { once } from 'node:events';
import { Controller, Dependencies, Global, Injectable, Module, Scope } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { type TestCluster, withTestCluster } from '@raftd/testing';
import { expect, test } from 'vitest';
import { Client } from '../src/index.js';
import { ClusterCron, RaftdModule } from '../src/nestjs.js';
import { historyOf } from './jobs/worker.js';

const EVERY_5_S = { cron: '*/5 * * * * *' };
const ignore = () => undefined;

/** A class whose method `run` is a job. */
function jobClass(name, run = ignore, options = {}, Base = class {}) {
  class Reports extends Base {
    isConstructed = true;
  }
  Reports.prototype.run = run;
  ClusterCron(name, { ...EVERY_5_S, ...options })(Reports.prototype, 'run', { value: run });
  return Reports;
}

function decorated(Class, ...decorators) {
  for (const decorate of decorators) decorate(Class);
  return Class;
}

const moduleOf = (metadata, ...others) => decorated(class {}, Module(metadata), ...others);

async function startApp(cluster: TestCluster, metadata) {
  const app = await Test.createTestingModule({ imports: [RaftdModule], ...metadata })
    .overrideProvider(Client)
    .useValue(await cluster.connect())
    .compile();
  return await app.init();
}

const createApp = (metadata) =>
  NestFactory.createApplicationContext(moduleOf(metadata), { logger: false, abortOnError: false });

const clusterTest = (name: string, body: (cluster: TestCluster) => Promise<void>) =>
  test(name, () => withTestCluster({ nodes: 1 }, body));

clusterTest('each kind of singleton runs its job once for a tick, and gets it', async (cluster) => {
  const calls = [];
  function run(tick) {
    calls.push(`${tick.idempotencyKey} ${this.isConstructed}`);
  }
  const Plain = jobClass('plain', run);
  const providers = [
    Plain,
    { provide: 'alias', useExisting: Plain },
    class extends jobClass('inherited', run) {},
    jobClass('overriding', run, {}, jobClass('overridden', run)),
    { provide: 'value', useValue: new (jobClass('value', run))() },
    { provide: 'factory', useFactory: () => new (jobClass('factory', run))() },
    ...[null, 'text', Object.create(null)].map((useValue, at) => ({ provide: `v${at}`, useValue })),
  ];
  const metadata = {
    imports: [RaftdModule.forRoot(), moduleOf({ imports: [RaftdModule] })],
    providers,
    controllers: [decorated(jobClass('controller', run), Controller())],
  };
  const apps = [await startApp(cluster, metadata), await startApp(cluster, metadata)];
  await cluster.advance(7_000);
  for (const app of apps) await app.close();
  const names = ['controller', 'factory', 'inherited', 'overriding', 'plain', 'value'];
  expect(calls.sort((one, other) => one.localeCompare(other))).toEqual(
    names.map((name) => `${name}@2026-01-01T00:00:05.000Z true`),
  );
});

clusterTest('a job that throws fails its tick, and runs the next', async (cluster) => {
  const errors = [];
  const onError = (error) => errors.push(error.message);
  const run = () => Promise.reject(new Error('no report'));
  const providers = [jobClass('job', run, { onError, onNotice: ignore })];
  const app = await startApp(cluster, { providers });
  await cluster.advance(12_000);
  await app.close();
  expect(errors).toEqual(['no report', 'no report']);
});

clusterTest('a shutdown stops a tick before the modules that it uses', async (cluster) => {
  const events = [];
  const run = async ({ signal }) => {
    await once(signal, 'abort');
    await app.get(Client).put('progress', 'saved');
    events.push('job stopped');
    signal.throwIfAborted();
  };
  const useValue = () => ({ onModuleDestroy: () => events.push('pool closed') });
  const pool = () => ({ providers: [{ provide: 'pool', useValue: useValue() }] });
  const feature = moduleOf({ imports: [moduleOf(pool())], providers: [jobClass('job', run)] });
  const app = await startApp(cluster, {
    imports: [RaftdModule.forRoot(), moduleOf(pool(), Global()), feature],
  });
  await cluster.advance(6_000);
  const standby = await startApp(cluster, { providers: [jobClass('job')] });
  await app.close();
  await app.get(Client).closed;
  expect(events).toEqual(['job stopped', 'pool closed', 'pool closed']);
  await cluster.advance(2_000);
  expect(await historyOf(standby.get(Client))).toEqual([
    '01-01T00:00 1 interrupted',
    '01-01T00:00 2 succeeded',
  ]);
  await standby.close();
});

const Request = decorated(class {}, Injectable({ scope: Scope.REQUEST }));
const scoped = (scope) => decorated(jobClass('bad'), Injectable({ scope }));

test.each([
  ['a name twice', [jobClass('good')], "'good' is used by Reports.run and by Reports.run"],
  ['a bad expression', [jobClass('bad', ignore, { cron: '61 * * * *' })], 'cron'],
  ['a misspelled option', [jobClass('bad', ignore, { timeZone: 'UTC' })], 'timeZone'],
  ['a request-scoped provider', [scoped(Scope.REQUEST)], 'needs a singleton, but Reports.run'],
  ['a transient provider', [scoped(Scope.TRANSIENT)], 'needs a singleton'],
  [
    'a request-scoped dependency',
    [Request, decorated(jobClass('bad'), Dependencies(Request))],
    'needs a singleton',
  ],
])('with %s, the application fails to start, and no job does', (_, bad, message) =>
  withTestCluster({ nodes: 1 }, async (cluster) => {
    const providers = [jobClass('good'), ...bad];
    await expect(startApp(cluster, { providers })).rejects.toThrow(message);
    await cluster.advance(6_000);
    expect(await (await cluster.connect()).listJobs()).toEqual({ jobs: [] });
  }),
);

test('an application with a job and without the module fails to start', async () => {
  await expect(createApp({ providers: [jobClass('job')] })).rejects.toThrow(
    'import RaftdModule for @ClusterCron',
  );
});

test('the decorator refuses a static method, a property, a bare expression and a signal', () => {
  const decorate = ClusterCron('job', EVERY_5_S);
  expect(() => decorate(class {}, 'run', { value: ignore })).toThrow('not static');
  expect(() => decorate({}, 'run', undefined)).toThrow('must be on a method');
  expect(() => ClusterCron('0 3 * * *')).toThrow("must be like { cron: '0 3 * * *' }");
  expect(() => ClusterCron('job', { ...EVERY_5_S, signal: AbortSignal.abort() })).toThrow('signal');
});

test('the options come from a factory, and only from one', async () => {
  const providers = [{ provide: 'endpoints', useValue: 'http://[bad' }];
  const fromFactory = RaftdModule.forRootAsync({
    imports: [moduleOf({ providers, exports: ['endpoints'] })],
    inject: ['endpoints'],
    useFactory: (endpoints) => ({ endpoints }),
  });
  await expect(createApp({ imports: [RaftdModule, fromFactory] })).rejects.toThrow('[bad');
  await withTestCluster({ nodes: 1 }, async (cluster) => {
    const imports = [RaftdModule.forRoot(), RaftdModule.forRoot({ label: 'other' })];
    await expect(startApp(cluster, { imports })).rejects.toThrow('must get its options once');
  });
});
