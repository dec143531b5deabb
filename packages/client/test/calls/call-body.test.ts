// What the client reads from a call before it sends it: its size, its fields and its name.

import { tracingChannel } from 'node:diagnostics_channel';
import { describe, expect, it, onTestFinished } from 'vitest';
import { coreOf } from '../../src/api/client.js';
import { bytesOfBody, foreignField } from '../../src/calls/call-body.js';
import { FakeCluster } from '../harness/cluster.js';
import { errorOf, valueOf, watchOutcome } from '../harness/outcome.js';
import { World } from '../harness/world.js';

async function outcomeOf(call, options = {}) {
  const world = new World();
  const client = await new FakeCluster(world, 1).connect(options);
  const outcome = watchOutcome(call(client));
  await world.advance(100);
  return outcome;
}

const text = (bytes) => 'x'.repeat(bytes);
const txn = (parts) => (client) => client.txn(parts);
const compare = (target, operand) => [{ key: text(10), target, operator: '=', operand }];
const put = { type: 'put', key: text(10), value: text(20) };

describe('pendingBytesMax', () => {
  it.each([
    ['a put', 30, (client) => client.put(text(10), text(20))],
    ['metadata', 20, (client) => client.election('e').campaign({ metadata: Buffer.alloc(20) })],
    ['the names of further locks', 20, (client) => client.locks(['a', text(20)]).acquire()],
    ['a comparison of values', 30, txn({ compare: compare('value', text(20)) })],
    ['a comparison of versions', 10, txn({ compare: compare('version', 1) })],
    ['both branches', 60, txn({ then: [put], else: [put] })],
    ['a get in a transaction', 10, txn({ then: [{ type: 'get', key: text(10) }] })],
    ['a range', 30, txn({ then: [{ type: 'delete-range', start: text(10), end: text(20) }] })],
    ['a range without an end', 10, txn({ then: [{ type: 'delete-range', start: text(10) }] })],
  ])('counts %s as %d bytes', async (_, bytes, call) => {
    valueOf(await outcomeOf(call, { pendingBytesMax: bytes }));
    const refused = await outcomeOf(call, { pendingBytesMax: bytes - 1 });
    expect(errorOf(refused).code).toBe('TOO_MANY_REQUESTS');
  });

  it.each([
    ['a read', (client) => client.get('key')],
    ['a new lease', (client) => client.grantLease({ ttlMs: 5_000 })],
  ])('still applies after %s, which it does not count', async (_, call) => {
    const calls = async (client) => {
      await call(client);
      await client.put('k', '');
      return client.put('k', 'v').catch((error) => error.code);
    };
    expect(valueOf(await outcomeOf(calls, { pendingBytesMax: 1 }))).toBe('TOO_MANY_REQUESTS');
  });
});

describe('the size', () => {
  const bytesOf = (command) => bytesOfBody({ type: 'command', lane: 'data', command });

  // A result that is not a number would disable pendingBytesMax for the rest of a client's life.
  it.each([
    'delete',
    'delete-range',
    'lease-release',
    'etcd-enable',
    'etcd-compact',
    'etcd-advance',
    'reclaim',
    'election-evict',
    'election-transfer',
    'election-pause',
    'election-resume',
    'election-configure',
    'election-bind',
    'auth-change',
  ])('of %s is 0', (type) => expect(bytesOf({ type })).toBe(0));

  it("of a transaction of etcd's API includes its values", () => {
    const sizeWith = (value) => {
      const success = [{ type: 'put', key: 'k', value }];
      return bytesOf({ type: 'etcd-txn', txn: { compares: [], success, failure: [] } });
    };
    expect(sizeWith(text(100)) - sizeWith('')).toBe(100);
  });
});

it("a read of etcd's API may have fields that are objects", () => {
  const query = { type: 'etcd-read', txn: { compares: [], success: [], failure: [] } };
  expect(foreignField({ type: 'query', consistency: 'stale', query })).toBeUndefined();
});

it.each([
  ['lease', { type: 'query', consistency: 'stale', query: { type: 'lease-show', lease: {} } }],
  ['to', { type: 'administration', request: { type: 'transfer', to: Symbol('node') } }],
  [
    'force',
    {
      type: 'administration',
      request: { type: 'member-change', change: { type: 'remove', id: 'n2', force: 1n } },
    },
  ],
])('a call whose %s cannot be encoded is refused', async (field, body) => {
  const outcome = await outcomeOf((client) => coreOf(client).requests.submit(body, {}));
  expect(errorOf(outcome)).toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(`${field} must be a string, number or boolean`),
  });
});

it.each([
  ['put', (client) => client.put('k', 'v')],
  ['get', (client) => client.get('k')],
  ['member-list', (client) => client.members.list()],
])('a trace names the operation %s', async (operation, call) => {
  const names = [];
  const note = (traced) => names.push(traced.operation);
  const { start } = tracingChannel('raftd:command');
  start.subscribe(note);
  onTestFinished(() => void start.unsubscribe(note));
  await outcomeOf(call);
  expect(names).toEqual([operation]);
});
