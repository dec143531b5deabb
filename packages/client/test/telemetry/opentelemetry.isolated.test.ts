import { once } from 'node:events';
import { context, SpanStatusCode, trace } from '@opentelemetry/api';
import { NodeTracerProvider, type ReadableSpan } from '@opentelemetry/sdk-trace-node';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { withTestCluster } from '@raftd/testing';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { registerTracing } from '../../src/opentelemetry.js';

captureWarnings('RAFTD_HELD_TOO_LONG');

const processor = { onStart: vi.fn(), onEnd: vi.fn(), forceFlush: vi.fn(), shutdown: vi.fn() };
new NodeTracerProvider({ spanProcessors: [processor] }).register();

let unregister: () => void;
beforeEach(() => {
  vi.resetAllMocks();
  unregister = registerTracing();
});
afterEach(() => unregister());

const ended = (): ReadableSpan[] => processor.onEnd.mock.calls.map(([span]) => span);

/** Each ended span as PARENT > NAME, then its name, token and error. Tokens count from 1. */
function lines(): string[] {
  const tokens = [
    undefined,
    ...new Set(ended().flatMap((it) => it.attributes['raftd.token'] ?? [])),
  ];
  return ended().map(({ name, parentSpanContext, attributes, status }) => {
    const parent = ended().find((it) => it.spanContext().spanId === parentSpanContext?.spanId);
    const error = status.code === SpanStatusCode.ERROR && attributes['error.type'];
    const facts = [attributes['raftd.name'], tokens.indexOf(attributes['raftd.token']), error];
    return [parent && `${parent.name} >`, name, ...facts].filter(Boolean).join(' ');
  });
}

function own<T>(name: string, work?: () => Promise<T>): Promise<T | undefined> {
  const span = trace.getTracer('test').startSpan(name);
  const active = trace.setSpan(context.active(), span);
  return context.with(active, async () => work?.()).finally(() => span.end());
}

const test = (name: string, body) =>
  it(name, () =>
    withTestCluster({ nodes: 1 }, async (cluster) => body(await cluster.connect(), cluster)),
  );

test("a lock's wait and hold are inside the caller's span, and around the body's", async (client) => {
  const body = ({ token }) => own('work').then(() => token);
  const token = await own('request', () => client.lock('x').run(body));
  expect(lines()).toEqual([
    'request > raftd.lock.wait x 1',
    'raftd.lock.hold > work',
    'request > raftd.lock.hold x 1',
    'request',
  ]);
  expect(ended()[0].attributes).toEqual({ 'raftd.name': 'x', 'raftd.token': String(token) });
});

test('a leadership ends with the error of its body', async (client) => {
  const error = new RangeError('no');
  const running = client.election('e').run(() => own('work', () => Promise.reject(error)));
  await expect(running).rejects.toBe(error);
  expect(lines()).toEqual([
    'raftd.campaign e 1',
    'raftd.leadership > work',
    'raftd.leadership e 1 RangeError',
  ]);
});

test('an acquired lock is held until its release or loss', async (client, cluster) => {
  const first = await client.semaphore('x', { permits: 1 }).acquire();
  await client.lock('x').acquire({ waitMs: 0 }).catch(String);
  await first.release();
  const second = await client.lock('x').acquire();
  await client.election('x').evict({ expectToken: second.token });
  await cluster.until(() => ended().length === 5);
  expect(lines()).toEqual([
    'raftd.lock.wait x 1',
    'raftd.lock.wait x TIMEOUT',
    'raftd.lock.hold x 1',
    'raftd.lock.wait x 2',
    'raftd.lock.hold x 2 LEADERSHIP_LOST',
  ]);
});

test('a shutdown is no error, but a stuck body is', async (client, cluster) => {
  const calls = Promise.allSettled([
    client.lock('x').run(({ signal }) => once(signal, 'abort').then(() => signal.throwIfAborted())),
    client.lock('y').run({ stuckAfterMs: 100 }, () => new Promise(() => {})),
    client.election('y').run(() => {}),
  ]);
  await cluster.advance(500);
  await Promise.allSettled([client.shutdown({ timeoutMs: 1_000 }), calls]);
  expect(lines().slice(2).sort()).toEqual([
    'raftd.campaign y',
    'raftd.lock.hold x 1',
    'raftd.lock.hold y 2 LEADERSHIP_LOST',
  ]);
});

