import type { ChangeEvent, Changes, KeyRecord } from '@raftd/coordinator';
import { packChangeEvent, readChanges, REASONS } from '../records/changes.js';
import { type Decoded, decoding } from '../wire/decoded.js';
import { list } from '../wire/fields.js';
import { unpack } from '../wire/pack.js';
import { CHANGE_EVENT } from '../wire/tags.js';
import { RecordWriter } from './record-writer.js';

const DEPTH_MAX = 8;
const FALSE = 0xc2;
/** More than the headers and numbers of an event or a key record take. */
const FIELDS_BYTES = 48;
const STEP_BYTES = 1024 * 1024;

/** Encodes a block of history as a list of changes, in the format of an events frame. */
export function encodeHistory(block: readonly Changes[]): Uint8Array {
  const steps = encodeHistoryInSteps(block);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/**
 * Like `encodeHistory`, but a large block pauses at each MiB. One revision can delete so many keys
 * that encoding their last values would block the event loop for an election timeout.
 */
export function* encodeHistoryInSteps(block: readonly Changes[]): Generator<void, Uint8Array> {
  const writer = new RecordWriter(keyEventBytes(block));
  let pauseAt = 0;
  writer.array(block.length);
  for (const { revision, events } of block) {
    writer.array(3);
    writer.natural(revision);
    writer.byte(FALSE);
    writer.array(events.length);
    for (const event of events) {
      if (writer.length > pauseAt && !writer.isShared) {
        yield;
        pauseAt = writer.length + STEP_BYTES;
      }
      writeEvent(writer, event);
    }
  }
  return writer.finish();
}

function writeEvent(writer: RecordWriter, event: ChangeEvent): void {
  if (event.type !== 'put' && event.type !== 'delete') return writer.row(packChangeEvent(event));
  writer.array((event.type === 'put' ? 2 : 3) + (event.previous === undefined ? 0 : 1));
  writer.natural(CHANGE_EVENT[event.type]);
  if (event.type === 'put') writer.keyRecord(event.record);
  else {
    writer.byteString(event.key);
    writer.natural(REASONS.indexOf(event.reason));
  }
  if (event.previous !== undefined) writer.keyRecord(event.previous);
}

/** Estimates the encoded size of a block's puts and deletes. */
function keyEventBytes(block: readonly Changes[]): number {
  let bytes = 0;
  for (const { events } of block) {
    for (const event of events) {
      if (event.type === 'put') bytes += recordBytes(event.record);
      else if (event.type === 'delete') bytes += FIELDS_BYTES + event.key.length;
      else continue;
      if (event.previous !== undefined) bytes += recordBytes(event.previous);
    }
  }
  return bytes;
}

function recordBytes(record: KeyRecord): number {
  const valueBytes = record.valueBytes ?? record.value.length;
  return FIELDS_BYTES + record.key.length + valueBytes + (record.lease?.length ?? 0);
}

export function decodeHistory(bytes: Uint8Array): Decoded<readonly Changes[]> {
  return decoding(() => {
    const rows = unpack(bytes, 'history', { depthMax: DEPTH_MAX, valuesMax: bytes.length });
    return list(rows, 'history', bytes.length, readChanges);
  });
}
