import { expect, onTestFinished, test } from 'vitest';
import { Backend } from '../src/backend.js';
import { deleteRange, put } from '../src/etcd/kv.js';
import { LocalNode } from '../src/local-node.js';

const ignore = () => undefined;
const key = Buffer.from('key');

test.each([
  ['Put', put, {}],
  ['Put that needs a transaction', put, { prev_kv: true }],
  ['DeleteRange', deleteRange, {}],
])('a canceled %s leaves the queue', async (_, method, more) => {
  const node = new LocalNode({ log: { debug: ignore, info: ignore, warn: ignore } });
  const backend = new Backend(node, { dial: () => ({ close: ignore }) }, ignore);
  onTestFinished(() => backend.core.close());
  const caller = new AbortController();
  const request = { key, value: key, range_end: Buffer.alloc(0), lease: 0, ...more };
  const failure = method({ backend, signal: () => caller.signal }, request).catch((it) => it);
  expect(backend.core.requests.waiting).toBe(true);
  caller.abort();
  expect(backend.core.requests.waiting).toBe(false);
  expect(await failure).toBe(caller.signal.reason);
});
