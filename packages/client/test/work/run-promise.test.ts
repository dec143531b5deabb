// What a call does must not depend on whether the program awaits it.

import { captureWarnings } from '@raftd/test/expected-warnings';
import { withTestCluster } from '@raftd/testing';
import { beforeEach, describe, expect, test } from 'vitest';
import { RaftdError } from '../../src/index.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

const ONE_NODE = { nodes: 1 };
const bug = new Error('a bug');
const untilAborted = (signal) => new Promise((end) => signal.addEventListener('abort', end));

/** The rejections that reached a handler of the test, or the process. */
let rejections: unknown[] = [];
const note = (error) => void rejections.push(error);
beforeEach(() => {
  rejections = [];
  process.on('unhandledRejection', note);
  return () => void process.off('unhandledRejection', note);
});

const RUNS = {
  election: (client, body) => client.election('x').run(body),
  lock: (client, body) => client.lock('x').run(body),
  locks: (client, body) => client.locks(['x', 'y']).run(body),
  semaphore: (client, body) => client.semaphore('x', { permits: 1 }).run(body),
};
const LOOPS = {
  election: RUNS.election,
  shard: (client, body) => client.shards('x', { count: 1 }, (_, it) => body(it)),
};

describe.each([
  ['is ignored', () => undefined],
  ['has a handler', (running) => void running.catch(note)],
])('a call that %s', (_, use) => {
  test.each(Object.keys(RUNS))('is an ordinary promise that rejects for a bug: %s', (kind) =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const running = RUNS[kind](await cluster.connect(), () => Promise.reject(bug));
      use(running);
      await cluster.advance(5_000);
      expect([rejections, Object.getPrototypeOf(running)]).toEqual([[bug], Promise.prototype]);
    }),
  );

  describe.each(Object.entries(LOOPS))('leads again: %s', (_kind, start) => {
    test.each([
      ['a temporary error', () => Promise.reject(new RaftdError('UNAVAILABLE', 'no leader'))],
      [
        'an error that follows a loss',
        async ({ election, token, signal }, client) => {
          void client.election(election).evict({ expectToken: token });
          await untilAborted(signal);
          throw bug;
        },
      ],
    ])('after %s', (_, fail) =>
      withTestCluster(ONE_NODE, async (cluster) => {
        const client = await cluster.connect();
        let calls = 0;
        use(start(client, (it) => (++calls === 1 ? fail(it, client) : untilAborted(it.signal))));
        await cluster.advance(30_000);
        expect([calls, rejections]).toEqual([2, []]);
        await client.shutdown();
      }),
    );
  });

  test('rejects for a temporary error of a last write', () =>
    withTestCluster(ONE_NODE, async (cluster) => {
      const [client, error] = [await cluster.connect(), new RaftdError('UNAVAILABLE', '')];
      const body = ({ signal }) => untilAborted(signal).then(() => Promise.reject(error));
      use(client.election('x').run(body));
      await cluster.advance(1_000);
      await client.shutdown();
      await cluster.advance(1_000);
      expect(rejections).toEqual([error]);
    }));
});
