import { expect, onTestFinished, test, vi } from 'vitest';
import { WriteBatch } from '../src/etcd/write-batch.js';

const ack = (...data) => Buffer.of(0, 0, 8, 6, 1, 0, 0, 0, 0, ...data).toString('latin1');
const BANDWIDTH = ack(2, 4, 16, 16, 9, 14, 7, 7);
const KEEP_ALIVE = ack(0, 0, 0, 0, 0, 0, 0, 0);

function setUp() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const writes = [];
  const batch = new WriteBatch({ write: (bytes) => writes.push(bytes.toString('latin1')) });
  const write = (text) => batch.write(Buffer.from(text, 'latin1'), () => undefined);
  return { batch, write, writes };
}

test('a response, its trailers and a bandwidth acknowledgement take one write', () => {
  const { batch, write, writes } = setUp();
  write(BANDWIDTH);
  batch.expectTrailers(Buffer.from('response '));
  write('response ');
  write('trailers');
  for (const text of [KEEP_ALIVE, 'event']) write(text);
  expect(writes).toEqual([`response trailers${BANDWIDTH}`, KEEP_ALIVE, 'event']);
});

test('held output is written when its stream is reset, or after a second', () => {
  const { batch, write, writes } = setUp();
  batch.expectTrailers(Buffer.from('response'));
  write('response');
  batch.streamClosed();
  expect(writes).toEqual(['response']);
  for (let times = 0; times < 2; times += 1) {
    write(BANDWIDTH);
    vi.advanceTimersByTime(1_000);
  }
  expect(writes).toEqual(['response', BANDWIDTH, BANDWIDTH]);
});

test('a part of a response is not held', () => {
  const { batch, write, writes } = setUp();
  batch.expectTrailers(Buffer.from('response'));
  write('resp');
  expect(writes).toEqual(['resp']);
});
