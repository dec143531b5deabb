import { expect, test } from 'vitest';
import { CommitNotices } from '../src/peers/commit-notices.js';
import type { Message } from '../src/ports.js';
import { append, heartbeat } from './messages.js';

const notice = (commitIndex: number) => ({ ...heartbeat(0), commitIndex }) as Message;

function filter() {
  const sent: Message[] = [];
  const due: (() => void)[] = [];
  const after = (_: number, callback: () => void) => {
    due.push(callback);
    return () => undefined;
  };
  const notices = new CommitNotices({ after, defer: () => undefined }, (one) => sent.push(one));
  const wait = () => {
    while (due.length > 0) due.shift()?.();
  };
  return { sent, notices, wait, due };
}

test('a series of writes sends only its first and last notice, and delays no later one', () => {
  const { sent, notices, wait } = filter();
  for (let write = 0; write < 100; write += 1) {
    notices.send(append(1));
    notices.send(notice(write + 1));
  }
  expect(sent).toHaveLength(101);
  wait();
  expect(sent.slice(101)).toEqual([notice(100)]);
  notices.send(notice(101));
  expect(sent).toHaveLength(103);
});

test('a held notice keeps its order with other messages', () => {
  const { sent, notices, wait } = filter();
  const messages = [notice(1), notice(2), heartbeat(1)];
  for (const message of messages) notices.send(message);
  wait();
  expect(sent).toEqual(messages);
});

test('a heartbeat that needs no reply and repeats the commit index sets no timer', () => {
  const { sent, notices, wait, due } = filter();
  notices.send(notice(1));
  wait();
  notices.send(notice(1));
  expect([sent.length, due.length]).toEqual([2, 0]);
});
