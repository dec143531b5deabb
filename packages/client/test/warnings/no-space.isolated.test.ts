import { once } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { expect, it, vi } from 'vitest';
import { RaftdError } from '../../src/base/errors.js';
import { retryTransient } from '../../src/calls/recipe-host.js';
import { valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

captureWarnings('RAFTD_NO_SPACE');

it('a request of a job or of shards says why it waits for space', async () => {
  const warned = once(process, 'warning');
  const world = new World();
  const request = vi.fn().mockRejectedValueOnce(new RaftdError('QUOTA_EXCEEDED', 'it is full'));
  const retrying = watchOutcome(retryTransient({ ports: world.ports() }, request));
  await world.advance(30_000);
  valueOf(retrying);
  expect((await warned)[0]).toMatchObject({ code: 'RAFTD_NO_SPACE' });
});
