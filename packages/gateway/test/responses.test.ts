import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { joined, jsonParts, protobufParts } from '../src/etcd/encoding.js';
import { etcdError } from '../src/etcd/errors.js';
import { toJson } from '../src/etcd/json.js';
import { range } from '../src/etcd/kv.js';
import { recordBytes } from '../src/etcd/response-size.js';
import { keyValue } from '../src/etcd/responses.js';
import { listOf, rowsBytes } from '../src/etcd/rows.js';
import { encode, messageType } from '../src/etcd/schema.js';
import { eventSlices } from '../src/etcd/watch-events.js';
import { Outbox } from '../src/outbox.js';
import { Turns } from '../src/turns.js';

const RANGE = messageType('RangeResponse');
const TXN = messageType('TxnResponse');

function records(count: number, valueBytes = 3) {
  const value = Buffer.alloc(valueBytes, 'v');
  const revisions = { createRevision: 1, modRevision: 2, version: 1 };
  return Array.from({ length: count }, (_, at) => ({ key: `k${at}`, value, ...revisions }));
}

function finish(steps) {
  for (;;) {
    const step = steps.next();
    if (step.done) return Buffer.concat(step.value);
  }
}

test.each([0, 1, 2, 3_000])('lists of %i records are encoded in steps as at once', (count) => {
  const txn = (list) => {
    const range = { header: { revision: 2 }, kvs: list(records(count)), more: true, count };
    const deletion = { header: {}, deleted: count, prev_kvs: list(records(count)) };
    const nested = { header: {}, responses: [{ response_delete_range: deletion }] };
    const responses = [{ response_put: {} }, { response_range: range }, { response_txn: nested }];
    return { header: { revision: 2 }, succeeded: true, responses };
  };
  const whole = txn((all) => all.map(keyValue));
  const lazy = txn((all) => listOf(all, recordBytes, keyValue));
  const json = finish(jsonParts(TXN, lazy, '[', ']')).toString();
  expect(json).toBe(JSON.stringify([toJson(TXN, whole)]));
  const reordered = encode(TXN, TXN.decode(finish(protobufParts(TXN, lazy))));
  expect(reordered.equals(encode(TXN, whole))).toBe(true);
});

function outboxOf(turns: Turns) {
  const written = [];
  const memory = { bytes: 0, add: (bytes) => (memory.bytes += bytes) };
  const sink = { isOpen: () => true, write: (part, done) => written.push({ part, done }) };
  return { outbox: new Outbox(turns, memory, sink), written, memory };
}

test.each([
  ['protobuf', (message) => protobufParts(RANGE, message)],
  ['JSON', (message) => jsonParts(RANGE, message, '', '')],
])('a large %s response takes many turns, and holds up no small one', async (_, partsOf) => {
  const turns = new Turns();
  const { outbox, written, memory } = outboxOf(turns);
  let converted = 0;
  const kvs = listOf(records(3_000, 5_000), recordBytes, (record) => {
    converted += 1;
    return keyValue(record);
  });
  let isEnded = false;
  expect(outbox.send(partsOf({ kvs }), rowsBytes({ kvs }))).toBe(false);
  outbox.send(joined([Buffer.from('next')]));
  outbox.end(() => (isEnded = true));
  const other = outboxOf(turns);
  other.outbox.send(joined([Buffer.from('renewed')]));
  expect(other.written).toHaveLength(1);
  let last;
  while (!isEnded) {
    expect(converted).toBeLessThan(500);
    converted = 0;
    await nextTurn();
    expect(written.reduce((sum, { part }) => sum + part.length, 0)).toBeLessThan(1.5 * 2 ** 20);
    last = written.at(-1) ?? last;
    if (!isEnded) for (const { done } of written.splice(0)) done();
    last = written.at(-1) ?? last;
  }
  expect(last.part.toString()).toBe('next');
  for (const { done } of written) done();
  await outbox.drained();
  expect(memory.bytes).toBe(0);
});

test('a read of the current revision starts again if it is compacted between pages', async () => {
  const [first, second] = records(2);
  const page = (revision, record, truncated) => () => {
    return { revision, branches: [true], outputs: [{ revision, records: [record], truncated }] };
  };
  const compacted = () => Promise.reject(etcdError('compacted'));
  const replies = [page(2, first, 'size'), compacted, page(3, first, 'size'), page(3, second)];
  const status = () => ({ clusterId: 'c', id: 'n1', term: 1 });
  const node = { status, options: { memoryBytesMax: 2 ** 30 } };
  const memory = { bytes: 0, add: (bytes) => (memory.bytes += bytes) };
  const backend = { node, query: async () => replies.shift()() };
  const call = { backend, memory, signal: () => new AbortController().signal };
  const request = messageType('RangeRequest').fromObject({ key: Buffer.from('k') });
  expect(await range(call, request)).toMatchObject({ header: { revision: 3 } });
  expect([replies.length, memory.bytes]).toEqual([0, 0]);
});

test('watches share the events of a large revision only if they select the same', () => {
  const node = {};
  const changes = { revision: 2, events: records(100).map((record) => ({ type: 'put', record })) };
  const selection = { start: 'k', end: 'l', filters: [], previous: false };
  for (const other of [{ start: 'j' }, { end: undefined }, { filters: [1] }, { previous: true }]) {
    const slices = eventSlices(node, selection, changes);
    expect(eventSlices(node, { ...selection }, changes)).toBe(slices);
    expect(eventSlices(node, { ...selection, ...other }, changes)).not.toBe(slices);
  }
});

test('large requests are decoded over several turns', async () => {
  const turns = new Turns();
  let decoded = 0;
  const all = [1, 2, 3].map(() => turns.decode(3 * 2 ** 20, () => (decoded += 1)));
  expect(decoded).toBe(1);
  expect(await Promise.all(all)).toEqual([1, 2, 3]);
});
