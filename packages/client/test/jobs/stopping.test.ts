// A deployment stops a job that charges ten customers, during the third.

import { inspect } from 'node:util';
import { currentLeadership, currentToken } from '../../src/index.js';
import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';
import { historyOf } from './worker.js';

const CUSTOMERS = [...'abcdefghij'];
const QUIET = { cron: '0 3 * * *', timezone: 'UTC', onNotice: () => undefined };
const ignore = () => undefined;

/** Each makes the function that charges one customer, and none throws when it is stopped. */
const MAY_END_EARLY = {
  'reads signal.aborted':
    ({ tick: { signal }, charge }) =>
    (it) =>
      signal.aborted || charge(it),
  'catches the error of throwIfAborted':
    ({ tick, charge }) =>
    (it) =>
      Promise.resolve()
        .then(() => tick.signal.throwIfAborted())
        .then(() => charge(it), ignore),
  'only listens for the event': ({ tick, charge }) => {
    let isStopped = false;
    tick.signal.addEventListener('abort', () => (isStopped = true));
    return (it) => isStopped || charge(it);
  },
  'combines its signal with another': ({ tick, charge }) => {
    const either = AbortSignal.any([tick.signal, new AbortController().signal]);
    return (it) => either.aborted || charge(it);
  },
  'reads leadership.held':
    ({ tick: { leadership }, charge }) =>
    (it) =>
      leadership.held && charge(it),
  ...Object.fromEntries(
    Object.entries({
      'leadership.signal': (it) => it.signal.aborted,
      'leadership.state': (it) => it.state !== 'leading',
      'leadership.loss': (it) => it.loss,
      'leadership.remainingMs': (it) => it.remainingMs === 0,
      'assertHeld()': (it) => Promise.try(() => it.assertHeld()).catch(Boolean),
      'untilHeld()': (it) => it.untilHeld().catch(Boolean),
      'resume()': (it) => it.resume().then(ignore, Boolean),
    }).map(([name, isStopped]) => [
      `checks ${name}`,
      ({ tick, charge }) =>
        async (it) =>
          (await isStopped(tick.leadership)) || charge(it),
    ]),
  ),
  'listens to its leadership': ({ tick, charge }) => {
    let isStopped = false;
    tick.leadership.on('state', () => (isStopped = true));
    return (it) => isStopped || charge(it);
  },
  'catches the errors of its guarded writes':
    ({ tick, charge, isStopped }) =>
    (it) =>
      tick.leadership.guard.put(it, isStopped() ? null : '').then(() => charge(it), ignore),
  'catches the errors of writes with the option guard':
    ({ client, tick, charge, isStopped }) =>
    (it) =>
      client.put(it, isStopped() ? null : '', { guard: tick }).then(() => charge(it), ignore),
  'catches the errors of the bodies of its locks':
    ({ client, charge, isStopped }) =>
    (it) =>
      client
        .lock(it)
        .run(() => isStopped() && Promise.reject(new Error('the pool is closed')))
        .then(() => charge(it), ignore),
  ...Object.fromEntries(
    Object.entries({
      lock: (client, name) => client.lock(name),
      locks: (client, name) => client.locks([name, `${name}2`]),
      semaphore: (client, name) => client.semaphore(name, { permits: 2 }),
    }).map(([kind, handleOf]) => [
      `catches the errors of acquire() of a ${kind}`,
      ({ client, charge, isStopped }) =>
        (it) =>
          handleOf(client, it)
            .acquire({ signal: isStopped() ? AbortSignal.abort() : undefined })
            .then((held) => held.release().then(() => charge(it)), ignore),
    ]),
  ),
  'catches the errors of writes under its locks':
    ({ client, charge, isStopped }) =>
    async (it) => {
      await using lock = await client.lock(it).acquire();
      await lock.guard.put(it, isStopped() ? null : '').then(() => charge(it), ignore);
    },
  'asks for currentLeadership()':
    ({ charge }) =>
    (it) =>
      currentLeadership().held && charge(it),
};
const ONLY_WITH = {
  shutdown: {
    'catches the errors of its locks':
      ({ client, charge }) =>
      (it) =>
        client
          .lock(it)
          .run(() => charge(it))
          .catch(ignore),
    'is between two locks, and catches their errors':
      ({ client, charge }) =>
      (it) =>
        client
          .lock(it)
          .run(ignore)
          .then(() => charge(it), ignore),
  },
  signal: {
    'reads the signal that schedule() got':
      ({ signal, charge }) =>
      (it) =>
        signal.aborted || charge(it),
    'listens to the signal that schedule() got': ({ signal, charge }) => {
      let isStopped = false;
      signal.addEventListener('abort', () => (isStopped = true));
      return (it) => isStopped || charge(it);
    },
  },
};
const FINISHES = {
  'looks at nothing': ({ charge }) => charge,
  'reads its date and token':
    ({ tick, charge }) =>
    (it) =>
      charge(it, tick.date, tick.token, currentToken()),
  'writes through its guard':
    ({ tick, charge }) =>
    (it) =>
      tick.leadership.guard.put(it, '').then(() => charge(it)),
  'passes currentLeadership() as a guard':
    ({ client, charge }) =>
    (it) =>
      client.put(it, '', { guard: currentLeadership() }).then(() => charge(it)),
  'logs its tick':
    ({ tick, charge }) =>
    (it) =>
      charge(it, JSON.stringify({ tick }), inspect(tick)),
  'has caught the error of a write before the stop':
    ({ tick, charge }) =>
    (it) =>
      Promise.allSettled([tick.leadership.guard.put(it, it === 'a' ? null : ''), charge(it)]),
  'writes keys':
    ({ client, charge }) =>
    (it) =>
      client.put(it, '').then(() => charge(it)),
  'looks at a job':
    ({ client, charge }) =>
    (it) =>
      client
        .job('job')
        .show()
        .then(() => charge(it)),
  'has finished with a lock':
    ({ client, charge }) =>
    (it) =>
      it === 'a' ? client.lock(it).run(() => charge(it)) : charge(it),
};

