import { errorBody, type SnapshotRequest } from '@raftd/protocol';
import type { SnapshotStream, Storage } from '../ports.js';
import type { SnapshotReader } from './snapshot-ports.js';

/** Streams a snapshot to a peer, with flow control. */
export function serveSnapshot(
  storage: Storage,
  { position, fromPart }: SnapshotRequest,
  stream: SnapshotStream,
  onDamaged: (error: Error) => void,
): void {
  storage.snapshots.open(position, (error, reader) => {
    if (reader === undefined) {
      if (error !== undefined) onDamaged(error);
      const message = error === undefined ? 'is no longer available' : 'cannot be read';
      stream.fail(
        errorBody('SNAPSHOT_GONE', `the snapshot at log index ${position.index} ${message}`),
      );
      return;
    }
    // The peer may have disconnected while the file was being opened. In that case, `onClosed` runs
    // its callback immediately.
    let isOver = false;
    stream.onClosed(() => {
      isOver = true;
      reader.close();
    });
    if (isOver) return;
    if (fromPart > reader.parts) {
      stream.fail(errorBody('SNAPSHOT_GONE', `the snapshot has only ${reader.parts} parts`));
      return;
    }
    reader.skipTo(fromPart);
    sendFrom(fromPart, reader, stream, onDamaged);
  });
}

/**
 * Sends the parts from `part` on. Sending stops if the stream closes, because a closed stream does
 * not call the `send` callback.
 */
function sendFrom(
  part: number,
  reader: SnapshotReader,
  stream: SnapshotStream,
  onDamaged: (error: Error) => void,
): void {
  reader.next((error, bytes) => {
    if (error !== undefined) {
      onDamaged(error);
      stream.fail(errorBody('SNAPSHOT_GONE', `snapshot part ${part} cannot be read`));
    } else if (bytes === undefined) stream.end(reader.parts, reader.checksum);
    else stream.send(part, bytes, () => sendFrom(part + 1, reader, stream, onDamaged));
  });
}
