// The body of an election or shard can start a service, and return what stops it.

import { AsyncLocalStorage } from 'node:async_hooks';
import { whenAborted } from '../time/waiting.js';

/**
 * Waits for the result of a body. If that is a function or a disposable object, calls it when the
 * signal aborts, and waits for that too.
 */
export async function stopAtAbort(signal: AbortSignal, returned: unknown): Promise<void> {
  const stop = stopIn(await returned);
  if (stop === undefined) return;
  await new Promise((resolve) => {
    // Call it in the body's asynchronous context, and synchronously, because an exiting process
    // runs no microtask.
    const onAbort = AsyncLocalStorage.bind(() => resolve(Promise.try(stop)));
    if (signal.aborted) onAbort();
    else whenAborted(signal, onAbort);
  });
}

function stopIn(value: unknown): (() => unknown) | undefined {
  if (typeof value === 'function') return value as () => unknown;
  const service = Object(value) as Partial<AsyncDisposable & Disposable>;
  const dispose = service[Symbol.asyncDispose] ?? service[Symbol.dispose];
  return typeof dispose === 'function' ? () => dispose.call(service) : undefined;
}
