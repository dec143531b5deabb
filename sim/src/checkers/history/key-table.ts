import type { CanonicalEntry } from './checker.js';
import {
  byteString,
  type ByteString,
  type Changes,
  type EndReason,
  type KeyRecord,
  type LeaseId,
} from '@raftd/protocol';

/** A key's state from one revision until its next change. */
export interface KeyVersion {
  readonly key: ByteString;
  readonly revision: number;
  /** Undefined if the key was deleted. */
  readonly record: KeyRecord | undefined;
  /** The value as a byte string, or '' if there is none. */
  readonly value: string;
  /** Why the key was deleted. */
  readonly reason: EndReason | undefined;
  /** The index of the entry that created this version. */
  readonly index: number;
  /** When a node first applied that entry, on the simulator's clock. */
  readonly appliedAtMs: number;
}

/** Every version that any key ever had, and the changes by revision. */
export class KeyTable {
  readonly #versions = new Map<ByteString, KeyVersion[]>();
  /** For each key and value, the first version of the key that had that value. */
  readonly #written = new Map<ByteString, Map<string, KeyVersion>>();
  /** The changes of each revision. Element i belongs to revision i + 1. */
  readonly #changes: Changes[] = [];
  /** Every key that has ever existed, in byte order. */
  readonly #keys: ByteString[] = [];

  /** The latest revision, or 0 before the first change. */
  get lastRevision(): number {
    return this.#changes.at(-1)?.revision ?? 0;
  }

  changesAt(revision: number): Changes | undefined {
    return this.#changes[revision - 1];
  }

  /** All versions of a key, oldest first. */
  versions(key: ByteString): readonly KeyVersion[] {
    return this.#versions.get(key) ?? NO_VERSIONS;
  }

  /** Returns the latest version of a key, which may be a deletion. */
  current(key: ByteString): KeyVersion | undefined {
    return this.#versions.get(key)?.at(-1);
  }

  /** Returns the first version of a key that has this value. */
  written(key: ByteString, value: string): KeyVersion | undefined {
    return this.#written.get(key)?.get(value);
  }

  /** The version at a revision, or undefined if the key had never existed. */
  versionAt(key: ByteString, revision: number): KeyVersion | undefined {
    const versions = this.versions(key);
    for (let position = versions.length - 1; position >= 0; position -= 1) {
      const version = versions[position];
      if (version !== undefined && version.revision <= revision) return version;
    }
    return undefined;
  }

  /** Returns every key in [start, end) that has ever existed, in byte order. */
  keysIn(start: string, end: string | undefined): readonly ByteString[] {
    return this.#keys.filter((key) => key >= start && (end === undefined || key < end));
  }

  /** The number of keys attached to a lease. */
  keyCountOfLease(lease: LeaseId): number {
    let count = 0;
    for (const versions of this.#versions.values()) {
      if (versions.at(-1)?.record?.lease === lease) count += 1;
    }
    return count;
  }

  /** Records the key changes of a newly applied entry. */
  follow(entry: CanonicalEntry): void {
    const { changes } = entry;
    if (changes === undefined) return;
    this.#changes[changes.revision - 1] = changes;
    for (const event of changes.events) {
      if (event.type === 'put') {
        const { record } = event;
        this.#add(entry, record.key, record, undefined, changes.revision);
      } else if (event.type === 'delete') {
        this.#add(entry, event.key, undefined, event.reason, changes.revision);
      }
    }
  }

  #add(
    { index, appliedAtMs }: CanonicalEntry,
    key: ByteString,
    record: KeyRecord | undefined,
    reason: EndReason | undefined,
    revision: number,
  ): void {
    const value = record === undefined ? '' : byteString(record.value);
    const version: KeyVersion = { key, revision, record, value, reason, index, appliedAtMs };
    if (record !== undefined) this.#noteWritten(version);
    const versions = this.#versions.get(key);
    if (versions !== undefined) {
      versions.push(version);
      return;
    }
    this.#versions.set(key, [version]);
    const place = this.#keys.findIndex((other) => other > key);
    this.#keys.splice(place < 0 ? this.#keys.length : place, 0, key);
  }

  #noteWritten(version: KeyVersion): void {
    const { key, value } = version;
    let values = this.#written.get(key);
    if (values === undefined) {
      values = new Map();
      this.#written.set(key, values);
    }
    if (!values.has(value)) values.set(value, version);
  }
}

const NO_VERSIONS: readonly KeyVersion[] = [];
