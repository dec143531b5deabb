// A body that returns what stops its service.

import { captureWarnings } from '@raftd/test/expected-warnings';
import { withTestCluster } from '@raftd/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { currentToken } from '../../src/index.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

const ONE_NODE = { nodes: 1, limitMs: 600_000 };
const bug = new Error('could not stop');

const FORMS = {
  'a function': (stop) => stop,
  'a promise of a function': (stop) => Promise.resolve(stop),
  'a disposable object': (stop) => ({
    stop,
    [Symbol.dispose]() {
      return this.stop();
    },
  }),
  'an object with both methods': (stop) => ({
    [Symbol.asyncDispose]: stop,
    [Symbol.dispose]: () => expect.unreachable(),
  }),
};

describe.each(
  Object.entries({
    election: (client, body, options) => client.election('x/0').run(options, body),
    shard: (client, body, options) =>
      client.shards('x', { count: 1, ...options }, (_, it) => body(it)),
  }),
)('the body of: %s', (kind, start) => {
  test.each(Object.entries(FORMS))('returns %s, and hands over after that has ended', (_, form) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [a, b, log] = [await cluster.connect(), await cluster.connect(), []];
      const service = (id) => (leadership) => {
        log.push(`${id} starts`);
        return form(async () => {
          log.push(`${id} stops`);
          await cluster.advance(15_000);
          await leadership.guard.put('last', id);
          log.push(`${id} has stopped`);
        });
      };
      const running = start(a, service('a'));
      await cluster.advance(60_000);
      expect(log).toEqual(['a starts']);
      void start(b, service('b'));
      await cluster.advance(1_000);
      await Promise.all([a.shutdown(), running]);
      await cluster.advance(1_000);
      expect(log).toEqual(['a starts', 'a stops', 'a has stopped', 'b starts']);
      await b.shutdown();
    }),
  );

  test('returns an interval, which is cleared', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const client = await cluster.connect();
      let dispose;
      const running = start(client, () => {
        const timer = setInterval(Date, 60_000);
        onTestFinished(() => clearInterval(timer));
        dispose = vi.spyOn(timer, Symbol.dispose);
        return timer;
      });
      await cluster.advance(5_000);
      expect(dispose).not.toHaveBeenCalled();
      await Promise.all([client.shutdown(), running]);
      expect(dispose).toHaveBeenCalledOnce();
    }));

  test('is stopped with its own token after a freeze, and starts again', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [client, log] = [await cluster.connect(), []];
      void start(client, ({ token }) => {
        log.push('starts');
        return () => log.push(currentToken() === token);
      });
      await cluster.advance(1_000);
      cluster.freeze(client);
      await cluster.advance(15_000);
      cluster.thaw(client);
      await cluster.advance(5_000);
      expect(log).toEqual(['starts', true, 'starts']);
      await client.shutdown();
    }));

  test('is stopped at once if the signal has aborted during its start', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [caller, stop] = [new AbortController(), vi.fn()];
      const body = () => (caller.abort(), cluster.advance(1_000).then(() => stop));
      await start(await cluster.connect(), body, { signal: caller.signal });
      expect(stop).toHaveBeenCalledExactlyOnceWith();
    }));

  test('is stopped even if its start took so long that it counts as stuck', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [caller, stop] = [new AbortController(), vi.fn()];
      const body = () => (caller.abort(), cluster.advance(5_000).then(() => stop));
      const options = { signal: caller.signal, stuckAfterMs: 1_000 };
      const running = start(await cluster.connect(), body, options);
      await expect(running).rejects.toMatchObject({ reason: 'stuck' });
      await cluster.advance(5_000);
      expect(stop).toHaveBeenCalledOnce();
    }));

  test('is stuck, and keeps its grant, if the stop never ends', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [client, caller] = [await cluster.connect(), new AbortController()];
      const options = { signal: caller.signal, stuckAfterMs: 1_000 };
      const running = start(client, () => () => new Promise(Date), options);
      await cluster.advance(1_000);
      caller.abort();
      await expect(running).rejects.toMatchObject({ reason: 'stuck' });
      expect((await client.election('x/0').show()).leader).toBeDefined();
    }));

  test('reports an error of the stop, and hands over', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [errors, caller] = [[], new AbortController()];
      const logger = { debug: Date, info: Date, warn: Date, error: ({ err }) => errors.push(err) };
      const client = await cluster.connect({ logger });
      const stop = () => {
        throw bug;
      };
      const running = start(client, () => stop, { signal: caller.signal });
      await cluster.advance(1_000);
      caller.abort();
      const rejection = await running.catch((error) => error);
      expect([rejection, errors]).toEqual(kind === 'shard' ? [undefined, [bug]] : [bug, []]);
      expect((await client.election('x/0').show())?.leader).toBeUndefined();
    }));
});

test.each([[undefined], [null], [7], ['text'], [{ stop: Date }], [{ [Symbol.dispose]: 1 }]])(
  'an election whose body returns %o ends',
  (value) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const running = (await cluster.connect()).election('x').run(() => value);
      await expect(running).resolves.toBeUndefined();
    }),
);

test('a lock inside an election resolves with a function, and does not call it', () =>
  withTestCluster(ONE_NODE, async (cluster) => {
    const [client, stop] = [await cluster.connect(), vi.fn()];
    const running = client.election('x').run(() => client.lock('start').run(() => stop));
    await cluster.advance(5_000);
    await client.lock('start').run({ waitMs: 0 }, Date);
    expect(stop).not.toHaveBeenCalled();
    await Promise.all([client.shutdown(), running]);
    expect(stop).toHaveBeenCalledOnce();
  }));
