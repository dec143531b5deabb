import { crc32 } from 'node:zlib';
import type { Entry, EntryKind, LogIndex, Term } from '@raftd/raft';
import { readUint64, writeUint64 } from './wide-integer.js';

/**
 * The byte layout of a stored entry:
 *
 * chain u32 · kind u8 · term u64 · cluster time f64 · payload length u32 · payload
 *
 * `chain` is the CRC-32 of these bytes, computed with the previous entry's chain in that field. It
 * therefore covers all earlier entries too, and detects a log spliced from two histories.
 */
const KIND_AT = 4;
const TERM_AT = 5;
const CLUSTER_TIME_AT = 13;
const LENGTH_AT = 21;
const PAYLOAD_AT = 25;

const KIND_CODES: Readonly<Record<EntryKind, number>> = {
  'no-op': 0,
  command: 1,
  configuration: 2,
};
const KINDS: readonly EntryKind[] = ['no-op', 'command', 'configuration'];

export interface EntryRecord {
  readonly entry: Entry;
  /** The entry's checksum, which also covers the previous entry's checksum. */
  readonly chain: number;
  /** The buffer offset just after this entry, where the next entry starts. */
  readonly endsAt: number;
}

export function entryRecordBytes(entry: Entry): number {
  return PAYLOAD_AT + entry.payload.length;
}

/**
 * Writes `entry` at offset `at`. `chain` is the previous entry's checksum. Returns the checksum of
 * `entry`.
 */
export function writeEntryRecord(target: Buffer, at: number, entry: Entry, chain: number): number {
  target.writeUInt32BE(chain, at);
  target[at + KIND_AT] = KIND_CODES[entry.kind];
  writeUint64(target, entry.term, at + TERM_AT);
  target.writeDoubleBE(entry.clusterTimeMs, at + CLUSTER_TIME_AT);
  target.writeUInt32BE(entry.payload.length, at + LENGTH_AT);
  target.set(entry.payload, at + PAYLOAD_AT);
  const own = crc32(new Uint8Array(target.buffer, target.byteOffset + at, entryRecordBytes(entry)));
  target.writeUInt32BE(own, at);
  return own;
}

/**
 * Decodes one entry at offset `at`. `chain` is the previous entry's checksum, which this entry's
 * checksum covers. Returns undefined if the entry is truncated or its checksum is wrong.
 */
export function readEntryRecord(
  source: Buffer,
  at: number,
  index: number,
  chain: number,
): EntryRecord | undefined {
  if (at + PAYLOAD_AT > source.length) return undefined;
  const endsAt = at + PAYLOAD_AT + source.readUInt32BE(at + LENGTH_AT);
  if (endsAt > source.length) return undefined;
  const stored = source.readUInt32BE(at);
  source.writeUInt32BE(chain, at);
  // Avoid `subarray`, because that call takes longer than computing the checksum of a small entry.
  const own = crc32(new Uint8Array(source.buffer, source.byteOffset + at, endsAt - at));
  source.writeUInt32BE(stored, at);
  const kind = KINDS[source.readUInt8(at + KIND_AT)];
  if (own !== stored || kind === undefined) return undefined;
  const entry: Entry = {
    index: index as LogIndex,
    term: readUint64(source, at + TERM_AT) as Term,
    kind,
    clusterTimeMs: source.readDoubleBE(at + CLUSTER_TIME_AT),
    // Return the payload as a view, not a copy. The in-memory log keeps the whole LevelDB record
    // alive anyway, and copying would take longer than reading.
    payload: new Uint8Array(
      source.buffer,
      source.byteOffset + at + PAYLOAD_AT,
      endsAt - at - PAYLOAD_AT,
    ),
  };
  return { entry, chain: own, endsAt };
}
