/**
 * The limit on unsent bytes for all slow connections together. It bounds how much TLS may have to
 * encrypt in one event loop iteration.
 */
const SHARED_BYTES = 32 * 1024 * 1024;

/** A connection counts as slow above this many unsent bytes. */
const SLOW_BYTES = 16 * 1024;

interface Reader {
  bufferedBytes(): number;
}

/** The unsent bytes that each connection may have if `readers` connections are slow. */
export function shareAmong(readers: number): number {
  return Math.max(SLOW_BYTES, SHARED_BYTES / Math.max(1, readers));
}

/** Divides a fixed amount of send buffer among the connections that read events slowly. */
export class SlowReaders {
  readonly #slow = new Set<Reader>();

  /** The unsent bytes that each slow connection may have now. */
  get shareBytes(): number {
    return shareAmong(this.#slow.size);
  }

  /** Returns the reader's unsent bytes, and records whether it is slow. */
  measure(reader: Reader): number {
    const bytes = reader.bufferedBytes();
    if (bytes > SLOW_BYTES) this.#slow.add(reader);
    else this.#slow.delete(reader);
    return bytes;
  }

  /**
   * Rechecks which readers are still slow. Call it periodically, because the transport does not
   * report when a buffer drains.
   */
  measureAll(): void {
    for (const reader of this.#slow) this.measure(reader);
  }

  forget(reader: Reader): void {
    this.#slow.delete(reader);
  }
}
