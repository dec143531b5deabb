import { expect, test } from 'vitest';
import { withTestCluster } from '@raftd/testing';

const TTL_MS = 5_000;

test('a leader resumes from the previous checkpoint, which is stored as a key', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await a.election('job').campaign({ candidate: 'a', ttlMs: TTL_MS });
    const begun = await first.resume<{ page: number }>();
    expect(begun.last).toBeUndefined();
    await begun.checkpoint({ page: 1 });
    await begun.checkpoint({ page: 2 });
    expect(begun.last).toEqual({ page: 2 });
    cluster.stop(a);
    const next = await b.election('job').campaign({ candidate: 'b', ttlMs: TTL_MS });
    expect((await next.resume()).last).toEqual({ page: 2 });
    expect((await b.get('checkpoint/job'))?.valueText).toBe('{"page":2}');
  }));

test('a replaced leader commits neither its checkpoint nor the accompanying writes', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const stale = await a.election('job').campaign({ candidate: 'a', ttlMs: TTL_MS });
    const progress = await stale.resume<string>();
    cluster.freeze(a);
    const then = [{ type: 'put', key: 'work', value: 'stale' }] as const;
    const late = progress.checkpoint('stale', { then });
    const refused = expect(late).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' });
    await b.election('job').campaign({ candidate: 'b', ttlMs: TTL_MS });
    cluster.thaw(a);
    await refused;
    await expect(stale.resume()).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' });
    await cluster.advance(TTL_MS);
    expect(await b.get('work')).toBeUndefined();
    expect(await b.get('checkpoint/job')).toBeUndefined();
  }));

test('a body that is told to stop leaves a last checkpoint to the next leader', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const stop = new AbortController();
    const options = { candidate: 'a', ttlMs: TTL_MS, signal: stop.signal };
    await a.election('job').run(options, async (leadership) => {
      const progress = await leadership.resume<number>();
      const told = new Promise((resolve) => leadership.signal.addEventListener('abort', resolve));
      const underWay = progress.checkpoint(1);
      stop.abort();
      await Promise.all([told, underWay]);
      await progress.checkpoint(2);
    });
    const next = await b.election('job').campaign({ candidate: 'b', ttlMs: TTL_MS });
    expect((await next.resume()).last).toBe(2);
  }));

test('a checkpoint in flight at a loss reports an unknown outcome', () =>
  withTestCluster({}, async (cluster) => {
    const [a, b] = [await cluster.connect(), await cluster.connect()];
    const first = await a.election('job').campaign({ candidate: 'a', ttlMs: TTL_MS });
    const progress = await first.resume<number>();
    cluster.loseReplies(a, 1);
    const lost = { code: 'LEADERSHIP_LOST', class: 'indeterminate' };
    const inFlight = expect(progress.checkpoint(1)).rejects.toMatchObject(lost);
    await cluster.advance(100);
    cluster.partition([a]);
    await inFlight;
    await expect(progress.checkpoint(2)).rejects.toMatchObject({ ...lost, class: 'rejected' });
    const next = await b.election('job').campaign({ candidate: 'b', ttlMs: TTL_MS });
    expect((await next.resume()).last).toBe(1);
  }));

test('a step whose outcome was unknown is not done again by the same leader', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const leadership = await client.election('job').campaign({ candidate: 'a', ttlMs: 60_000 });
    const progress = await leadership.resume<number>();
    const then = [{ type: 'put', key: 'work', value: 'done' }] as const;
    cluster.loseReplies(client, 1);
    const unknown = progress.checkpoint(1, { then, timeoutMs: 500 });
    await expect(unknown).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    cluster.loseReplies(client, 0);
    const again = progress.checkpoint(1, { then });
    await expect(again).rejects.toMatchObject({ code: 'CHECKPOINT_MOVED', class: 'rejected' });
    expect(await client.get('work')).toMatchObject({ version: 1 });
    const resumed = await leadership.resume<number>();
    expect(resumed.last).toBe(1);
    await resumed.checkpoint(2, { then });
    expect(await client.get('work')).toMatchObject({ version: 2 });
  }));

test('a checkpoint can be aborted, and an invalid one is rejected locally', () =>
  withTestCluster({}, async (cluster) => {
    const client = await cluster.connect();
    const leadership = await client.election('job').campaign({ candidate: 'a' });
    const progress = await leadership.resume<unknown>();
    const signal = AbortSignal.abort(new Error('enough'));
    await expect(progress.checkpoint(1, { signal })).rejects.toThrow('enough');
    for (const value of [undefined, 1n]) {
      await expect(progress.checkpoint(value)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    }
    const large = progress.checkpoint('x'.repeat(2 ** 20));
    await expect(large).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' });
    const puts = Array.from({ length: 127 }, (_, at) => {
      return { type: 'put', key: `work/${at}`, value: 'done' } as const;
    });
    await expect(progress.checkpoint(1, { then: puts })).rejects.toMatchObject({
      code: 'LIMIT_EXCEEDED',
      details: { field: 'then', limit: 126 },
    });
    await progress.checkpoint(1, { then: puts.slice(1) });
    await client.put('checkpoint/job', 'page 7');
    await expect(leadership.resume()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  }));
