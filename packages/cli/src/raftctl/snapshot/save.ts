import { type Client, RaftdError, type SnapshotPart } from '@raftd/client';
import { type BackupHeader, backupHeader } from '@raftd/client/internal';
import { formatSize } from '@raftd/node/internal/values';
import { formatChecksum } from '../output/bytes.js';
import { Progress } from '../output/progress.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { assertNamed } from './file-name.js';
import { type SavedFile, writeBackup } from './file-writer.js';

/** How many times to try a backup. It starts again if the node that serves it is lost. */
const ATTEMPTS = 3;

export function save(file: string, globals: GlobalOptions): Promise<void> {
  assertNamed(file);
  return withSession(globals, async ({ client, output }) => {
    const { header, saved } = await saveFrom(client, file);
    const { cluster, index, term } = header;
    const { parts, bytes, replaced } = saved;
    if (replaced) process.stderr.write(`raftctl: ${file} already existed and was replaced\n`);
    const checksum = formatChecksum(saved.checksum);
    await output.value(
      { file, cluster, index, term, parts, bytes, checksum },
      `${file}: saved the state at log index ${index}, ${formatSize(bytes)}, checksum ${checksum}`,
    );
  });
}

interface Saved {
  readonly header: BackupHeader;
  readonly saved: SavedFile;
}

async function saveFrom(client: Client, file: string): Promise<Saved> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await saveOnce(client, file);
    } catch (error) {
      const isGone = error instanceof RaftdError && error.code === 'SNAPSHOT_GONE';
      if (!isGone || attempt === ATTEMPTS) throw error;
      process.stderr.write(`raftctl: ${error.message}; starting again\n`);
    }
  }
}

/** Whether the cluster has users, in which case a backup may contain password and token hashes. */
async function hasUsers(client: Client): Promise<boolean> {
  try {
    return (await client.auth.status()).users.length > 0;
  } catch (error) {
    // If the check fails, assume that users exist, unless the node is too old to support them.
    return !(error instanceof RaftdError && error.code === 'UNKNOWN_REQUEST');
  }
}

async function saveOnce(client: Client, file: string): Promise<Saved> {
  const parts = client.snapshot()[Symbol.asyncIterator]();
  const first = await parts.next();
  if (first.done === true) throw new Error('the snapshot has no parts');
  const { source } = first.value;
  const progress = new Progress('saving', source.sizeBytes);
  const header = backupHeader(source, new Date());
  try {
    const mode = (await hasUsers(client)) ? 0o600 : 0o666;
    return { header, saved: await writeBackup(file, header, counted(first.value), mode) };
  } finally {
    progress.done();
    await parts.return?.();
  }

  async function* counted(part: SnapshotPart): AsyncGenerator<SnapshotPart, void> {
    let bytes = 0;
    for (let next = part; ; ) {
      yield next;
      bytes += next.bytes.length;
      progress.at(bytes);
      const following = await parts.next();
      if (following.done === true) return;
      next = following.value;
    }
  }
}
