import { Readable } from 'node:stream';
import { FenceError } from '../fence-error.js';

/** Text, which is written as UTF-8, bytes, or a stream or async generator of these. */
export type FileContent = string | Uint8Array | AsyncIterable<string | Uint8Array>;

/** A generator does not show whether it has ended. */
const usedGenerators = new WeakSet<object>();

function isStream(content: unknown): boolean {
  return Symbol.asyncIterator in Object(content);
}

export function checkContent(content: unknown): void {
  if (typeof content === 'string' || ArrayBuffer.isView(content)) return;
  if (!isStream(content))
    throw new FenceError('INVALID_OPERATION', 'content must be a string, bytes or a stream');
  // A second write of one stream would replace the file with an empty one.
  const stream = content as Readable;
  if (usedGenerators.has(stream) || (stream.readableEnded ?? Readable.isDisturbed(stream)))
    throw new FenceError('INVALID_OPERATION', 'content is a stream that was used: open a new one');
  if ('next' in stream) usedGenerators.add(stream);
}

/**
 * Takes charge of a Node.js stream. An error before the first read then fails the write instead of
 * the process. The returned function closes the stream.
 */
export function adopt(content: unknown): () => void {
  const stream = Object(content) as Partial<Readable>;
  if (!isStream(content)) return () => undefined;
  stream.on?.('error', () => undefined);
  return () => void stream.destroy?.();
}
