import { crc32 } from 'node:zlib';
import type { HardState, NodeId, Term } from '@raftd/raft';
import { assert } from '../assert.js';
import type { ChainedPosition } from './run.js';
import { readUint64, writeUint64 } from './wide-integer.js';

/**
 * A summary of the whole store, rewritten by every batch. It holds the hard state and a running
 * checksum of all entries, so startup can detect missing entries.
 */
export interface Seal {
  /** Counts the batches written to LevelDB. It is 0 before the first. */
  readonly sequence: number;
  readonly hardState: HardState;
  /**
   * The entry just before the first LevelDB record that is still in use. A record holds one or more
   * entries. Earlier records hold only compacted entries and are awaiting deletion.
   */
  readonly origin: ChainedPosition;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The running checksum of the log up to its last entry, or `origin.chain` if it is empty. */
  readonly chain: number;
  /** CRC-32 of the stored cluster identity, or 0 if there is none. */
  readonly identity: number;
  /** CRC-32 of the record that describes the current snapshot, or 0 if there is no snapshot. */
  readonly start: number;
}

/**
 * The `Seal.origin` of a log that was never compacted: the position before entry 1. Its checksum
 * (`chain`) is a placeholder, because the real initial checksum is derived from the data
 * directory's random id.
 */
export const UNCOMPACTED: ChainedPosition = { index: 0, term: 0, chain: 0 };

/**
 * The fields of an encoded `Seal`, in order, each with its type (u32 is 32-bit unsigned):
 *
 * crc u32 (of the rest) · layout version u8 · sequence u64 · term u64 · hardState.promiseMs f64 ·
 * lastIndex u64 · lastTerm u64 · chain u32 · identity u32 · origin: index u64, term u64, chain u32
 * · start u32 · length of votedFor u8 · votedFor (UTF-8)
 *
 * Format 1 has no layout, origin or start. It is recognized by a 0 in the layout position, which is
 * the first byte of its sequence.
 */
const LAYOUT = 2;
const LAYOUT_AT = 4;
const VOTE_LENGTH_AT = 77;
const VOTE_LENGTH_AT_1 = 52;

export function encodeSeal(seal: Seal): Buffer {
  const vote = Buffer.from(seal.hardState.votedFor ?? '', 'utf8');
  assert(vote.length <= 255, `node id of ${vote.length} bytes exceeds the limit of 255`);
  assert(seal.hardState.votedFor === undefined || vote.length > 0, 'the vote has an empty node id');
  const bytes = Buffer.allocUnsafe(VOTE_LENGTH_AT + 1 + vote.length);
  bytes[LAYOUT_AT] = LAYOUT;
  writeUint64(bytes, seal.sequence, 5);
  writeUint64(bytes, seal.hardState.term, 13);
  bytes.writeDoubleBE(seal.hardState.promiseMs, 21);
  writeUint64(bytes, seal.lastIndex, 29);
  writeUint64(bytes, seal.lastTerm, 37);
  bytes.writeUInt32BE(seal.chain, 45);
  bytes.writeUInt32BE(seal.identity, 49);
  writeUint64(bytes, seal.origin.index, 53);
  writeUint64(bytes, seal.origin.term, 61);
  bytes.writeUInt32BE(seal.origin.chain, 69);
  bytes.writeUInt32BE(seal.start, 73);
  bytes[VOTE_LENGTH_AT] = vote.length;
  bytes.set(vote, VOTE_LENGTH_AT + 1);
  bytes.writeUInt32BE(crc32(bytes.subarray(4)), 0);
  return bytes;
}

/** Decodes the store summary at the start of `bytes`. Returns undefined if it is invalid. */
export function decodeSeal(bytes: Uint8Array): Seal | undefined {
  const source = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  switch (source[LAYOUT_AT]) {
    case 0: {
      const vote = voteOf(source, VOTE_LENGTH_AT_1);
      return vote === undefined
        ? undefined
        : { ...readCommon(source, LAYOUT_AT, vote), origin: UNCOMPACTED, start: 0 };
    }
    case LAYOUT: {
      const vote = voteOf(source, VOTE_LENGTH_AT);
      if (vote === undefined) return undefined;
      const origin: ChainedPosition = {
        index: readUint64(source, 53),
        term: readUint64(source, 61),
        chain: source.readUInt32BE(69),
      };
      return { ...readCommon(source, 5, vote), origin, start: source.readUInt32BE(73) };
    }
    default:
      return undefined;
  }
}

/**
 * Returns the `votedFor` node id from an encoded `Seal`, or undefined if the encoding is truncated
 * or its checksum is wrong.
 */
function voteOf(source: Buffer, lengthAt: number): string | undefined {
  const end = lengthAt + 1 + (source[lengthAt] ?? 0);
  if (end > source.length) return undefined;
  if (crc32(source.subarray(4, end)) !== source.readUInt32BE(0)) return undefined;
  return source.toString('utf8', lengthAt + 1, end);
}

/**
 * Reads the fields that the old and the current byte layout of a `Seal` share, starting at offset
 * `at`.
 */
function readCommon(source: Buffer, at: number, vote: string): Omit<Seal, 'origin' | 'start'> {
  return {
    sequence: readUint64(source, at),
    hardState: {
      term: readUint64(source, at + 8) as Term,
      votedFor: vote === '' ? undefined : (vote as NodeId),
      promiseMs: source.readDoubleBE(at + 16),
    },
    lastIndex: readUint64(source, at + 24),
    lastTerm: readUint64(source, at + 32),
    chain: source.readUInt32BE(at + 40),
    identity: source.readUInt32BE(at + 44),
  };
}

export function describeSeal(seal: Seal): string {
  const { term, votedFor } = seal.hardState;
  const log = `last log index ${seal.lastIndex}, last log term ${seal.lastTerm}`;
  return `batch ${seal.sequence} (term ${term}, vote ${votedFor ?? 'none'}, ${log})`;
}
