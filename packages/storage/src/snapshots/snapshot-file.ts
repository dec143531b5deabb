import type { FileHandle } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import type { LogPosition } from '@raftd/raft';
import type { FileWindow } from './file-window.js';
import { PART_BYTES_MAX } from './snapshot-store.js';

/**
 * A snapshot file starts with 'raftsnp' and the format version (u8). Each part follows as its
 * length (u32), its checksum (u32) and its bytes. The checksum is the part's CRC-32, seeded with
 * the previous part's checksum. The log's database stores the part count and file size, so that a
 * truncated file is detected.
 */
const MAGIC = 'raftsnp';
export const SNAPSHOT_FORMAT = 1;
/** The offset of a part's bytes in its record, after the length and the checksum. */
const PART_AT = 8;
/** The file offset of the first part, just after the header. */
export const PARTS_AT = 8;

/** The position, size and checksum of a finished snapshot file, as stored with the log. */
export interface SnapshotFile extends LogPosition {
  readonly parts: number;
  /** Length of the file. */
  readonly bytes: number;
  /** The running checksum after the last part, which covers all parts. */
  readonly checksum: number;
}

/** Returns `INDEX-TERM-CHECKSUM`. The checksum tells apart files with the same index and term. */
export function snapshotFileName({ index, term, checksum }: SnapshotFile): string {
  return `${index}-${term}-${checksum.toString(16).padStart(8, '0')}`;
}

export async function writeHeader(handle: FileHandle): Promise<void> {
  await writeAt(
    handle,
    Buffer.from(`${MAGIC}${String.fromCharCode(SNAPSHOT_FORMAT)}`, 'latin1'),
    0,
  );
}

/** Reads the format version. Returns undefined if the file has no snapshot header. */
export async function readFormat(file: FileWindow): Promise<number | undefined> {
  const header = await file.read(PARTS_AT, 0);
  if (header?.toString('latin1', 0, MAGIC.length) !== MAGIC) return undefined;
  return header[MAGIC.length];
}

/**
 * Writes parts with their checksums, which continue from `before`. Returns the offset of the next
 * part and the last checksum.
 */
export async function writeParts(
  handle: FileHandle,
  at: number,
  parts: readonly Uint8Array[],
  before: number,
): Promise<Pick<PartHeader, 'endsAt' | 'checksum'>> {
  const records = Buffer.allocUnsafe(parts.reduce((sum, part) => sum + PART_AT + part.length, 0));
  let checksum = before;
  let end = 0;
  for (const part of parts) {
    checksum = crc32(part, checksum);
    records.writeUInt32BE(part.length, end);
    records.writeUInt32BE(checksum, end + 4);
    records.set(part, end + PART_AT);
    end += PART_AT + part.length;
  }
  await writeAt(handle, records, at);
  return { endsAt: at + end, checksum };
}

export interface PartHeader {
  readonly length: number;
  readonly checksum: number;
  /** The file offset just after the part, where the next part's header starts. */
  readonly endsAt: number;
}

/** Returns undefined if the part at `at` is truncated or too large. */
export async function readPartHeader(
  file: FileWindow,
  at: number,
  fileBytes: number,
): Promise<PartHeader | undefined> {
  const header = await file.read(PART_AT, at);
  if (header === undefined) return undefined;
  const length = header.readUInt32BE(0);
  const endsAt = at + PART_AT + length;
  if (length > PART_BYTES_MAX || endsAt > fileBytes) return undefined;
  return { length, checksum: header.readUInt32BE(4), endsAt };
}

/**
 * Reads a part, or undefined if it is truncated or corrupt. `before` is the previous part's
 * checksum.
 */
export async function readPart(
  file: FileWindow,
  { length, checksum, endsAt }: PartHeader,
  before: number,
): Promise<Uint8Array | undefined> {
  const part = await file.read(length, endsAt - length);
  const isWhole = part !== undefined && crc32(part, before) === checksum;
  return isWhole ? part : undefined;
}

async function writeAt(handle: FileHandle, bytes: Buffer, at: number): Promise<void> {
  let written = 0;
  while (written < bytes.length) {
    const left = bytes.length - written;
    written += (await handle.write(bytes, written, left, at + written)).bytesWritten;
  }
}
