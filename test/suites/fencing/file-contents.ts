// What programs pass to the file guard, and who else listens to it.

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createReadStream, readFileSync } from 'node:fs';
import { PassThrough, Readable, Writable } from 'node:stream';
import { createGunzip, createGzip } from 'node:zlib';

async function bytesUntil(emitter, event: string, listen) {
  let bytes = 0;
  listen((chunk) => (bytes += chunk.length));
  await once(emitter, event);
  return bytes;
}

/** Each listens to a stream. Those that get its data resolve with the number of bytes. */
export const LISTENERS = {
  'no listener': () => undefined,
  'a data listener': (stream) => bytesUntil(stream, 'end', (add) => stream.on('data', add)),
  'a call of resume': (stream) => void stream.resume(),
  'a pipe to a hash': (stream) => void stream.pipe(createHash('sha256')),
  'a pipe to a slow upload'(stream) {
    const upload = new Writable();
    return bytesUntil(upload, 'finish', (add) => {
      upload._write = (chunk, _encoding, done) => void (add(chunk), setTimeout(done, 1));
      stream.pipe(upload);
    });
  },
  'a readable listener that reads': (stream) =>
    bytesUntil(stream, 'end', (add) =>
      stream.on('readable', () => {
        for (let chunk = stream.read(); chunk !== null; chunk = stream.read()) add(chunk);
      }),
    ),
  async 'a loop that starts after the call'(stream) {
    await Promise.resolve();
    let bytes = 0;
    for await (const chunk of stream) bytes += chunk.length;
    return bytes;
  },
  'a readable listener that reads only a header'(stream) {
    let header;
    stream.on('readable', () => (header ??= stream.read(4)));
  },
  'a listener that removes all others': (stream) =>
    void stream.on('data', () => stream.removeAllListeners('data')),
  'a pipe that nobody reads': (stream) => void stream.pipe(new PassThrough()),
  'a listener that pauses it': (stream) => void stream.once('data', () => stream.pause()),
  'a look at the first bytes': (stream) =>
    void stream.once('readable', () => {
      const head = stream.read(4);
      if (head !== null) stream.unshift(head);
    }),
  'a wait for the first data': (stream) => void stream.once('readable', () => undefined),
  'a readable listener that does not read': (stream) => void stream.on('readable', () => undefined),
};

const heardBy = (listen, stream) => ({ content: stream, heard: listen(stream) });

/** Each makes content with the bytes of an ASCII file, and calls `listen` if that is a stream. */
export const KINDS = {
  'a string': (path) => ({ content: readFileSync(path, 'utf8') }),
  'a buffer': (path) => ({ content: readFileSync(path) }),
  'a web stream': (path) => ({ content: new Response(readFileSync(path)).body }),
  'a file stream': (path, listen) => heardBy(listen, createReadStream(path)),
  'a stream of text': (path, listen) => heardBy(listen, createReadStream(path, 'utf8')),
  'a stream of rows': (path, listen) =>
    heardBy(listen, Readable.from(readFileSync(path, 'utf8').match(/.{1,999}/gs) ?? [])),
  'a transform': (path, listen) =>
    heardBy(listen, createReadStream(path).pipe(createGzip()).pipe(createGunzip())),
  "a program's output": (path, listen) => heardBy(listen, spawn('cat', [path]).stdout),
  "a generator of a program's output": (path) => ({
    content: spawn('cat', [path]).stdout.iterator(),
  }),
};
