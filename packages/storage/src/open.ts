import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { NodeId } from '@raftd/raft';
import { Ballast, withRoom } from './ballast.js';
import { Checkpoint, lacksLinks } from './checkpoint.js';
import { LevelDatabase } from './database.js';
import { makeDirectory, syncDirectory } from './directory.js';
import { diskError } from './disk-error.js';
import { settleContent } from './content.js';
import { META_KEY, SEAL_KEY } from './keys.js';
import { LevelStore } from './level-store.js';
import { whileLocked } from './lock.js';
import { MarkFile } from './mark.js';
import type { Meta } from './meta.js';
import { encodeDocument, FORMAT_VERSION } from './meta.js';
import {
  assertNothingLost,
  readIdentity,
  readMark,
  readMeta,
  readSeal,
  readStart,
} from './records.js';
import { scanLog } from './scan.js';
import type { Seal } from './seal.js';
import { encodeSeal, WHOLE_LOG } from './seal.js';
import { SnapshotDirectory } from './snapshot-directory.js';
import { Space } from './space.js';
import { damaged } from './storage-error.js';
import type { LoadedStore, LogStore } from './store.js';
import { EMPTY_HARD_STATE } from './store.js';

export interface LevelStorageOptions {
  /** Made if it is missing. Holds `log/` (LevelDB), `mark`, `snapshots/` and `ballast`. */
  readonly directory: string;
  readonly nodeId: NodeId;
  /** Draws the id of a new directory's life; not called for one that exists. */
  readonly incarnation: () => string;
  /**
   * LevelDB's memory table, bytes; up to two are held. Default 64 MiB. Smaller ones turn into
   * table files more often, and writes wait whenever that falls behind.
   */
  readonly writeBufferBytes?: number;
  /**
   * Size of the file that only takes room, to be given up where a full disk would keep the node
   * from starting. 0: none. Default: twice `writeBufferBytes` and 32 MiB, 160 MiB in all; less may
   * not be enough, as opening turns what was in memory into table files.
   */
  readonly ballastBytes?: number;
}

export interface OpenStorage {
  readonly store: LogStore;
  readonly loaded: LoadedStore;
}

const WRITE_BUFFER_BYTES = 64 * 1024 * 1024;
const BALLAST_SPARE_BYTES = 32 * 1024 * 1024;

interface Place {
  readonly options: LevelStorageOptions;
  readonly log: string;
  readonly mark: string;
  readonly snapshots: string;
  readonly ballast: Ballast;
}

/**
 * Opens the data directory of one node, new or not, and hands over all it holds. Rejects with a
 * `StorageError` if it cannot, or if what is there is less than what this node had acknowledged.
 */
export async function openLevelStorage(options: LevelStorageOptions): Promise<OpenStorage> {
  const { directory, writeBufferBytes = WRITE_BUFFER_BYTES } = options;
  const ballastBytes = options.ballastBytes ?? 2 * writeBufferBytes + BALLAST_SPARE_BYTES;
  const place: Place = {
    options,
    log: join(directory, 'log'),
    mark: join(directory, 'mark'),
    snapshots: join(directory, 'snapshots'),
    ballast: new Ballast(directory, ballastBytes),
  };
  return withRoom(place.ballast, () => openPlace(place));
}

async function openPlace(place: Place): Promise<OpenStorage> {
  const { directory } = place.options;
  try {
    settleContent(directory);
    makeDirectory(place.log);
    const checkpoint = new Checkpoint(place.log, place.mark);
    if (readdirSync(place.log).length > 0) await takeCheckpoint(directory, checkpoint);
    try {
      return await openDatabase(place, checkpoint);
    } catch (cause) {
      // If this fails too, the checkpoint stays and the next start restores it.
      await whileLocked(directory, () => checkpoint.restore()).catch(() => undefined);
      throw cause;
    }
  } catch (cause) {
    throw diskError(cause, `opening data directory ${directory}`);
  }
}

async function takeCheckpoint(directory: string, checkpoint: Checkpoint): Promise<void> {
  try {
    await whileLocked(directory, () => checkpoint.take());
  } catch (error) {
    // The lock needs a symbolic link. Data on a file system without them must still open.
    if ((error as NodeJS.ErrnoException).syscall !== 'symlink' || !lacksLinks(error)) throw error;
    checkpoint.assertReadable();
  }
}

