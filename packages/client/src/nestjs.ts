import { Inject, Logger, Module } from '@nestjs/common';
import type { DynamicModule, FactoryProvider, ModuleMetadata } from '@nestjs/common';
import { DiscoveryModule, DiscoveryService } from '@nestjs/core';
import { Client } from './api/client.js';
import type { ConnectOptions } from './api/connect-with.js';
import { connect } from './api/connect.js';
import { invalidArgument } from './base/errors.js';
import type { Job, ScheduleOptions } from './jobs/worker/options.js';

/** The options of `connect()`. Here `background` is true by default. */
export interface RaftdModuleOptions extends ConnectOptions {
  /** Default: the environment variable `RAFTD_URL`, `RAFTD_URL_FILE` or `RAFTD_ENDPOINTS`. */
  readonly endpoints?: string | readonly string[] | undefined;
}

/** A factory provider of the options, and the modules that export what it injects. */
export type RaftdModuleFactory = Pick<ModuleMetadata, 'imports'> &
  Pick<FactoryProvider<RaftdModuleOptions>, 'inject' | 'useFactory'>;

type Runner = Record<'start' | 'stop' | 'onApplicationShutdown', () => Promise<unknown>>;
type Declared = { name: string; options: ScheduleOptions; key: string | symbol };

const RUNNER = Symbol('RaftdRunner');
const OPTIONS = Symbol('RaftdModuleOptions');
/** Each class with a job depends on this token, so that Nest reports a missing import. */
const IMPORTED = 'RaftdModule';
const IMPORTED_KEY = Symbol('import RaftdModule for @ClusterCron');
const declared = new WeakMap<object, readonly Declared[]>();

/** Runs a method of a singleton provider or controller as a job. The method gets the tick. */
export function ClusterCron(
  name: string,
  options: Omit<ScheduleOptions, 'signal'>,
): <T extends Job>(target: object, key: string | symbol, it: TypedPropertyDescriptor<T>) => void {
  if (typeof options !== 'object' || options === null || 'signal' in options)
    throw invalidArgument('options', "must be like { cron: '0 3 * * *' }, and have no signal");
  return (target, key, descriptor) => {
    if (typeof target === 'function' || typeof descriptor?.value !== 'function')
      throw invalidArgument('@ClusterCron', `of '${name}' must be on a method that is not static`);
    declared.set(target, [...(declared.get(target) ?? []), { name, options, key }]);
    Inject(IMPORTED)(target, IMPORTED_KEY);
  };
}

/** The jobs of an object. A subclass that decorates a method again replaces that method's jobs. */
function jobsOf(object: object | null): readonly Declared[] {
  if (object === null) return [];
  const own = declared.get(object) ?? [];
  const inherited = jobsOf(Reflect.getPrototypeOf(object));
  return [...own, ...inherited.filter(({ key }) => own.every((it) => it.key !== key))];
}

/** Checks every job of the application, and then starts them. Returns their `schedule()` calls. */
async function start(client: Client, discovery: DiscoveryService, signal: AbortSignal) {
  const providers = [...discovery.getProviders(), ...discovery.getControllers()];
  if (providers.filter(({ token }) => token === OPTIONS).length > 1)
    throw invalidArgument('RaftdModule', 'must get its options once, in the root module');
  const jobs = new Map<string, { options: ScheduleOptions; job: Job; where: string }>();
  const seen = new Set<unknown>();
  for (const provider of providers) {
    const instance = Object(provider.instance) as Record<string | symbol, Job>;
    if (seen.has(instance)) continue;
    seen.add(instance);
    for (const { name, options, key } of jobsOf(instance)) {
      const where = `${instance.constructor.name}.${String(key)}`;
      if (provider.isTransient || !provider.isDependencyTreeStatic()) {
        const reason = 'is transient or request-scoped, or depends on a request-scoped provider';
        throw invalidArgument('@ClusterCron', `needs a singleton, but ${where} ${reason}`);
      }
      const other = jobs.get(name)?.where;
      if (other) throw invalidArgument('name', `'${name}' is used by ${other} and by ${where}`);
      const job: Job = (tick) => instance[key]?.(tick);
      // With an aborted signal, the call only checks its arguments.
      await client.schedule(name, { ...options, signal: AbortSignal.abort() }, job);
      jobs.set(name, { options, job, where });
    }
  }
  return [...jobs].map(([name, it]) => client.schedule(name, { ...it.options, signal }, it.job));
}

/** An application has one runner, however often it imports the module. */
function runnerOf(client: Client, discovery: DiscoveryService): Runner {
  const stopping = new AbortController();
  let jobs: readonly Promise<void>[] = [];
  let started: Promise<void> | undefined;
  const startOrClose = async (): Promise<void> => {
    try {
      jobs = await start(client, discovery, stopping.signal);
    } catch (error) {
      await client.close(); // Nest calls no hooks after a failed start.
      throw error;
    }
  };
  return {
    start: () => (started ??= startOrClose()),
    stop: () => {
      stopping.abort();
      return Promise.all(jobs.map((job) => job.catch((error) => Logger.error(error, IMPORTED))));
    },
    onApplicationShutdown: () => client.shutdown(),
  };
}

/** Nest stops global modules last, so the client outlasts the application's other hooks. */
const CORE: DynamicModule = {
  module: class RaftdCoreModule {},
  global: true,
  imports: [DiscoveryModule],
  providers: [
    { provide: IMPORTED, useValue: true },
    {
      provide: Client,
      inject: [{ token: OPTIONS, optional: true }],
      useFactory: ({ endpoints, ...options }: RaftdModuleOptions = {}) =>
        connect(endpoints, { background: true, ...options }),
    },
    { provide: RUNNER, inject: [Client, DiscoveryService], useFactory: runnerOf },
  ],
  exports: [IMPORTED, Client, RUNNER],
};

/** Provides `Client` to the whole application, and runs its jobs until it shuts down. */
export class RaftdModule {
  /** Imports the module with options. */
  static forRoot(options: RaftdModuleOptions = {}): DynamicModule {
    return this.forRootAsync({ useFactory: () => options });
  }

  /** Imports the module with options that come from other providers. */
  static forRootAsync({ imports = [], ...factory }: RaftdModuleFactory): DynamicModule {
    const providers = [{ ...factory, provide: OPTIONS }];
    const options = { module: class RaftdOptionsModule {}, imports, providers, exports: [OPTIONS] };
    return { module: this, imports: [{ ...options, global: true }] };
  }
}

// This module is not global, so that its jobs stop before the modules that they use.
const hooks = (runner: Runner) => ({
  onApplicationBootstrap: runner.start,
  onModuleDestroy: runner.stop,
});
const providers = [{ provide: Symbol('RaftdHooks'), inject: [RUNNER], useFactory: hooks }];
Module({ imports: [CORE], providers })(RaftdModule);
