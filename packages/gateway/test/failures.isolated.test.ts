import { once } from 'node:events';
import * as http from 'node:http';
import * as http2 from 'node:http2';
import * as net from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Backend } from '../src/backend.js';
import { watch } from '../src/etcd/watch.js';
import { createApis } from '../src/index.js';
import { LocalNode } from '../src/local-node.js';

const ignore = () => undefined;
const fail = () => {
  throw new Error('a bug');
};

function optionsWith(more) {
  const log = { debug: ignore, info: ignore, warn: ignore, error: vi.fn() };
  const identify = async () => ({ key: '', dial: fail });
  return { log, etcdApi: true, memoryBytesMax: 2 ** 28, identify, admit: ignore, ...more };
}

async function listen(server) {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

test.each(['identify', 'admit', 'status'])(
  'an exception in %s is logged, and ends only its call',
  async (part) => {
    const options = optionsWith({ [part]: fail });
    const apis = createApis(options);
    onTestFinished(() => apis.close());
    const session = http2.connect(await listen(net.createServer(apis.http2)));
    onTestFinished(() => session.destroy());
    for (let calls = 0; calls < 2; calls += 1) {
      const call = session.request({
        ':method': 'POST',
        ':path': '/etcdserverpb.Maintenance/Status',
        'content-type': 'application/grpc',
      });
      const [headers] = await once(call.end(Buffer.alloc(5)), 'response');
      expect(headers).toMatchObject({
        'grpc-status': '13',
        'grpc-message': 'raftd:%20internal%20error',
      });
    }
    const url = await listen(http.createServer(apis.route));
    const post = (path) => fetch(url + path, { method: 'POST', body: '{"key":"a"}' });
    expect((await post('/v3/maintenance/status')).status).toBe(500);
    await expect(post('/v1/read')).rejects.toThrow('fetch failed');
    const events = options.log.error.mock.calls.map(([{ event }]) => event);
    expect(events).toEqual(Array(4).fill('gateway_failed'));
  },
);

test('large HTTP/2 headers are refused before the client has acknowledged the limit', async () => {
  const url = await listen(net.createServer(createApis(optionsWith({})).http2));
  const session = http2.connect(url, { maxSendHeaderBlockLength: 1e6 });
  onTestFinished(() => session.destroy());
  const call = session.request({ one: 'a'.repeat(40_000), two: 'a'.repeat(40_000) });
  expect((await once(call, 'response'))[0][':status']).toBe(431);
});

test("an exception in a watch's timer is logged, and ends its stream", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const options = optionsWith({ status: fail });
  const { signal } = new AbortController();
  const call = {
    backend: { node: new LocalNode(options) },
    signal: () => signal,
  };
  const ended = watch(call, {
    [Symbol.asyncIterator]: () => ({ next: () => new Promise(ignore) }),
  }).catch((error) => error);
  vi.advanceTimersByTime(10_000);
  expect(await ended).toMatchObject({ status: 'Internal' });
  expect(options.log.error).toHaveBeenCalledOnce();
});

test("an exception in a timer of the gateway's client is logged and reported", async () => {
  const options = optionsWith({});
  const onFailed = vi.fn();
  const { timers } = new Backend(new LocalNode(options), { dial: fail }, onFailed).core.ports;
  timers.defer(fail);
  for (const kind of [timers, timers.shared]) kind.after(1, fail, { ref: true });
  await expect.poll(() => onFailed.mock.calls.length).toBe(3);
  expect(options.log.error).toHaveBeenCalledTimes(3);
});
