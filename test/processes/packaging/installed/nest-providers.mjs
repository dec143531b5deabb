// Gives a method of each kind of NestJS singleton @Cron, and then each of two @ClusterCron, and
// prints how the decorators have called them.

import { setTimeout } from 'node:timers/promises';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Cron, ScheduleModule } from '@nestjs/schedule';
import * as shippedModule from 'raftd/nestjs';
import * as copiedModule from './raftd.module.mjs';

const cron = '* * * * * *';

async function callsWith(decorator, module) {
  const [calls, warnings] = [[], []];
  const provider = (name, ...decorators) => {
    class Provider {
      isConstructed = true;
      run() {
        calls.push(`${name} ${this.isConstructed}`);
      }
    }
    const { prototype } = Provider;
    decorator(name)(prototype, 'run', Object.getOwnPropertyDescriptor(prototype, 'run'));
    for (const decorate of decorators) decorate(Provider);
    return Provider;
  };
  const plain = provider('plain');
  const providers = [
    ...[plain, class extends provider('inherited') {}],
    { provide: 'alias', useExisting: plain },
    { provide: 'class', useClass: provider('class') },
    { provide: 'value', useValue: new (provider('value'))() },
    { provide: 'factory', useFactory: async () => new (provider('factory'))() },
    ...[null, 'text', Object.create(null)].map((useValue, at) => ({ provide: `v${at}`, useValue })),
  ];
  class App {}
  Module({ imports: [module], providers, controllers: [provider('controller', Controller())] })(
    App,
  );
  const logger = { log() {}, error: console.error, warn: (text) => warnings.push(text) };
  process.on('warning', ({ code }) => warnings.push(code));
  const app = await NestFactory.createApplicationContext(App, { logger });
  while (calls.filter((call) => call.startsWith('plain')).length < 3) await setTimeout(50);
  await app.close();
  return { calls: [...new Set(calls)].sort(), warnings: warnings.length };
}

const nest = await callsWith(() => Cron(cron), ScheduleModule.forRoot());
const callsOf = ({ ClusterCron, RaftdModule }) =>
  callsWith((name) => ClusterCron(name, { cron }), RaftdModule);
const [copied, shipped] = [await callsOf(copiedModule), await callsOf(shippedModule)];
process.stdout.write(JSON.stringify({ nest, copied, shipped }));
