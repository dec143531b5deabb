/** Returns a copy of the bytes in which one bit of the byte at index `at` is flipped. */
export function withFlippedBit(bytes: Uint8Array, at: number): Uint8Array {
  // Do not use `slice`, which does not copy a Buffer. The sender would then compute its checksum
  // from the changed bytes.
  const copy = Uint8Array.from(bytes);
  copy[at] = (copy[at] ?? 0) ^ 1;
  return copy;
}
