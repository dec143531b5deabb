import type { ChangeEvent, KeyRecord } from '@raftd/coordinator';
import { packChangeEvent, REASONS } from '../records/changes.js';
import { pack } from '../wire/pack.js';
import { CHANGE_EVENT } from '../wire/tags.js';

const SCRATCH_BYTES = 2 * 1024 * 1024;
/** The most that a number, a header or nil takes. */
const SCALAR_BYTES = 9;

/** Up to this length, copying a string in a loop is faster than a call into Node.js. */
const SHORT_TEXT = 32;

let scratch: Buffer | undefined;

/**
 * Writes MessagePack that consists mostly of key records, with the same bytes as `pack`. It is
 * several times faster than `pack` for key records, because it copies keys and values without
 * building an array for each record. Writers that are created without `expectedBytes` share one
 * buffer, so finish with one of them before using the next.
 */
export class RecordWriter {
  #buffer: Buffer;
  /** The offset of the next byte to write. */
  #at = 0;

  /** With `expectedBytes`, the writer has a buffer of its own, which starts at that size. */
  constructor(expectedBytes?: number) {
    this.#buffer =
      expectedBytes !== undefined
        ? Buffer.allocUnsafeSlow(expectedBytes)
        : (scratch ??= Buffer.allocUnsafeSlow(SCRATCH_BYTES));
  }

  /** The number of bytes written so far. */
  get length(): number {
    return this.#at;
  }

  /** The bytes so far. They are valid until another writer is used. */
  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.#at);
  }

  /** Returns the bytes in memory that no other writer uses. */
  finish(): Uint8Array {
    const { buffer, byteOffset } = this.#buffer;
    if (this.#buffer === scratch) return new Uint8Array(this.bytes);
    return new Uint8Array(buffer, byteOffset, this.#at);
  }

  /** Starts an array. Its items follow. */
  array(length: number): void {
    if (length < 0x10) this.byte(0x90 + length);
    else if (length < 0x10000) this.#writeSized(0xdc, length, 2);
    else this.#writeSized(0xdd, length, 4);
  }

  /** Writes one raw byte. */
  byte(value: number): void {
    this.#reserve(1);
    this.#buffer[this.#at] = value;
    this.#at += 1;
  }

  /** Writes an integer from 0 to 2^53 − 1. */
  natural(value: number): void {
    if (value < 0x80) this.byte(value);
    else if (value <= 0xffffffff) this.#writeShortest(0xcc, value);
    else {
      this.byte(0xcb);
      this.#reserve(SCALAR_BYTES);
      this.#at = this.#buffer.writeDoubleBE(value, this.#at);
    }
  }

  /** Writes any array, through `pack`. */
  row(fields: readonly unknown[]): void {
    this.#copy(pack(fields));
  }

  /** Writes the start of `row(packChanges(…))`. The caller then writes the events. */
  changesHeader(revision: number, more: boolean, events: number): void {
    this.array(3);
    this.natural(revision);
    this.byte(more ? 0xc3 : 0xc2);
    this.array(events);
  }

  /** Writes the same as `row(packChangeEvent(event))`. */
  event(event: ChangeEvent): void {
    if (event.type !== 'put' && event.type !== 'delete') return this.row(packChangeEvent(event));
    this.array((event.type === 'put' ? 2 : 3) + (event.previous === undefined ? 0 : 1));
    this.natural(CHANGE_EVENT[event.type]);
    if (event.type === 'put') this.keyRecord(event.record);
    else {
      this.byteString(event.key);
      this.natural(REASONS.indexOf(event.reason));
    }
    if (event.previous !== undefined) this.keyRecord(event.previous);
  }

  /** Writes the same as `row(packKeyRecord(record))`. */
  keyRecord(record: KeyRecord): void {
    const { valueLatin1, lease } = record;
    this.array(6);
    this.byteString(record.key);
    if (valueLatin1 !== undefined) this.byteString(valueLatin1);
    else {
      this.#writeShortest(0xc4, record.value.length);
      this.#copy(record.value);
    }
    this.natural(record.createRevision);
    this.natural(record.modRevision);
    this.natural(record.version);
    if (lease === undefined) this.byte(0xc0);
    else this.#copy(pack([lease]).subarray(1));
  }

  /** Writes a string with one character per byte as a byte array. */
  byteString(text: string): void {
    this.#writeShortest(0xc4, text.length);
    this.#reserve(text.length);
    const buffer = this.#buffer;
    const at = this.#at;
    if (text.length > SHORT_TEXT) buffer.write(text, at, text.length, 'latin1');
    else
      for (let char = 0; char < text.length; char += 1) buffer[at + char] = text.charCodeAt(char);
    this.#at = at + text.length;
  }

  #copy(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#at);
    this.#at += bytes.length;
  }

  /** Writes `value` in 1, 2 or 4 bytes. The tokens for those sizes start at `token`. */
  #writeShortest(token: number, value: number): void {
    if (value < 0x100) this.#writeSized(token, value, 1);
    else if (value < 0x10000) this.#writeSized(token + 1, value, 2);
    else this.#writeSized(token + 2, value, 4);
  }

  #writeSized(token: number, value: number, bytes: number): void {
    this.#reserve(SCALAR_BYTES);
    const buffer = this.#buffer;
    const at = this.#at;
    buffer[at] = token;
    for (let byte = bytes, rest = value; byte > 0; byte -= 1, rest >>>= 8) buffer[at + byte] = rest;
    this.#at = at + 1 + bytes;
  }

  #reserve(bytes: number): void {
    if (this.#at + bytes <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafeSlow(2 * (this.#at + bytes));
    larger.set(this.bytes);
    this.#buffer = larger;
  }
}
