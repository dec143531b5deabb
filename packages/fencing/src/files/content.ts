// Starts reading a file's content as soon as `write` is called, as a plain file write does. The
// guard stores the content only after several file operations, and meanwhile a stream with other
// listeners would emit data that the guard would miss.

import { Readable } from 'node:stream';
import { isAnyArrayBuffer } from 'node:util/types';
import { FenceError } from '../fence-error.js';
import { copyOf } from './node-stream.js';

/** Text, which is written as UTF-8, bytes, or a stream or async generator of these. */
export type FileContent = string | Uint8Array | AsyncIterable<string | Uint8Array>;

/** Content that `startReading` has begun to read. */
export interface Reading {
  /** Yields the whole content, or fails with an error. It never ends early without one. */
  readonly content: FileContent;
  /** Stops reading the source. Call it once the write has settled. */
  stop(): void;
}

/** The generators that have been read, because a generator does not show whether it has ended. */
const usedGenerators = new WeakSet<object>();

const ignore = (): void => undefined;

/** Begins to read `content`. Throws for an unsupported type, or a stream that was already used. */
export function startReading(content: FileContent): Reading {
  if (typeof content === 'string' || ArrayBuffer.isView(content)) return { content, stop: ignore };
  if (!isStream(content)) throw invalid('content must be a string, bytes or a stream');
  if (usedGenerators.has(content) || hasLostData(content as Readable))
    throw invalid('content is a stream that was used: open a new one, and pass it at once');
  if ('next' in content) usedGenerators.add(content);
  if (!('pipe' in content && 'read' in content)) return pullFrom(content);
  const copy = copyOf(content as Readable, bytesOf);
  return { content: copy, stop: () => void copy.destroy() };
}

/**
 * Adds an `error` listener to a Node.js stream, so that an error of the stream fails the write
 * instead of ending the process. Returns a function that closes the stream.
 */
export function adopt(content: unknown): () => void {
  const stream = Object(content) as Partial<Readable>;
  if (!isStream(content)) return ignore;
  stream.on?.('error', ignore);
  return () => void stream.destroy?.();
}

function isStream(content: unknown): boolean {
  return Symbol.asyncIterator in Object(content);
}

/**
 * Whether the stream is used up, or a listener has taken some of its data. An explicit `read`, as
 * of a header, is intended and does not count.
 */
function hasLostData(stream: Readable): boolean {
  // Web streams, and the stream classes of some libraries, lack `readableEnded`.
  const isUsed = stream.destroyed || stream.readable === false || Readable.isDisturbed(stream);
  if (stream.readableEnded ?? isUsed) return true;
  if (!stream.readableDidRead) return false;
  return stream.readableFlowing || ['data', 'readable'].some((it) => stream.listenerCount(it) > 0);
}

/**
 * Starts reading `source`. It reads only one chunk ahead, because a generator may reuse its buffer.
 */
function pullFrom(source: AsyncIterable<unknown>): Reading {
  const chunks = (async function* (): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of source) yield bytesOf(chunk);
  })();
  const first = chunks.next();
  first.catch(ignore);
  const unread = [first];
  const iterator: AsyncIterableIterator<Uint8Array> = {
    [Symbol.asyncIterator]: () => iterator,
    next: () => unread.pop() ?? chunks.next(),
    return: () => chunks.return(),
  };
  // `stop` does not wait, because a source can end only once its first chunk has arrived.
  return { content: iterator, stop: () => void chunks.return().catch(ignore) };
}

function bytesOf(chunk: unknown): Uint8Array {
  if (typeof chunk === 'string') return Buffer.from(chunk);
  if (isAnyArrayBuffer(chunk)) return Buffer.from(chunk);
  if (ArrayBuffer.isView(chunk))
    return Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  throw invalid('content is a stream of objects: convert them to strings or bytes');
}

function invalid(message: string): FenceError {
  return new FenceError('INVALID_OPERATION', message);
}