test('a lock whose body obeys its signal ends with the loss', async (client, cluster) => {
  const obey = ({ signal }) => once(new EventTarget(), 'never', { signal });
  await client.lock('x').run({ maxHoldMs: 100 }, obey).catch(String);
  const evicted = client.lock('y').run(obey).catch(String);
  await cluster.advance(500);
  const { leader } = await client.election('y').show();
  await client.election('y').evict({ expectToken: leader.token });
  await evicted;
  expect(lines().filter((line) => line.includes('hold'))).toEqual([
    'raftd.lock.hold x 1 LEADERSHIP_LOST',
    'raftd.lock.hold y 2 LEADERSHIP_LOST',
  ]);
});

test('a long leadership is a chain of traces, without spans for idle time', async (client) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const running = client.election('e').run(async () => {
    for (const minutes of [1, 60]) {
      await own('work');
      vi.advanceTimersByTime(minutes * 60_000);
      expect(ended().at(-1).name).toBe('raftd.leadership');
    }
    throw new RangeError('no');
  });
  await expect(running.finally(() => vi.useRealTimers())).rejects.toThrow(RangeError);
  const minute = ['raftd.leadership > work', 'raftd.leadership e 1'];
  expect(lines().slice(1)).toEqual([...minute, ...minute, 'raftd.leadership e 1 RangeError']);
  const parts = ended().filter(({ name }) => name === 'raftd.leadership');
  expect(new Set(parts.map((it) => it.spanContext().traceId)).size).toBe(3);
  expect(parts[2].links).toMatchObject([{ context: parts[1].spanContext() }]);
});

test('each attempt of a job is a trace that links to the leadership', async (client, cluster) => {
  const options = { cron: '@every 60s', retries: 1, runTimeoutMs: 100, onError() {} };
  const running = client.schedule('j', options, ({ attempt, signal }) =>
    own('work', async () => attempt === 1 && once(signal, 'abort')),
  );
  const attempts = () => ended().filter(({ name }) => name === 'raftd.job.attempt');
  await cluster.advance(55_000);
  await cluster.until(() => attempts().length === 2);
  await Promise.all([client.shutdown(), running]);
  expect(lines()).toEqual([
    'raftd.campaign j 1',
    'raftd.job.attempt > work',
    'raftd.job.attempt j 1 TIMEOUT',
    'raftd.job.attempt > work',
    'raftd.job.attempt j 1',
    'raftd.leadership j 1',
  ]);
  const links = [{ context: ended().at(-1).spanContext() }];
  const key = expect.stringMatching(/^j@/);
  expect(attempts()).toMatchObject(
    [1, 2].map((n) => ({ links, attributes: { 'raftd.job.attempt': n, 'raftd.job.key': key } })),
  );
});

test('writes that the client or the cluster refuses have a span', async (client) => {
  const lock = await client.lock('x').acquire();
  await lock.release();
  await client.election('x').bind('bound/');
  processor.onEnd.mockClear();
  await own('request', async () => {
    await lock.guard.put('k', 'v').catch(String);
    await client.put('k', 'v', { guard: { election: 'x', token: lock.token } }).catch(String);
    await client.fenceAdvance('r', 'x', lock.token).catch(String);
    await client.put('bound/k', 'v').catch(String);
  });
  expect(lines()).toEqual([
    'request > raftd.guard.refusal x 1 LEADERSHIP_LOST',
    'request > raftd.guard.refusal x 1 FENCED',
    'request > raftd.guard.refusal x 1 FENCED',
    'request > raftd.guard.refusal x GUARD_REQUIRED',
    'request',
  ]);
});

test('registering twice adds no spans, and open spans end after unregistering', async (client) => {
  const again = registerTracing();
  await client.lock('x').run(async () => {
    await client.fenceAdvance('r', 'x', 9n).catch(String);
    again();
    unregister();
  });
  await client.lock('x').run(() => {});
  expect(lines()).toEqual([
    'raftd.lock.wait x 1',
    'raftd.lock.hold > raftd.guard.refusal x 2 FENCED',
    'raftd.lock.hold x 1',
  ]);
});

for (const hook of ['onStart', 'onEnd']) {
  test('a lock works although a span processor throws in ${hook}', async (client) => {
    processor[hook].mockImplementation(() => {
      throw new Error('broken');
    });
    expect(await client.lock('x').run(() => 'first')).toBe('first');
    expect(await client.lock('x').run({ waitMs: 0 }, () => 'second')).toBe('second');
  });
}

it('refuses a provider', () => {
  const register = () => Reflect.apply(registerTracing, undefined, [trace.getTracerProvider()]);
  expect(register).toThrow('provider.register()');
});