/** Returns the charged customers, and the results of the attempts. */
function deploy(how, makeStep, { stopAt = 'c', earlier = ignore } = {}) {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const charged = new Set();
    const charge = async (customer) => {
      if (!charged.has(customer)) await cluster.advance(200);
      charged.add(customer);
    };
    const start = async () => {
      const client = await cluster.connect();
      const controller = new AbortController();
      const { signal } = controller;
      let isStopped = false;
      const done = client.schedule('job', { ...QUIET, signal }, async (tick) => {
        if (tick.cause === 'trigger') return earlier(tick);
        const step = makeStep({ tick, client, signal, charge, isStopped: () => isStopped });
        for (const customer of CUSTOMERS) await step(customer);
      });
      return () => {
        isStopped = true;
        return Promise.all([how === 'signal' ? controller.abort() : client.shutdown(), done]);
      };
    };
    const stop = await start();
    const operator = await cluster.connect();
    await cluster.advance(500);
    await operator.job('job').trigger();
    await cluster.advance(500);
    await operator.job('job').backfill({ from: '2025-12-31', allowRepeat: true });
    await cluster.until(() => charged.has(stopAt));
    await cluster.advance(100);
    await stop();
    await start();
    await cluster.advance(5_000);
    const history = (await historyOf(operator)).slice(1);
    return [[...charged], history.map((line) => line.split(' ').at(-1))];
  });
}

for (const how of ['shutdown', 'signal']) {
  test.for(Object.entries({ ...MAY_END_EARLY, ...ONLY_WITH[how] }))(
    `after a stop by ${how}, a job that %s is repeated`,
    async ([, step]) =>
      expect(await deploy(how, step)).toEqual([CUSTOMERS, ['interrupted', 'succeeded']]),
  );

  test.for(Object.entries(FINISHES))(
    `after a stop by ${how}, a job that %s has succeeded`,
    async ([, step]) => {
      const earlier = (tick) => tick.signal.throwIfAborted() ?? tick.leadership.held;
      expect(await deploy(how, step, { earlier })).toEqual([CUSTOMERS, ['succeeded']]);
    },
  );
}

test('a job that uses its signal has succeeded if the stop comes after its end', async () => {
  const result = await deploy('shutdown', MAY_END_EARLY['reads signal.aborted'], { stopAt: 'j' });
  expect(result).toEqual([CUSTOMERS, ['succeeded']]);
});

test('a tick has the leadership of its context, and its JSON has its facts', () =>
  deploy('shutdown', ({ tick, charge }) => {
    expect(tick.leadership).toBe(currentLeadership());
    expect(tick.leadership).toBeInstanceOf(tick.leadership.constructor);
    expect({ ...tick }.signal).toBe(tick.signal);
    expect(JSON.parse(JSON.stringify(tick))).toEqual({
      scheduledAt: '2025-12-31T03:00:00.000Z',
      date: '2025-12-31',
      cause: 'backfill',
      idempotencyKey: 'job@2025-12-31T03:00:00.000Z',
      attempt: tick.attempt,
      token: String(tick.token),
    });
    return charge;
  }).then(([charged]) => expect(charged).toEqual(CUSTOMERS)));
