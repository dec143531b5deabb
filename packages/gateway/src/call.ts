import type { Backend } from './backend.js';
import type { CallMemory } from './memory-limit.js';

/** One request, over gRPC or HTTP. */
export interface Call {
  readonly backend: Backend;
  /** Counts the call's bytes against the gateway's memory limit. */
  readonly memory: CallMemory;
  /** Aborts when the client cancels or disconnects, and when the call ends. */
  signal(): AbortSignal;
}

/** A request whose response is a stream. The stream ends when the handler settles. */
export interface StreamCall extends Call {
  readonly output: Output;
}

/** The response stream of a call. */
export interface Output {
  /** The number of response bytes that are still waiting to be sent. */
  readonly unsentBytes: number;
  /**
   * Sends one response message. Returns false if the caller should wait for `drained()` before it
   * sends more.
   */
  send(message: object): boolean;
  /** Resolves when the send buffer has drained or the client has disconnected. */
  drained(): Promise<void>;
}

/** An incoming gRPC or HTTP call. Its request messages are read only after authentication. */
export interface Incoming extends Output {
  readonly memory: CallMemory;
  /** Returns the call's abort signal. It is created on demand, because few unary calls need one. */
  readonly signal: () => AbortSignal;
  /** Reads the request message of a unary call. */
  request(): Promise<object>;
  /** Reads the request messages of a streaming call. */
  requests(): AsyncIterable<object>;
}

/**
 * Returns a promise that `start` settles, or that rejects when the signal aborts. `start` returns a
 * cleanup function, which runs in either case.
 */
export function untilAborted<T>(
  signal: AbortSignal,
  start: (resolve: (value: T) => void, reject: (error: unknown) => void) => () => void,
): Promise<T> {
  let cleanUp: (() => void) | undefined;
  return new Promise<T>((resolve, reject) => {
    signal.throwIfAborted();
    const onAbort = (): void => reject(signal.reason);
    const stop = start(resolve, reject);
    signal.addEventListener('abort', onAbort);
    cleanUp = () => {
      signal.removeEventListener('abort', onAbort);
      stop();
    };
  }).finally(() => cleanUp?.());
}
