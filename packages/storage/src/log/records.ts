import type { ClusterIdentity, NodeId } from '@raftd/raft';
import type { LevelDatabase } from '../leveldb/database.js';
import { damaged, StorageError } from '../storage-error.js';
import { IDENTITY_KEY, META_KEY, SEAL_KEY, START_KEY } from './keys.js';
import type { MarkContent } from './mark.js';
import { MarkFile } from './mark.js';
import type { Meta } from './meta.js';
import {
  decodeIdentity,
  decodeMeta,
  FORMAT_VERSION,
  FORMER_FORMAT_VERSION,
  recordChecksum,
} from './meta.js';
import type { Seal } from './seal.js';
import { decodeSeal, describeSeal, encodeSeal } from './seal.js';
import type { StartRecord } from './start-record.js';
import { decodeStart } from './start-record.js';

/** Reads the data directory's metadata record, and checks its format version and node id. */
export function readMeta(
  database: LevelDatabase,
  directory: string,
  nodeId: NodeId | undefined,
): Meta {
  const bytes = database.readNow(META_KEY);
  if (bytes === undefined) throw damaged("the record of the directory's node id is missing");
  const meta = decodeMeta(bytes);
  if (meta === undefined) throw damaged("the record of the directory's node id is damaged");
  if (meta.format !== FORMAT_VERSION && meta.format !== FORMER_FORMAT_VERSION) {
    throw new StorageError(
      'DATA_FORMAT_UNKNOWN',
      `data directory ${directory} has format ${meta.format}, but this raftd reads formats ` +
        `${FORMER_FORMAT_VERSION} and ${FORMAT_VERSION}: run the version that wrote it`,
    );
  }
  if (nodeId !== undefined && meta.nodeId !== nodeId) {
    throw new StorageError(
      'DATA_OF_OTHER_NODE',
      `data directory ${directory} belongs to node ${meta.nodeId}, not to ${nodeId}: ` +
        'correct the node id or use a different directory',
    );
  }
  return meta;
}

export function readMark(path: string): MarkContent {
  const content = MarkFile.read(path);
  if (content === undefined)
    throw damaged(`the file ${path}, which records the log's last write, is damaged`);
  return content;
}

export function readSeal(database: LevelDatabase): Seal {
  const bytes = database.readNow(SEAL_KEY);
  if (bytes === undefined) throw damaged("the log's checksum record is missing");
  const seal = decodeSeal(bytes);
  if (seal === undefined) throw damaged("the log's checksum record is damaged");
  return seal;
}

/**
 * Reads the record that describes the current snapshot and where the compacted log begins. Returns
 * undefined if there is no snapshot.
 */
export function readStart(database: LevelDatabase, seal: Seal): StartRecord | undefined {
  return readSealed(database, START_KEY, seal.start, decodeStart, 'record of the latest snapshot');
}

export function readIdentity(database: LevelDatabase, seal: Seal): ClusterIdentity | undefined {
  return readSealed(database, IDENTITY_KEY, seal.identity, decodeIdentity, 'cluster identity');
}

/**
 * Reads a record and verifies it against its `checksum` from the store summary (`Seal`). A checksum
 * of 0 means that the record must not exist.
 */
function readSealed<T>(
  database: LevelDatabase,
  key: Uint8Array,
  checksum: number,
  decode: (bytes: Uint8Array) => T | undefined,
  name: string,
): T | undefined {
  const bytes = database.readNow(key);
  if (bytes === undefined && checksum === 0) return undefined;
  const value = bytes === undefined ? undefined : decode(bytes);
  if (value === undefined || bytes === undefined || recordChecksum(bytes) !== checksum) {
    throw damaged(`the stored ${name} is damaged`);
  }
  return value;
}

/**
 * Throws if the log is behind the `MarkFile`, a file that records the log's last write. The log may
 * be ahead of that file, because the file is updated only after each LevelDB batch.
 */
export function assertNothingLost(seal: Seal, content: MarkContent): void {
  const mark = content.seal;
  // The `MarkFile` has two slots, each for the summary of one batch. If a slot is invalid, writing
  // it was interrupted. That write started only after its batch was synced, so the log must be at
  // least one batch ahead of the valid slot.
  const leastSequence = content.bothValid ? mark.sequence : mark.sequence + 1;
  if (seal.sequence < leastSequence) {
    throw damaged(
      `the end of the log is missing: it is at ${describeSeal(seal)}, but the file "mark", ` +
        "which records the log's last write, has " +
        (content.bothValid ? describeSeal(mark) : `a write after ${describeSeal(mark)}`),
    );
  }
  const isSame = encodeSeal(seal).equals(encodeSeal(mark));
  if (seal.sequence === mark.sequence && !isSame) {
    throw damaged(
      `the log is at ${describeSeal(seal)}, but the file "mark", which records the log's last ` +
        `write, has ${describeSeal(mark)}`,
    );
  }
  const { term, votedFor } = seal.hardState;
  const { term: markTerm, votedFor: markVote } = mark.hardState;
  if (term < markTerm)
    throw damaged(
      `the log is at term ${term}, but the file "mark", which records the log's last write, ` +
        `has term ${markTerm}`,
    );
  if (term === markTerm && markVote !== undefined && votedFor !== markVote) {
    throw damaged(
      `the log has a vote for ${votedFor ?? 'nobody'} in term ${term}, but the file "mark", ` +
        `which records the log's last write, has a vote for ${markVote}`,
    );
  }
}
