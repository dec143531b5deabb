import { AsyncLocalStorage } from 'node:async_hooks';
import type { ParsedSource } from './base-fence.js';
import { FenceError } from './fence-error.js';
import { enqueue } from './queue.js';

interface Queue {
  /** The number of writes that are running or waiting. */
  users: number;
  /**
   * The last FENCE_BUSY error. The writes that were waiting when it occurred fail with it too, so
   * that they do not each wait for the full time limit in turn.
   */
  busy?: FenceError;
}

/**
 * Runs the writes of one grant one at a time. Each grant has its own queue, so a write that hangs
 * does not delay a successor in the same process.
 */
export class WriteQueues {
  readonly #queues = new Map<string, Queue>();

  /** Runs `write` after the earlier writes with the same lock and token. */
  async take<T>({ lock, grant }: ParsedSource, write: () => Promise<T>): Promise<T> {
    const key = JSON.stringify([lock, grant?.token.toString()]);
    const queue: Queue = this.#queues.get(key) ?? { users: 0 };
    this.#queues.set(key, queue);
    queue.users += 1;
    const { busy } = queue;
    try {
      return await enqueue(queue, async () => {
        if (queue.busy !== undefined && queue.busy !== busy) throw queue.busy;
        return await write().catch((error: unknown) => {
          if (error instanceof FenceError && error.code === 'FENCE_BUSY') queue.busy = error;
          throw error;
        });
      });
    } finally {
      queue.users -= 1;
      if (queue.users === 0) this.#queues.delete(key);
    }
  }
}

/** A write whose callback is running, or has run, in the current asynchronous context. */
interface Scope {
  readonly store: object;
  readonly lock: string | undefined;
  isOpen: boolean;
}

const scopes = new AsyncLocalStorage<readonly Scope[]>();

/** Runs the callback of a write. `isOpen` returns false once the callback has settled. */
export async function runWork<T>(
  store: object,
  { lock }: ParsedSource,
  work: (isOpen: () => boolean) => T | Promise<T>,
): Promise<T> {
  const scope = { store, lock, isOpen: true };
  const outer = scopes.getStore()?.filter(({ isOpen }) => isOpen) ?? [];
  try {
    return await scopes.run([...outer, scope], work, () => scope.isOpen);
  } finally {
    scope.isOpen = false;
  }
}

/** Throws inside the callback of a write for the same lock, where a write would wait for itself. */
export function refuseNested(store: object, { lock }: ParsedSource): void {
  if (!scopes.getStore()?.some((it) => it.isOpen && it.store === store && it.lock === lock)) return;
  const message = 'writes cannot be nested: use the handle of the outer write';
  throw new FenceError('INVALID_OPERATION', message, { lock });
}

/** The error for a handle that is used after its callback has settled. */
export function handleExpired(): FenceError {
  const message = 'the write has ended: await every operation inside its callback';
  return new FenceError('INVALID_OPERATION', message);
}
