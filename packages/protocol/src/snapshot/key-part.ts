import type { ByteString, Revision, SnapshotPart } from '@raftd/coordinator';
import { SNAPSHOT_PART, SNAPSHOT_RECORD } from '../wire/tags.js';

type Records = Extract<SnapshotPart, { readonly type: 'records' }>;

/** What `Reader` returns in place of a number or length if the input has an unexpected encoding. */
const OTHER = -1;

/**
 * Decodes a snapshot part that holds only keys without a lease, as nearly all parts of a large
 * state do. Returns undefined for any other input, which the general decoder then reads or rejects.
 */
export function readKeyPart(bytes: Uint8Array): Records | undefined {
  const reader = new Reader(bytes);
  if (reader.array() !== 4 || reader.natural() !== SNAPSHOT_PART.records) return undefined;
  const [appliedIndex, part, count] = [reader.natural(), reader.natural(), reader.array()];
  if (appliedIndex === OTHER || part === OTHER || count === OTHER) return undefined;
  const records: Records['records'][number][] = [];
  while (records.length < count) {
    const isKey = reader.array() === 2 && reader.natural() === SNAPSHOT_RECORD.key;
    const key = isKey && reader.array() === 6 ? reader.key() : undefined;
    const value = reader.value();
    const createRevision = reader.natural() as Revision;
    const modRevision = reader.natural() as Revision;
    const version = reader.natural();
    if (key === undefined || value === undefined || !reader.nil()) return undefined;
    if (createRevision === OTHER || modRevision === OTHER || version === OTHER) return undefined;
    const record = { key, value, createRevision, modRevision, version, lease: undefined };
    records.push({ type: 'key', key: record });
  }
  return reader.isAtEnd ? { type: 'records', appliedIndex, part, records } : undefined;
}

/** Reads the few MessagePack types that occur in a snapshot part of keys. */
class Reader {
  readonly #bytes: Buffer;
  readonly #buffer: ArrayBufferLike;
  /** Where `#bytes` starts in `#buffer`. */
  readonly #offset: number;
  /** The offset in `#bytes` of the next byte to read. */
  #at = 0;

  constructor({ buffer, byteOffset, length }: Uint8Array) {
    this.#bytes = Buffer.from(buffer, byteOffset, length);
    this.#buffer = buffer;
    this.#offset = byteOffset;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** Reads one byte, and returns whether it is MessagePack's nil. */
  nil(): boolean {
    return this.#unsigned(1) === 0xc0;
  }

  /** Reads an array header and returns the length, or `OTHER` for any other encoding. */
  array(): number {
    const token = this.#unsigned(1);
    if (token >= 0x90 && token < 0xa0) return token - 0x90;
    return token === 0xdc ? this.#unsigned(2) : OTHER;
  }

  /** Reads a non-negative integer, or returns `OTHER` for any other encoding. */
  natural(): number {
    const token = this.#unsigned(1);
    if (token < 0x80) return token;
    if (token >= 0xcc && token <= 0xce) return this.#unsigned(1 << (token - 0xcc));
    if (token !== 0xcb || this.#at + 8 > this.#bytes.length) return OTHER;
    const value = this.#bytes.readDoubleBE(this.#at);
    this.#at += 8;
    return Number.isSafeInteger(value) && value > 0 ? value : OTHER;
  }

  /** Reads a key. Returns undefined if it is empty or is not encoded as bytes. */
  key(): ByteString | undefined {
    const length = this.#skipBytes();
    if (length <= 0) return undefined;
    return this.#bytes.toString('latin1', this.#at - length, this.#at) as ByteString;
  }

  /** Reads bytes without copying them. Returns undefined for any other encoding. */
  value(): Uint8Array | undefined {
    const length = this.#skipBytes();
    if (length === OTHER) return undefined;
    return new Uint8Array(this.#buffer, this.#offset + this.#at - length, length);
  }

  /** Moves past a byte string and returns its length. */
  #skipBytes(): number {
    const token = this.#unsigned(1);
    const length = token >= 0xc4 && token <= 0xc6 ? this.#unsigned(1 << (token - 0xc4)) : OTHER;
    if (length === OTHER || this.#at + length > this.#bytes.length) return OTHER;
    this.#at += length;
    return length;
  }

  #unsigned(bytes: number): number {
    const end = this.#at + bytes;
    if (end > this.#bytes.length) return OTHER;
    let value = 0;
    for (let at = this.#at; at < end; at += 1) value = value * 256 + (this.#bytes[at] as number);
    this.#at = end;
    return value;
  }
}
