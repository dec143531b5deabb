import { snapshotCodec } from '@raftd/protocol';
import type { StateRestore, StateSnapshot } from '@raftd/server';

/**
 * Each snapshot part is split into slices. A slice's first byte says whether more slices of that
 * part follow.
 */
const MORE = 1;
const LAST = 0;

/**
 * Splits snapshot parts deterministically into smaller ones, so that faults can interrupt the
 * transfer of a small state.
 */
export class SlicedSnapshot implements StateSnapshot {
  readonly #whole: StateSnapshot;
  readonly #bytesMax: number;
  #left: Uint8Array | undefined;

  constructor(whole: StateSnapshot, bytesMax: number) {
    this.#whole = whole;
    this.#bytesMax = bytesMax;
  }

  get index(): number {
    return this.#whole.index;
  }

  next(): Uint8Array | undefined {
    const part = this.#left ?? this.#whole.next();
    if (part === undefined) return undefined;
    const slice = part.subarray(0, this.#bytesMax);
    const isLast = slice.length === part.length;
    this.#left = isLast ? undefined : part.subarray(this.#bytesMax);
    const bytes = new Uint8Array(slice.length + 1);
    bytes[0] = isLast ? LAST : MORE;
    bytes.set(slice, 1);
    return bytes;
  }

  release(): void {
    this.#left = undefined;
    this.#whole.release();
  }
}

/** Reassembles the slices into the original snapshot parts. */
export class SlicedRestore implements StateRestore {
  readonly #whole: StateRestore;
  #slices: Uint8Array[] = [];

  constructor(whole: StateRestore) {
    this.#whole = whole;
  }

  add(slice: Uint8Array): void {
    this.#slices.push(slice.subarray(1));
    if (slice[0] !== LAST) return;
    const slices = this.#slices;
    this.#slices = [];
    this.#whole.add(Buffer.concat(slices));
  }

  finish(): void {
    this.#whole.finish();
  }
}

/** The applied index of the snapshot in these slices. */
export function indexIn(slices: readonly Uint8Array[]): number {
  let index = 0;
  const head = new SlicedRestore({
    add: (part) => {
      const decoded = snapshotCodec.decode(part);
      if (decoded.ok) index = decoded.value.appliedIndex;
    },
    finish: () => undefined,
  });
  for (const slice of slices) {
    head.add(slice);
    if (slice[0] === LAST) return index;
  }
  return index;
}
