// Gives a method of each kind of NestJS provider first @Cron and then the guide's @ClusterCron,
// and prints how each of the two has called them.

import { setTimeout } from 'node:timers/promises';
import { Controller, Dependencies, Injectable, Module, Scope } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Cron, ScheduleModule } from '@nestjs/schedule';
import { ClusterCron, RaftdModule } from './raftd.module.mjs';

const cron = '* * * * * *';

async function callsWith(decorator, module) {
  const [calls, warnings] = [[], []];
  const provider = (name, ...decorators) => {
    class Provider {
      isConstructed = true;
      run(days = 30) {
        calls.push(`${name} ${this.isConstructed} ${days}`);
      }
    }
    const { prototype } = Provider;
    decorator(name)(prototype, 'run', Object.getOwnPropertyDescriptor(prototype, 'run'));
    for (const decorate of decorators) decorate(Provider);
    return Provider;
  };
  const plain = provider('plain');
  const request = provider('request', Injectable({ scope: Scope.REQUEST }));
  const transient = provider('transient', Injectable({ scope: Scope.TRANSIENT }));
  const providers = [
    ...[plain, request, transient, class extends provider('inherited') {}],
    provider('uses-request', Dependencies(request)),
    provider('uses-transient', Dependencies(transient)),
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
  while (calls.filter((call) => call.startsWith('plain')).length < 4) await setTimeout(50);
  await app.close();
  return { calls: [...new Set(calls)].sort(), warnings: warnings.length };
}

const nest = await callsWith(() => Cron(cron), ScheduleModule.forRoot());
const guide = await callsWith((name) => ClusterCron(name, { cron }), RaftdModule);
process.stdout.write(JSON.stringify({ nest, guide }));
