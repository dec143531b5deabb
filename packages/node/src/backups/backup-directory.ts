import { mkdir, readdir, rm, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { freeBytesOf, syncOutputDirectory } from '@raftd/storage/internal/platform';
import { formatSize } from '../settings/size.js';
import { writeBackupFile } from './file-writer.js';

/** The backup files of one node of one cluster. Other files in the directory are never touched. */
export interface BackupSeries {
  readonly directory: string;
  /** Undefined stands for every cluster. A backup cannot be stored in such a series. */
  readonly cluster: string | undefined;
  readonly node: string;
  /**
   * Whether the directory is the one in the node's data directory. The node's files of earlier
   * clusters then count as its oldest, and old files are deleted when the data needs their space.
   */
  readonly isDefault?: boolean;
}

export interface NewBackup {
  readonly takenAtMs: number;
  /** The index of the last log entry that the backup includes. */
  readonly index: number;
  /** How many files of the series to keep, including this one. */
  readonly keep: number;
  /** The approximate size of the file. */
  readonly sizeBytes: number;
  readonly dataDirectory: string;
  /** The space that must stay free if the data directory is on the same file system. */
  readonly reserveBytes: number;
}

export interface StoredBackup {
  readonly file: string;
  readonly takenAtMs: number;
  readonly index: number;
  readonly sizeBytes: number;
}

interface Listed {
  readonly file: string;
  readonly takenAtMs: number;
  readonly index: number;
  readonly isUnfinished: boolean;
}

/** TIME-CLUSTER-INDEX-NODE.backup. The time is first, so that `ls` lists the newest file last. */
const NAME = /^(\d{8}T\d{6}Z)-(\w+)-(\d+)-(.+)\.backup(\.\d+\.unfinished)?$/;

/** The `statfs` types of ZFS and btrfs, whose volumes share space but not their device number. */
const POOLED: readonly number[] = [0x2fc12fc1, 0x9123683e];

/** Default backups may take this share of the free space, even if that is below the reserve. */
const SMALL_SHARE = 0.1;

export async function newestBackup(series: BackupSeries): Promise<StoredBackup | undefined> {
  const newest = (await list(series)).find(({ isUnfinished }) => !isUnfinished);
  if (newest === undefined) return undefined;
  const { file, takenAtMs, index } = newest;
  return { file, takenAtMs, index, sizeBytes: (await stat(file)).size };
}

/** Stores and verifies a backup. The one before it is deleted only after that has succeeded. */
export async function storeBackup(
  series: BackupSeries,
  backup: NewBackup,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<StoredBackup> {
  const { directory, cluster, node } = series;
  const { takenAtMs, index, keep } = backup;
  const time = new Date(takenAtMs).toISOString().replace(/[-:]|\.\d+/g, '');
  const file = join(directory, `${time}-${cluster}-${index}-${node}.backup`);
  // A data directory that was deleted must not come back.
  if (series.isDefault) await stat(backup.dataDirectory);
  const created = await mkdir(directory, { recursive: true, mode: 0o700 });
  if (created !== undefined) syncOutputDirectory(directory, created);
  const own = await list(series);
  const all = series.isDefault ? await list({ ...series, cluster: undefined }) : [];
  const others = all.filter((one) => !own.some((it) => it.file === one.file));
  const listed = [...own, ...others.sort((one, other) => other.takenAtMs - one.takenAtMs)];
  await remove(listed.filter(({ isUnfinished }) => isUnfinished));
  const earlier = listed.filter((one) => !one.isUnfinished && one.file !== file);
  while (series.isDefault && earlier.length > 1 && (await lackOfRoom(series, backup)))
    await remove(earlier.splice(-1));
  await assertRoom(series, backup);
  const { sizeBytes } = await writeBackupFile(file, async (write) => {
    let bytes = 0;
    for await (const chunk of chunks) {
      await write(chunk);
      bytes += chunk.length;
    }
    // Other nodes may have written to the same disk meanwhile.
    await assertRoom(series, backup, 0);
    return { sizeBytes: bytes };
  });
  await remove(earlier.slice(keep - 1));
  return { file, takenAtMs, index, sizeBytes };
}

/** Lists the series' files, newest first by log index, because the clock may have been wrong. */
async function list({ directory, cluster, node }: BackupSeries): Promise<readonly Listed[]> {
  const names = await readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return [];
    throw error;
  });
  const files = names.flatMap((name) => {
    const [, time = '', ofCluster, index, ofNode, unfinished] = NAME.exec(name) ?? [];
    const takenAtMs = Date.parse(time.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'));
    if (ofCluster !== (cluster ?? ofCluster) || ofNode !== node || Number.isNaN(takenAtMs))
      return [];
    const isUnfinished = unfinished !== undefined;
    return [{ file: join(directory, name), takenAtMs, index: Number(index), isUnfinished }];
  });
  return files.sort((one, other) => other.index - one.index || other.takenAtMs - one.takenAtMs);
}

async function remove(files: readonly Listed[]): Promise<void> {
  for (const { file } of files) await rm(file, { force: true });
}

/** Keeps backups from filling the data disk, which would stop the cluster's writes. */
async function assertRoom(series: BackupSeries, backup: NewBackup, bytes?: number): Promise<void> {
  const problem = await lackOfRoom(series, backup, bytes);
  if (problem !== undefined) throw new Error(problem);
}

/** `bytes` is how much of the backup has yet to be written. */
async function lackOfRoom(
  { directory, isDefault }: BackupSeries,
  backup: NewBackup,
  bytes: number = backup.sizeBytes,
): Promise<string | undefined> {
  const stats = await statfs(directory);
  const { type } = stats;
  const mayShareSpace = POOLED.includes(type)
    ? type === (await statfs(backup.dataDirectory)).type
    : (await stat(directory)).dev === (await stat(backup.dataDirectory)).dev;
  const leftBytes = freeBytesOf(stats) - bytes;
  // A small volume never has the whole reserve free, but should still have backups.
  const isSmall = isDefault && backup.keep * backup.sizeBytes < SMALL_SHARE * leftBytes;
  if (!mayShareSpace || leftBytes >= backup.reserveBytes || isSmall) return undefined;
  return (
    `${directory} may be on the disk of the data directory, where backups leave ` +
    `${formatSize(backup.reserveBytes)} free; it has ${formatSize(freeBytesOf(stats))}; ` +
    'enlarge that disk, or set --backup-dir to another one or to off'
  );
}
