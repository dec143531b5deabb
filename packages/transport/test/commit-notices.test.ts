import { expect, test } from 'vitest';
import { CommitNotices } from '../src/peers/commit-notices.js';
import type { Message } from '../src/ports.js';
import { append, heartbeat } from './messages.js';

const NOTICE = heartbeat(0);

function filter() {
  const sent: Message[] = [];
  const due = new Set<() => void>();
  const after = (_: number, callback: () => void) => {
    due.add(callback);
    return () => due.delete(callback);
  };
  const notices = new CommitNotices({ after, defer: () => undefined }, (one) => sent.push(one));
  const wait = () => {
    for (const callback of due) if (due.delete(callback)) callback();
  };
  return { sent, notices, wait };
}

test('a series of writes sends only its first and last notice, and delays no later one', () => {
  const { sent, notices, wait } = filter();
  for (let write = 0; write < 100; write += 1) {
    notices.send(append(1));
    notices.send(NOTICE);
  }
  expect(sent).toHaveLength(101);
  wait();
  expect(sent.slice(101)).toEqual([NOTICE]);
  notices.send(NOTICE);
  expect(sent).toHaveLength(103);
});

test('no notice is sent between writes that take long to commit', () => {
  const { sent, notices, wait } = filter();
  for (let write = 0; write < 100; write += 1) {
    notices.send(append(1));
    wait();
    notices.send(NOTICE);
  }
  expect(sent).toHaveLength(101);
});

test('a held notice keeps its order with other messages', () => {
  const { sent, notices, wait } = filter();
  const messages = [NOTICE, NOTICE, heartbeat(1)];
  for (const message of messages) notices.send(message);
  wait();
  expect(sent).toEqual(messages);
});
