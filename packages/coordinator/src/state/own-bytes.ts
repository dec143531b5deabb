const EMPTY = new Uint8Array(0);

/**
 * Returns bytes that are safe to keep in the state. A view keeps its whole buffer alive, so one
 * that covers less than 7/8 of its buffer is copied.
 */
export function ownBytes(view: Uint8Array): Uint8Array {
  if (view.length === 0) return EMPTY;
  return view.length * 8 < view.buffer.byteLength * 7 ? new Uint8Array(view) : view;
}
