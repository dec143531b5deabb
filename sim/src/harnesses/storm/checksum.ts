/**
 * Of `bytes` behind those that gave `before`, as `crc32` is in production: a single changed byte
 * always shows.
 */
export function checksum(bytes: Uint8Array, before = 0): number {
  let hash = before ^ 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
