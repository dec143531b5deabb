import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { expect, it, vi } from 'vitest';
import { RaftdError } from '../../src/base/errors.js';
import { retryTransient } from '../../src/calls/recipe-host.js';
import { FakeCluster } from '../harness/cluster.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_FEATURE_UNAVAILABLE', 'RAFTD_NO_SPACE');

it('an election says why it waits for a feature level, and leads once that is raised', async () => {
  const warned = once(process, 'warning');
  const world = new World();
  const cluster = new FakeCluster(world, 3);
  const client = await cluster.connect({ to: [1] });
  const message = 'the request needs feature level 8, but the cluster has 7';
  const error = { code: 'FEATURE_UNAVAILABLE', message, details: {} };
  cluster.node(1).script = (request, usual) =>
    request.logged?.command.type === 'acquire' ? { type: 'error', error } : usual();
  const stop = new AbortController();
  const running = watchOutcome(
    client.election('e').run({ signal: stop.signal }, () => stop.abort()),
  );
  await world.advance(30_000);
  expect((await warned)[0]).toMatchObject({
    code: 'RAFTD_FEATURE_UNAVAILABLE',
    message: expect.stringMatching(/--feature-level.*the cluster has 7$/),
  });
  cluster.node(1).script = undefined;
  await world.advance(30_000);
  valueOf(running);
});

it('a request of a job or of shards says why it waits for space', async () => {
  const warned = once(process, 'warning');
  const world = new World();
  // A process warns once a minute.
  world.block(3_600_000);
  const request = vi.fn().mockRejectedValueOnce(new RaftdError('QUOTA_EXCEEDED', 'it is full'));
  const retrying = watchOutcome(retryTransient({ ports: world.ports() }, request));
  await world.advance(30_000);
  valueOf(retrying);
  expect((await warned)[0]).toMatchObject({ code: 'RAFTD_NO_SPACE' });
});
