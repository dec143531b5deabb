// Reads a Node.js stream that others may listen to, pipe, pause or read.

import { finished, Readable } from 'node:stream';
import { setImmediate } from 'node:timers';

/**
 * Returns a new stream with all of the source's data. The data comes from the source's `data`
 * events, which carry every chunk no matter who has read it. A `readable` listener keeps the source
 * from flowing, so the source advances only when the copy or another consumer reads.
 */
export function copyOf(source: Readable, bytesOf: (chunk: unknown) => Uint8Array): Readable {
  let [isWanted, isReading] = [false, false];
  /** The bytes that others have read and kept, and those that they have put back. */
  let [taken, putBack] = [0, 0];

  const read = (): void => {
    if (isReading) return;
    isReading = true;
    try {
      while (isWanted && !copy.destroyed) {
        // A listener may have called `removeAllListeners`.
        if (!source.listeners('data').includes(onData)) source.on('data', onData);
        if (source.read() === null) break;
      }
    } catch (error) {
      copy.destroy(error as Error);
    }
    isReading = false;
  };
  // If the source has another reader, let it read first, or it would miss what the guard reads.
  const readInTurn = (): void =>
    source.listenerCount('readable') > 1 ? void setImmediate(read) : read();
  const copy = new Readable({
    read(): void {
      if (isWanted) return;
      isWanted = true;
      // The stream classes of some libraries flow despite a `readable` listener.
      source.resume();
      readInTurn();
    },
    destroy(error, done): void {
      // With two writes of one stream, either may end first.
      if (!hadOwnUnshift) Reflect.deleteProperty(source, 'unshift');
      else if (source.unshift === noteUnshift) source.unshift = unshift;
      done(error);
    },
  }).on('error', () => undefined);

  const onData = (chunk: unknown): void => {
    try {
      const bytes = bytesOf(chunk);
      const repeated = Math.min(putBack, bytes.length);
      putBack -= repeated;
      if (!isReading) taken += bytes.length;
      // The bytes are copied, because the source may reuse its buffer.
      if (repeated === bytes.length || copy.push(Buffer.from(bytes.subarray(repeated)))) return;
      isWanted = false;
      source.pause();
    } catch (error) {
      copy.destroy(error as Error);
    }
  };
  // Wrap `unshift`, because no event reports that a listener has put bytes back.
  const { unshift } = source;
  const hadOwnUnshift = Object.hasOwn(source, 'unshift');
  const noteUnshift = (chunk: unknown, encoding?: BufferEncoding): void => {
    const length = taken > 0 && chunk !== null ? Math.min(taken, bytesOf(chunk).length) : 0;
    [taken, putBack] = [taken - length, putBack + length];
    unshift.call(source, chunk, encoding);
  };
  source.unshift = noteUnshift;
  finished(source, { writable: false }, (error) => (error ? copy.destroy(error) : copy.push(null)));
  source.on('readable', readInTurn).on('data', onData);
  // Start the source without taking data, because it may itself read from a flowing stream.
  source.read(0);
  return copy;
}
