/** Returns the bytes as they arrive if the network flips a bit of one of them. */
export function withFlippedBit(bytes: Uint8Array, at: number): Uint8Array {
  // The `slice` of a Buffer is no copy, and the sender would compute its checksum from the change.
  const copy = Uint8Array.from(bytes);
  copy[at] = (copy[at] ?? 0) ^ 1;
  return copy;
}
