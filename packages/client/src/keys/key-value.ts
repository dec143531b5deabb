import { isUtf8 } from 'node:buffer';
import { inspect, type InspectOptions } from 'node:util';
import type { ByteString, KeyRecord, LeaseId, Revision } from '@raftd/protocol';
import { keyBytes, textOf } from './keys.js';

/**
 * A record as JSON. A key or value that is not UTF-8 is base64-encoded, and `keyEncoding` or
 * `valueEncoding` says so.
 */
export interface KeyValueJson {
  readonly key: string;
  readonly keyEncoding?: 'base64';
  readonly value: string;
  readonly valueEncoding?: 'base64';
  readonly createRevision: Revision;
  readonly modRevision: Revision;
  readonly version: number;
  readonly lease: LeaseId | undefined;
}

/** A key and its value at one revision. */
export class KeyValue {
  readonly #key: ByteString;
  readonly value: Uint8Array;
  readonly createRevision: Revision;
  readonly modRevision: Revision;
  /** Starts at 1 when the key is created, and increases by 1 with each put. */
  readonly version: number;
  /** The key is deleted when this lease ends. */
  readonly lease: LeaseId | undefined;

  constructor(record: KeyRecord) {
    this.#key = record.key;
    this.value = record.value;
    this.createRevision = record.createRevision;
    this.modRevision = record.modRevision;
    this.version = record.version;
    this.lease = record.lease;
  }

  /** The key as bytes. */
  get key(): Uint8Array {
    return keyBytes(this.#key);
  }

  /** The key read as UTF-8. */
  get keyText(): string {
    return textOf(this.key);
  }

  /** The value read as UTF-8. */
  get valueText(): string {
    return textOf(this.value);
  }

  /** Parses the value as JSON. Throws a SyntaxError that names the key. */
  json<T = unknown>(): T {
    try {
      return JSON.parse(this.valueText.replace(/^\uFEFF/, '')) as T;
    } catch (cause) {
      throw new SyntaxError(`the value of ${JSON.stringify(this.keyText)} is not JSON`, { cause });
    }
  }

  /** Returns the form that `JSON.stringify` writes. */
  toJSON(): KeyValueJson {
    const { key, value, createRevision, modRevision, version, lease } = this;
    return {
      ...(isUtf8(key) ? { key: textOf(key) } : { key: base64(key), keyEncoding: 'base64' }),
      ...(isUtf8(value)
        ? { value: textOf(value) }
        : { value: base64(value), valueEncoding: 'base64' }),
      createRevision,
      modRevision,
      version,
      lease,
    };
  }

  static {
    Object.defineProperty(this.prototype, inspect.custom, { value: inspectRecord });
  }
}

/** For `console.log`: shows the key and value as text if they are valid UTF-8. */
function inspectRecord(this: KeyValue, _depth: number, options: InspectOptions): string {
  const { key, value, createRevision, modRevision, version, lease } = this;
  const shown = {
    ...(isUtf8(key) ? { keyText: this.keyText } : { key }),
    ...(isUtf8(value) ? { valueText: this.valueText } : { value }),
  };
  return `KeyValue ${inspect({ ...shown, createRevision, modRevision, version, lease }, options)}`;
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
