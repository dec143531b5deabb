import { Coordinator, SnapshotError } from '@raftd/coordinator';
import { BackupReader } from '@raftd/node/internal/backup-files';
import { formatSize } from '@raftd/node/internal/values';
import { commandCodec, snapshotCodec } from '@raftd/protocol';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { formatChecksum } from '../output/bytes.js';
import type { Output } from '../output/output.js';
import { ProgressBar } from '../output/progress.js';
import { assertNamed } from './file-name.js';

/** Loads a backup as a restore would, and describes it. */
export async function verify(file: string, output: Output): Promise<void> {
  assertNamed(file);
  const reader = await BackupReader.open(file);
  const { state } = await readState(reader, file).finally(() => reader.close());
  const { bytes, header } = reader;
  const { cluster, node, index, term, takenAt } = header;
  const checksum = formatChecksum(reader.checksum);
  const { revision } = state;
  const [keys, elections] = [state.keys.size, state.elections.size];
  const lines = [
    `${file}: valid, ${formatSize(bytes)}, checksum ${checksum}`,
    `taken ${takenAt} on ${node} of cluster ${cluster}`,
    `log index ${index}, keys: ${keys}, elections: ${elections}`,
  ];
  await output.text(
    { file, cluster, node, takenAt, index, term, revision, keys, elections, bytes, checksum },
    lines.join('\n'),
  );
}

/** Loads the backup into a new state machine, and shows the progress on a terminal. */
export async function readState(reader: BackupReader, file: string): Promise<Coordinator> {
  const machine = new Coordinator({ codec: commandCodec, snapshotCodec });
  const state = machine.beginRestore();
  const progress = new ProgressBar('reading', reader.bytes);
  try {
    for await (const part of reader.parts()) {
      state.add(part);
      progress.update(reader.position);
    }
    state.finish();
  } catch (error) {
    // The file is intact, but this version cannot decode its content.
    if (error instanceof SnapshotError) {
      throw new ExitError(EXIT.refused, `${file}: ${error.message}`);
    }
    throw error;
  } finally {
    progress.done();
  }
  return machine;
}