async function openDatabase(place: Place, checkpoint: Checkpoint): Promise<OpenStorage> {
  const { writeBufferBytes = WRITE_BUFFER_BYTES } = place.options;
  // With a mark there was a log: LevelDB must not put an empty one where it is gone.
  const create = !existsSync(place.mark);
  const database = await LevelDatabase.open({ path: place.log, create, writeBufferBytes });
  try {
    return await openLocked(database, place, checkpoint);
  } catch (cause) {
    await database.close();
    throw cause;
  }
}

/** From here on no other process can be in the directory. */
async function openLocked(
  database: LevelDatabase,
  place: Place,
  checkpoint: Checkpoint,
): Promise<OpenStorage> {
  const { directory, nodeId } = place.options;
  checkpoint.assertRecovered();
  if (await isUnmade(database, place)) await make(database, place);
  const meta = readMeta(database, directory, nodeId);
  const content = readMark(place.mark);
  const found = readSeal(database);
  assertNothingLost(found, content);
  const begun = readStart(database, found);
  const whole = { ...WHOLE_LOG, chain: crc32(meta.incarnation) };
  const origin = begun === undefined ? whole : found.origin;
  const { entries, runs, passed } = await scanLog(database, found, origin, begun?.start.base);
  const cluster = readIdentity(database, found);
  checkpoint.discard();
  const snapshots = await SnapshotDirectory.open(place.snapshots, begun?.file);
  const seal = meta.format === FORMAT_VERSION ? found : await renew(database, meta, found);
  const mark = MarkFile.open(place.mark, content);
  if (seal.sequence > content.seal.sequence) catchUp(mark, seal);
  const space = new Space(directory, place.ballast);
  const start = begun?.start;
  const { incarnation } = meta;
  return {
    store: new LevelStore({ database, mark, snapshots, space, runs, passed, start, seal }),
    loaded: { incarnation, cluster, hardState: seal.hardState, start, entries },
  };
}

/** A batch that was durable before its mark: from now on the mark vouches for it, too. */
function catchUp(mark: MarkFile, seal: Seal): void {
  try {
    mark.write(encodeSeal(seal));
    mark.syncNow();
  } catch (cause) {
    mark.close();
    throw cause;
  }
}

/** A directory of the former format, read and found whole, becomes one of this in one batch. */
async function renew(database: LevelDatabase, meta: Meta, found: Seal): Promise<Seal> {
  const seal: Seal = { ...found, sequence: found.sequence + 1 };
  await database.writeSynced([
    { type: 'put', key: META_KEY, value: encodeDocument({ ...meta, format: FORMAT_VERSION }) },
    { type: 'put', key: SEAL_KEY, value: encodeSeal(seal) },
  ]);
  return seal;
}

/**
 * The order of creation is LevelDB, mark, first batch. So a directory without a mark is new only
 * while its database is empty, and one with a mark whose first batch is missing was interrupted
 * only if the mark says that no batch was ever acknowledged.
 */
async function isUnmade(database: LevelDatabase, place: Place): Promise<boolean> {
  const isEmpty = await database.isEmpty();
  if (!existsSync(place.mark)) {
    if (isEmpty) return true;
    throw damaged(`the mark file ${place.mark} is missing`);
  }
  return isEmpty && readMark(place.mark).seal.sequence === 0;
}

async function make(database: LevelDatabase, place: Place): Promise<void> {
  const { nodeId } = place.options;
  const incarnation = place.options.incarnation();
  const meta: Meta = { format: FORMAT_VERSION, nodeId, incarnation };
  const empty: Seal = {
    sequence: 0,
    hardState: EMPTY_HARD_STATE,
    origin: WHOLE_LOG,
    lastIndex: 0,
    lastTerm: 0,
    chain: crc32(incarnation),
    identity: 0,
    start: 0,
  };
  syncDirectory(place.log);
  MarkFile.create(place.mark, empty);
  await database.writeSynced([
    { type: 'put', key: META_KEY, value: encodeDocument(meta) },
    { type: 'put', key: SEAL_KEY, value: encodeSeal({ ...empty, sequence: 1 }) },
  ]);
}
