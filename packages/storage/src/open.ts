import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Entry, NodeId } from '@raftd/raft';
import { Ballast, withDiskSpace } from './directory/ballast.js';
import { settleContent } from './directory/content.js';
import { makeDirectory } from './directory/directory.js';
import { discardUnfinishedLog, hasRecords } from './directory/first-start.js';
import { Space } from './directory/space.js';
import { diskError } from './disk-error.js';
import { HistoryDirectory } from './history/history-directory.js';
import { LevelStore } from './level-store.js';
import { Checkpoint, lacksLinks } from './leveldb/checkpoint.js';
import { LevelDatabase } from './leveldb/database.js';
import { whileLocked } from './leveldb/lock.js';
import { META_KEY, SEAL_KEY } from './log/keys.js';
import { LogSummary } from './log/log-summary.js';
import { MarkFile } from './log/mark.js';
import type { Meta } from './log/meta.js';
import { encodeDocument, FORMAT_VERSION } from './log/meta.js';
import {
  assertNothingLost,
  readIdentity,
  readMark,
  readMeta,
  readSeal,
  readStart,
} from './log/records.js';
import { scanLog } from './log/scan.js';
import type { Seal } from './log/seal.js';
import { encodeSeal, UNCOMPACTED } from './log/seal.js';
import { syncDirectory } from './platform.js';
import { SnapshotDirectory } from './snapshots/snapshot-directory.js';
import { damaged } from './storage-error.js';
import type { LoadedStore, LogStore } from './store.js';
import { EMPTY_HARD_STATE } from './store.js';

export interface LevelStorageOptions {
  /**
   * Created if missing. Contains `log/` (LevelDB), `snapshots/`, `history/`, `mark` (records the
   * log's last write) and `ballast` (reserves disk space).
   */
  readonly directory: string;
  /** If undefined, the directory must have data, which may be that of any node. */
  readonly nodeId: NodeId | undefined;
  /** Generates the random id of a data directory. Called only for a new directory. */
  readonly incarnation: () => string;
  /**
   * Size of a LevelDB memtable; up to two are in memory. Default 64 MiB. Smaller ones are flushed
   * more often, and writes stall if flushing falls behind.
   */
  readonly writeBufferBytes?: number;
  /**
   * Disk space reserved so that the node can start on a full disk; 0 disables it. The default is
   * twice `writeBufferBytes` plus 32 MiB, because opening the database may write two LevelDB
   * memtables of that size to disk.
   */
  readonly ballastBytes?: number;
  /**
   * If set, the log is verified but left on disk. `loaded.unloaded` then describes it, and holds
   * the configuration entries and those for which this function returns true.
   */
  readonly select?: ((entry: Entry) => boolean) | undefined;
}

export interface OpenStorage {
  readonly store: LogStore;
  readonly loaded: LoadedStore;
  /** The size of the snapshot's file, if there is one. */
  readonly snapshotBytes?: number | undefined;
}

const WRITE_BUFFER_BYTES = 64 * 1024 * 1024;
const BALLAST_SPARE_BYTES = 32 * 1024 * 1024;

interface StorePaths {
  readonly options: LevelStorageOptions;
  readonly log: string;
  readonly mark: string;
  readonly snapshots: string;
  readonly ballast: Ballast;
}

/**
 * Opens or creates a data directory and loads its contents. Rejects with a `StorageError` on
 * failure, or if acknowledged data is missing.
 */
export async function openLevelStorage(options: LevelStorageOptions): Promise<OpenStorage> {
  const { directory, writeBufferBytes = WRITE_BUFFER_BYTES } = options;
  const ballastBytes = options.ballastBytes ?? 2 * writeBufferBytes + BALLAST_SPARE_BYTES;
  const paths: StorePaths = {
    options,
    log: join(directory, 'log'),
    mark: join(directory, 'mark'),
    snapshots: join(directory, 'snapshots'),
    ballast: new Ballast(directory, ballastBytes),
  };
  return withDiskSpace(paths.ballast, () => openPaths(paths));
}

async function openPaths(paths: StorePaths): Promise<OpenStorage> {
  const { directory } = paths.options;
  try {
    await settleContent(directory);
    makeDirectory(paths.log);
    const checkpoint = new Checkpoint(paths.log, paths.mark);
    if (readdirSync(paths.log).length > 0) await takeCheckpoint(directory, checkpoint);
    try {
      return await openDatabase(paths, checkpoint);
    } catch (cause) {
      // Restore LevelDB's files from the checkpoint (hard links that were made before opening). If
      // the restore fails too, the checkpoint is kept, and the next start tries again.
      await whileLocked(directory, () => checkpoint.restore()).catch(() => undefined);
      throw cause;
    }
  } catch (cause) {
    throw diskError(cause, `opening data directory ${directory}`);
  }
}

async function takeCheckpoint(directory: string, checkpoint: Checkpoint): Promise<void> {
  try {
    await whileLocked(directory, () => {
      checkpoint.take();
      discardUnfinishedLog(directory);
    });
  } catch (error) {
    // `whileLocked` needs symbolic links. If the file system lacks them, continue without a
    // checkpoint. LevelDB's files then cannot be restored after a failed start.
    if ((error as NodeJS.ErrnoException).syscall !== 'symlink' || !lacksLinks(error)) throw error;
    checkpoint.assertReadable();
  }
}

