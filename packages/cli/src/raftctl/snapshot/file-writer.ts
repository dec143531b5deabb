import { type FileHandle, lstat, open, realpath, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { SnapshotPart } from '@raftd/client';
import { type BackupHeader, backupPair, encodeBackupHeader } from '@raftd/client/internal';
import { syncDirectory } from '@raftd/storage';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export interface SavedFile {
  readonly parts: number;
  readonly bytes: number;
  /** The checksum of the whole state. */
  readonly checksum: number;
  /** Whether an existing file was replaced. */
  readonly replaced: boolean;
}

/** Writes to a temporary file and renames it, so that a partial backup is never visible. */
export async function writeBackup(
  name: string,
  header: BackupHeader,
  parts: AsyncIterable<SnapshotPart>,
  mode = 0o666,
): Promise<SavedFile> {
  const { file, isTaken } = await placeOf(name);
  const unfinished = `${file}.${process.pid}.unfinished`;
  const handle = await open(unfinished, 'wx', mode).catch((error: unknown) => {
    throw writeFailure(file, error);
  });
  try {
    const saved = await writeParts(handle, header, parts);
    await handle.sync();
    await handle.close();
    await rename(unfinished, file);
    syncDirectory(dirname(file));
    return { ...saved, replaced: isTaken };
  } catch (error) {
    await handle.close().catch(() => undefined);
    await rm(unfinished, { force: true });
    throw writeFailure(file, error);
  }
}

/**
 * Resolves symbolic links in the backup's path. Throws if the path exists but is not a regular
 * file, because renaming the backup to it would replace a device or pipe.
 */
async function placeOf(name: string): Promise<{ file: string; isTaken: boolean }> {
  try {
    const found = await lstat(name).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw error;
    });
    if (found === undefined) return { file: name, isTaken: false };
    const file = await realpath(name);
    if ((await stat(file)).isFile()) return { file, isTaken: true };
  } catch (error) {
    throw writeFailure(name, error);
  }
  throw new ExitError(EXIT.usage, `cannot write ${name}: it is not a regular file`);
}

const DISK_CODES: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'EIO', 'EFBIG']);

/** Maps file system errors to exit codes, and returns other errors unchanged. */
function writeFailure(file: string, error: unknown): unknown {
  if (!(error instanceof Error) || !('syscall' in error && 'code' in error)) return error;
  const exitCode = DISK_CODES.has(error.code) ? EXIT.diskFailed : EXIT.usage;
  const hasNoDirectory = error.code === 'ENOENT' && error.syscall === 'open';
  const reason = hasNoDirectory ? 'its directory does not exist' : error.message;
  return new ExitError(exitCode, `cannot write ${file}: ${reason}`);
}

async function writeParts(
  handle: FileHandle,
  header: BackupHeader,
  parts: AsyncIterable<SnapshotPart>,
): Promise<Omit<SavedFile, 'replaced'>> {
  const head = encodeBackupHeader(header);
  await handle.writeFile(head);
  let [count, bytes, checksum] = [0, head.length, 0];
  for await (const part of parts) {
    checksum = crc32(part.bytes, checksum);
    if (checksum !== part.checksum) {
      const fact = `part ${part.part} from ${part.source.node} has a wrong checksum`;
      throw new ExitError(EXIT.damaged, `${fact}: run snapshot save again`);
    }
    const lead = backupPair(part.bytes.length, checksum);
    await handle.writeFile(Buffer.concat([lead, part.bytes]));
    bytes += lead.length + part.bytes.length;
    count += 1;
  }
  const end = backupPair(0, count);
  await handle.writeFile(end);
  return { parts: count, bytes: bytes + end.length, checksum };
}
