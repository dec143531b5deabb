import { AsyncLocalStorage } from 'node:async_hooks';
import type { FencingToken } from '@raftd/protocol';
import type { Leadership } from './leadership.js';

const leaderships = new AsyncLocalStorage<Leadership>();

/** Runs `work` with this leadership as its asynchronous context. */
export function within<T>(leadership: Leadership, work: () => T): T {
  return leaderships.run(leadership, work);
}

/** Returns the leadership or lock of the enclosing `run` body, if any. It may have been lost. */
export function currentLeadership(): Leadership | undefined {
  return leaderships.getStore();
}

/** Returns the fencing token of the enclosing `run` body, if any. */
export function currentToken(): FencingToken | undefined {
  return leaderships.getStore()?.token;
}
