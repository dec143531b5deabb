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

/**
 * Returns an equal record that does not keep the buffer of a log entry or snapshot alive. With
 * `isLazy`, a small value keeps it until the first read. The next snapshot reads all values.
 */
export function storedRecord(record: KeyRecord, isLazy: boolean = false): KeyRecord {
  const { key, value, createRevision, modRevision, version, lease } = record;
  const isCompact = value.length > 0 && value.length <= COMPACT_BYTES_MAX;
  if (isCompact) return new CompactRecord(record, isLazy);
  return { key, value: ownBytes(value), createRevision, modRevision, version, lease };
}
