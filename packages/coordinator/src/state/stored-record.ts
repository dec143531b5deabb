import type { ByteString, KeyRecord, LeaseId, Revision } from '../types.js';
import { ownBytes } from './own-bytes.js';

/**
 * The maximum size of a value that is stored as a string. Larger values stay typed arrays, because
 * a string takes up space in V8's heap and must be copied on every read.
 */
const COMPACT_BYTES_MAX = 512;

/**
 * A key record that stores its value as a Latin-1 string, because a typed array costs 200 to 350
 * bytes more and the garbage collector has to track each one. The `value` getter is an own
 * property, so that `{ ...record }` includes the value.
 */
class CompactRecord implements KeyRecord {
  static readonly #VALUE: PropertyDescriptor = {
    enumerable: true,
    get(this: CompactRecord): Uint8Array {
      const { buffer, byteOffset, length } = Buffer.from(this.valueLatin1, 'latin1');
      return new Uint8Array(buffer, byteOffset, length);
    },
  };

  /** The value as a Latin-1 string, one character per byte, or a buffer that contains it. */
  #source: string | ArrayBufferLike;
  readonly #offset: number;
  readonly #length: number;
  readonly key: ByteString;
  declare readonly value: Uint8Array;
  readonly createRevision: Revision;
  readonly modRevision: Revision;
  readonly version: number;
  readonly lease: LeaseId | undefined;

  constructor(
    { key, value, createRevision, modRevision, version, lease }: KeyRecord,
    isLazy: boolean,
  ) {
    this.#source = isLazy ? value.buffer : textOf(value.buffer, value.byteOffset, value.length);
    this.#offset = value.byteOffset;
    this.#length = value.length;
    this.key = key;
    this.createRevision = createRevision;
    this.modRevision = modRevision;
    this.version = version;
    this.lease = lease;
    Object.defineProperty(this, 'value', CompactRecord.#VALUE);
  }

  get valueLatin1(): string {
    if (typeof this.#source === 'string') return this.#source;
    return (this.#source = textOf(this.#source, this.#offset, this.#length));
  }

  get valueBytes(): number {
    return this.#length;
  }
}

/** A view of the last value's buffer. Consecutive values usually come from the same buffer. */
let whole: Buffer = Buffer.alloc(0);

function textOf(buffer: ArrayBufferLike, byteOffset: number, length: number): string {
  if (whole.buffer !== buffer) whole = Buffer.from(buffer);
  return whole.toString('latin1', byteOffset, byteOffset + length);
}

/** A record's value with one character per byte, which sorts in byte order. */
export function valueText(record: KeyRecord): string {
  if (record.valueLatin1 !== undefined) return record.valueLatin1;
  const { buffer, byteOffset, length } = record.value;
  return textOf(buffer, byteOffset, length);
}

/** Returns an equal record that does not keep the buffer of a log entry alive. */
export function storedRecord(record: KeyRecord): KeyRecord {
  const { key, value, createRevision, modRevision, version, lease } = record;
  if (isCompact(value)) return new CompactRecord(record, false);
  return { key, value: ownBytes(value), createRevision, modRevision, version, lease };
}

function isCompact({ length }: Uint8Array): boolean {
  return length > 0 && length <= COMPACT_BYTES_MAX;
}

/**
 * Stores the records of one snapshot. Copying a million values would delay the first write by over
 * a second, so a small value keeps the snapshot's buffer until its first read. The next snapshot
 * reads all values.
 */
export class RestoredRecords {
  #smallBytes = 0;
  #otherBytes = 0;

  store(record: KeyRecord): KeyRecord {
    const { key, value } = record;
    const isSmall = isCompact(value);
    if (isSmall) this.#smallBytes += value.length;
    this.#otherBytes += key.length + (isSmall ? 0 : value.length);
    // Keys and large values are copied, so a buffer that stays would hold them a second time.
    const isLazy = isSmall && this.#otherBytes <= this.#smallBytes / 4;
    return isLazy ? new CompactRecord(record, true) : storedRecord(record);
  }
}
