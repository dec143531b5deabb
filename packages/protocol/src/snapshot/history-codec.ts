import type { Changes } from '@raftd/coordinator';
import { packChangeEvent, readChanges } from '../records/changes.js';
import { type Decoded, decoding } from '../wire/decoded.js';
import { list } from '../wire/fields.js';
import { unpack } from '../wire/pack.js';
import { CHANGE_EVENT } from '../wire/tags.js';
import { RecordWriter } from './record-writer.js';

const DEPTH_MAX = 8;
const FALSE = 0xc2;

/** Encodes a block of history as a list of changes, in the format of an events frame. */
export function encodeHistory(block: readonly Changes[]): Uint8Array {
  const writer = new RecordWriter();
  writer.array(block.length);
  for (const { revision, events } of block) {
    writer.array(3);
    writer.natural(revision);
    writer.byte(FALSE);
    writer.array(events.length);
    for (const event of events) {
      if (event.type !== 'put') {
        writer.row(packChangeEvent(event));
        continue;
      }
      writer.array(event.previous === undefined ? 2 : 3);
      writer.natural(CHANGE_EVENT.put);
      writer.keyRecord(event.record);
      if (event.previous !== undefined) writer.keyRecord(event.previous);
    }
  }
  return new Uint8Array(writer.bytes);
}

export function decodeHistory(bytes: Uint8Array): Decoded<readonly Changes[]> {
  return decoding(() => {
    const rows = unpack(bytes, 'history', { depthMax: DEPTH_MAX, valuesMax: bytes.length });
    return list(rows, 'history', bytes.length, readChanges);
  });
}
