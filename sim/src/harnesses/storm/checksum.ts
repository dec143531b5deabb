/** Extends the checksum `before` with `bytes`. Like `crc32`, it detects any single changed byte. */
export function checksum(bytes: Uint8Array, before = 0): number {
  let hash = before ^ 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
