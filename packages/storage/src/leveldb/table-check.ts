import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { damaged } from '../storage-error.js';
import crc32c from 'crc-32/crc32c.js';
import { TableFile } from './table-file.js';

/**
 * LevelDB reads tables without verifying checksums and can crash on corrupt data
 * (google/leveldb#966), so this file verifies every block first. LevelDB does verify its manifest;
 * `Checkpoint` protects against unreadable write-ahead logs.
 *
 * A table is a series of blocks, each followed by a type byte and a checksum. The 48-byte footer
 * locates the two index blocks, which list the others.
 */
const FOOTER_BYTES = 48;
const LEVELS = 7;
/** Size of a block's trailer: type and checksum. */
const BLOCK_END_BYTES = 5;

/** Throws if a table file that the LevelDB database at `path` still uses is damaged. */
export function checkTables(path: string): void {
  const manifest = readManifest(path);
  if (manifest === undefined) return;
  const table = new TableFile();
  for (const name of readdirSync(path)) {
    const number = /^0*(\d+)\.ldb$/.exec(name)?.[1];
    if (number === undefined || !table.open(join(path, name))) continue;
    try {
      if (isListed(manifest, Number(number), table.size) && !isWhole(table)) {
        throw damaged(`the log's LevelDB file ${name} is damaged`);
      }
    } finally {
      table.close();
    }
  }
}

/** Returns undefined if the manifest is missing or unreadable. LevelDB handles both on opening. */
function readManifest(path: string): Buffer | undefined {
  try {
    return readFileSync(join(path, readFileSync(join(path, 'CURRENT'), 'utf8').trim()));
  } catch {
    return undefined;
  }
}

/**
 * Whether LevelDB's manifest lists a table file with this number and size. A table is listed only
 * after it is synced. A file that does not match needs no check, because LevelDB ignores unlisted
 * files and rejects listed ones that are truncated.
 */
function isListed(manifest: Buffer, number: number, size: number): boolean {
  const numberAndSize = [...varint(number), ...varint(size)];
  const levels = Array.from({ length: LEVELS }, (_, level) =>
    Buffer.from([7, level, ...numberAndSize]),
  );
  return levels.some((one) => manifest.includes(one));
}

interface Handle {
  /** The offset of a block in the table file. */
  readonly at: number;
  readonly length: number;
}

/** Whether the table's index blocks, and all blocks that they list, have valid checksums. */
function isWhole(table: TableFile): boolean {
  const footer = table.read(table.size - FOOTER_BYTES, FOOTER_BYTES);
  if (footer === undefined) return false;
  const reader = new Reader(footer, 0);
  const indexes = [reader.handle(), reader.handle()];
  return indexes.every((index) => {
    const block = readBlock(table, index);
    if (block === undefined) return false;
    return handlesIn(block).every((one) => readBlock(table, one) !== undefined);
  });
}

/** Returns undefined if the block is corrupt. The result is valid until the next read. */
function readBlock(table: TableFile, { at, length }: Handle): Buffer | undefined {
  const bytes = table.read(at, length + BLOCK_END_BYTES);
  if (bytes === undefined) return undefined;
  const masked = (bytes.readUInt32LE(length + 1) - 0xa282ead8) >>> 0;
  const isSame =
    crc32c.buf(bytes.subarray(0, length + 1), 0) === ((masked << 15) | (masked >>> 17));
  return isSame ? bytes.subarray(0, length) : undefined;
}

/** Returns the offset and length of each block that an index block lists. */
function handlesIn(block: Buffer): readonly Handle[] {
  const restarts = block.readUInt32LE(block.length - 4);
  const end = block.length - 4 - 4 * restarts;
  const reader = new Reader(block, 0);
  const handles: Handle[] = [];
  while (reader.at < end) {
    reader.varint();
    const keyBytes = reader.varint();
    const next = reader.varint() + keyBytes;
    const valueAt = reader.at + keyBytes;
    handles.push(new Reader(block, valueAt).handle());
    reader.at += next;
  }
  return handles;
}

/** Reads little-endian base-128 varints. */
class Reader {
  readonly #bytes: Buffer;
  /** The offset of the next byte to read. */
  at: number;

  constructor(bytes: Buffer, at: number) {
    this.#bytes = bytes;
    this.at = at;
  }

  varint(): number {
    let value = 0;
    for (let unit = 1; ; unit *= 128) {
      const byte = this.#bytes[this.at] ?? 0;
      this.at += 1;
      value += (byte & 127) * unit;
      if (byte < 128) return value;
    }
  }

  /** Reads a LevelDB block handle: an offset and a length. */
  handle(): Handle {
    return { at: this.varint(), length: this.varint() };
  }
}

function varint(value: number): readonly number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 128);
  return [...bytes, rest];
}
