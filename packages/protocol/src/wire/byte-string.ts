import type { ByteString } from '@raftd/coordinator';

/** A view of the last input's buffer. Consecutive keys usually come from the same buffer. */
let whole: Buffer = Buffer.alloc(0);

/**
 * Converts a key to a string with one character (0–255) per byte. Such a string sorts in byte order
 * and works as a map key.
 */
export function byteString(bytes: Uint8Array): ByteString {
  const { buffer, byteOffset, byteLength } = bytes;
  if (whole.buffer !== buffer) whole = Buffer.from(buffer);
  return whole.toString('latin1', byteOffset, byteOffset + byteLength) as ByteString;
}

/** Converts a key back to bytes. Throws if a character is above 255. */
export function bytesOf(text: ByteString): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let position = 0; position < text.length; position += 1) {
    const code = text.charCodeAt(position);
    if (code > 0xff) throw new RangeError(`character ${position} of a byte string is above 255`);
    bytes[position] = code;
  }
  return bytes;
}

const NOT_ASCII = /[\u0080-\uffff]/;

/** Encodes text as a UTF-8 key. */
export function utf8ByteString(text: string): ByteString {
  if (!NOT_ASCII.test(text)) return text as ByteString;
  return Buffer.from(text, 'utf8').toString('latin1') as ByteString;
}

/** The first key after all keys with this prefix, or undefined if there is none. */
export function prefixEnd(prefix: ByteString): ByteString | undefined {
  for (let last = prefix.length - 1; last >= 0; last -= 1) {
    const code = prefix.charCodeAt(last);
    if (code < 0xff) {
      return (prefix.slice(0, last) + String.fromCharCode(code + 1)) as ByteString;
    }
  }
  return undefined;
}