async function openDatabase(paths: StorePaths, checkpoint: Checkpoint): Promise<OpenStorage> {
  const { writeBufferBytes = WRITE_BUFFER_BYTES } = paths.options;
  // The file `mark` records the log's last write, so if it exists, this directory has had a log.
  // Fail if that log is now missing, instead of creating an empty one.
  const create = !existsSync(paths.mark);
  if (create && hasRecords(paths.options.directory))
    throw damaged(`the file ${paths.mark}, which records the log's last write, is missing`);
  const database = await LevelDatabase.open({ path: paths.log, create, writeBufferBytes });
  try {
    return await openLocked(database, paths, checkpoint);
  } catch (cause) {
    await database.close();
    throw cause;
  }
}

/** Validates and loads the data while LevelDB holds the directory lock. */
async function openLocked(
  database: LevelDatabase,
  paths: StorePaths,
  checkpoint: Checkpoint,
): Promise<OpenStorage> {
  const { directory, nodeId, select } = paths.options;
  checkpoint.assertRecovered();
  if (await isUninitialized(database, paths)) await make(database, paths);
  const meta = readMeta(database, directory, nodeId);
  const content = readMark(paths.mark);
  const found = readSeal(database);
  assertNothingLost(found, content);
  const begun = readStart(database, found);
  const whole = { ...UNCOMPACTED, chain: crc32(meta.incarnation) };
  const origin = begun === undefined ? whole : found.origin;
  const entries: Entry[] = [];
  const unloaded = select && new LogSummary();
  const { runs, compacted } = await scanLog(database, found, origin, begun?.start.base, (entry) => {
    if (select === undefined) entries.push(entry);
    else unloaded?.add(entry, select(entry));
  });
  const cluster = readIdentity(database, found);
  checkpoint.discard();
  const snapshots = await SnapshotDirectory.open(paths.snapshots, begun?.file);
  const seal = meta.format === FORMAT_VERSION ? found : await upgradeFormat(database, meta, found);
  const history = await HistoryDirectory.open(join(directory, 'history'), meta.incarnation);
  const mark = MarkFile.open(paths.mark, content);
  if (seal.sequence > content.seal.sequence) catchUp(mark, seal);
  const space = new Space(directory, paths.ballast);
  const start = begun?.start;
  const { incarnation } = meta;
  const parts = { database, mark, snapshots, history, space, runs, compacted, start, seal };
  return {
    store: new LevelStore(parts),
    snapshotBytes: begun?.file.bytes,
    loaded: {
      incarnation,
      cluster,
      hardState: seal.hardState,
      start,
      entries,
      ...(unloaded && { unloaded }),
    },
  };
}

/**
 * Writes the summary of the log's last durable write (`seal`) to the `MarkFile`. Called if that
 * file still describes an earlier write.
 */
function catchUp(mark: MarkFile, seal: Seal): void {
  try {
    mark.write(encodeSeal(seal));
    mark.syncNow();
  } catch (cause) {
    mark.close();
    throw cause;
  }
}

/** Upgrades a validated format 1 directory in one batch. */
async function upgradeFormat(database: LevelDatabase, meta: Meta, found: Seal): Promise<Seal> {
  const seal: Seal = { ...found, sequence: found.sequence + 1 };
  await database.writeSynced([
    { type: 'put', key: META_KEY, value: encodeDocument({ ...meta, format: FORMAT_VERSION }) },
    { type: 'put', key: SEAL_KEY, value: encodeSeal(seal) },
  ]);
  return seal;
}

/**
 * Whether the directory is new: the database is empty, and the file `mark` (which records the last
 * LevelDB batch) is missing or records none. Initialization creates the database, then that file,
 * and then writes the first batch.
 */
async function isUninitialized(database: LevelDatabase, paths: StorePaths): Promise<boolean> {
  if (!(await database.isEmpty())) return false;
  return !existsSync(paths.mark) || readMark(paths.mark).seal.sequence === 0;
}

/** Initializes a new data directory: creates the file `mark` and writes the first batch. */
async function make(database: LevelDatabase, paths: StorePaths): Promise<void> {
  const { nodeId } = paths.options;
  if (nodeId === undefined) throw damaged('the log is empty');
  const incarnation = paths.options.incarnation();
  const meta: Meta = { format: FORMAT_VERSION, nodeId, incarnation };
  const empty: Seal = {
    sequence: 0,
    hardState: EMPTY_HARD_STATE,
    origin: UNCOMPACTED,
    lastIndex: 0,
    lastTerm: 0,
    chain: crc32(incarnation),
    identity: 0,
    start: 0,
  };
  syncDirectory(paths.log);
  MarkFile.create(paths.mark, empty);
  await database.writeSynced([
    { type: 'put', key: META_KEY, value: encodeDocument(meta) },
    { type: 'put', key: SEAL_KEY, value: encodeSeal({ ...empty, sequence: 1 }) },
  ]);
}
