/**
 * Bytes per step of the slicing-by-8 algorithm for CRC-32C. This file implements that checksum
 * because LevelDB uses it and Node.js lacks it.
 */
const STEP = 8;
const TABLES: Int32Array = makeTables();

export function crc32c(bytes: Uint8Array): number {
  let crc = -1;
  let at = 0;
  for (const end = bytes.length - STEP + 1; at < end; at += STEP) {
    const first = crc ^ (byte(bytes, at) | (byte(bytes, at + 1) << 8));
    const second = (byte(bytes, at + 2) | (byte(bytes, at + 3) << 8)) ^ (crc >>> 16);
    crc =
      entry(7, first) ^
      entry(6, first >>> 8) ^
      entry(5, second) ^
      entry(4, second >>> 8) ^
      entry(3, byte(bytes, at + 4)) ^
      entry(2, byte(bytes, at + 5)) ^
      entry(1, byte(bytes, at + 6)) ^
      entry(0, byte(bytes, at + 7));
  }
  for (; at < bytes.length; at += 1) crc = entry(0, crc ^ byte(bytes, at)) ^ (crc >>> 8);
  return ~crc >>> 0;
}

function byte(bytes: Uint8Array, at: number): number {
  return bytes[at] as number;
}

function entry(table: number, value: number): number {
  return TABLES[table * 256 + (value & 255)] as number;
}

/** Builds the lookup tables. Table n holds the CRC of each byte value followed by n zero bytes. */
function makeTables(): Int32Array {
  const tables = new Int32Array(STEP * 256);
  for (let value = 0; value < tables.length; value += 1) {
    let crc = value < 256 ? value : (tables[value - 256] as number);
    if (value < 256) {
      for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
    } else {
      crc = (tables[crc & 255] as number) ^ (crc >>> 8);
    }
    tables[value] = crc;
  }
  return tables;
}
