import type { Duplex } from 'node:stream';
import type { CallMemory } from '../memory-limit.js';

// For maintenance calls such as `etcdctl endpoint status`, etcd's Go client 3.4 sends the whole URL
// in the HTTP/2 `:authority` header. Node.js resets streams with a slash in that header and has no
// option to allow it, so this module replaces the slashes before Node.js reads the connection.

const PREFACE_BYTES = 24;
const FRAME_HEADER_BYTES = 9;
const FRAME = { headers: 1, settings: 4, windowUpdate: 8 };
const ACK = 1;
const MAX_CONCURRENT_STREAMS = 3;

const WAIT_MS = 10_000;
const BUFFERED_BYTES_MAX = 1024 * 1024;

/**
 * The first byte of an HPACK `:authority` field, encoded as a literal with incremental indexing.
 */
const AUTHORITY_LITERAL = 0x41;
const HUFFMAN_FLAG = 0x80;

/**
 * The HPACK Huffman codes (RFC 7541) of the characters in `https://`, and of a dot. The codes for a
 * dot and a slash have the same length, so replacing the slashes in `:authority` with dots does not
 * change frame or table sizes.
 */
const HUFFMAN: Readonly<Record<string, string>> = {
  h: '100111',
  t: '01001',
  p: '101011',
  s: '01000',
  ':': '1011100',
  '/': '011000',
  '.': '010111',
};
const bitsOf = (text: string): string => Array.from(text, (char) => HUFFMAN[char]).join('');
const URL_START = new RegExp(`(?<=^${bitsOf('http:')}|^${bitsOf('https:')})${bitsOf('//')}`);
const URL_START_BYTES = 6;

/**
 * Reads a connection up to its first request, replaces the slashes in `:authority`, puts the bytes
 * back and calls `serve`. Clients send no request until they get the server's SETTINGS frame, so
 * this function sends one itself. It removes the client's acknowledgement from the input, because
 * Node.js did not send that frame.
 */
export function repairAuthority(
  socket: Duplex,
  streamsMax: number,
  memory: CallMemory,
  serve: () => void,
): void {
  let bytes = Buffer.alloc(0);
  let at = PREFACE_BYTES;
  let isAcknowledged = false;
  let needsServer = false;
  const drop = (): void => void socket.destroy();
  const finish = (): void => {
    clearTimeout(timer);
    if (!isAcknowledged || socket.destroyed) return drop();
    socket.off('data', onData).off('end', drop).off('close', finish).pause().unshift(bytes);
    memory.release();
    serve();
  };
  const onData = (chunk: Buffer): void => {
    bytes = Buffer.concat([bytes, chunk]);
    memory.add(chunk.length);
    while (at + FRAME_HEADER_BYTES <= bytes.length) {
      const end = at + FRAME_HEADER_BYTES + bytes.readUIntBE(at, 3);
      if (end > bytes.length) break;
      const type = bytes[at + 3];
      if (type === FRAME.settings && bytes[at + 4] === ACK && !isAcknowledged) {
        isAcknowledged = true;
        bytes = Buffer.concat([bytes.subarray(0, at), bytes.subarray(end)]);
        continue;
      }
      if (type === FRAME.headers && !needsServer)
        replaceSlashes(bytes.subarray(at + FRAME_HEADER_BYTES, end));
      needsServer ||= type !== FRAME.settings && type !== FRAME.windowUpdate;
      at = end;
    }
    if ((isAcknowledged && needsServer) || bytes.length > BUFFERED_BYTES_MAX) finish();
  };
  const timer = setTimeout(finish, WAIT_MS).unref();
  socket.write(settingsFrame(streamsMax));
  socket.on('data', onData).on('end', drop).on('close', finish).resume();
}

function settingsFrame(streamsMax: number): Buffer {
  const frame = Buffer.alloc(FRAME_HEADER_BYTES + 6);
  frame.writeUIntBE(frame.length - FRAME_HEADER_BYTES, 0, 3);
  frame.writeUInt8(FRAME.settings, 3);
  frame.writeUInt16BE(MAX_CONCURRENT_STREAMS, FRAME_HEADER_BYTES);
  frame.writeUInt32BE(streamsMax, FRAME_HEADER_BYTES + 2);
  return frame;
}

function replaceSlashes(headers: Buffer): void {
  for (let at = 2; at + URL_START_BYTES <= headers.length; at += 1) {
    if (headers[at - 2] !== AUTHORITY_LITERAL || headers.readUInt8(at - 1) < HUFFMAN_FLAG) continue;
    const bits = headers
      .readUIntBE(at, URL_START_BYTES)
      .toString(2)
      .padStart(8 * URL_START_BYTES, '0');
    headers.writeUIntBE(
      Number.parseInt(bits.replace(URL_START, bitsOf('..')), 2),
      at,
      URL_START_BYTES,
    );
  }
}
