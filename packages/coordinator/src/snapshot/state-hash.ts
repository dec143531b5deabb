import type { SnapshotCodec } from './snapshot-parts.js';
import { partsOf, type StateView } from './snapshot-walk.js';

/**
 * A non-cryptographic hash of the snapshot bytes, equal on all replicas at the same index. It reads
 * the whole state, so do not use it to serve requests.
 */
export function stateHash(view: StateView, codec: SnapshotCodec): string {
  let low = 0x811c9dc5;
  let high = 0x1000193;
  for (const part of partsOf(view, codec)) {
    // Two 32-bit hashes in the style of FNV-1a.
    for (const byte of part) {
      low = Math.imul(low ^ byte, 0x01000193);
      high = Math.imul(high ^ (byte + 0x9e37), 0x85ebca6b) ^ (low >>> 15);
    }
  }
  return [high, low].map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
}
