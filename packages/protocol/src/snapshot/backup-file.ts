/**
 * The first line of a backup file. A JSON header line follows, then the CRC-32 of both lines, then
 * length-prefixed parts with a running checksum. See docs/internals/storage.md.
 */
export const BACKUP_TITLE = 'raftd snapshot 1\n';

export interface BackupHeader {
  /** The cluster id. */
  readonly cluster: string;
  /** The node that served the backup. */
  readonly node: string;
  /** The last log index that the state includes. */
  readonly index: number;
  /** The term of the log entry at `index`. */
  readonly term: number;
  readonly members: readonly { readonly id: string; readonly address: string }[];
  /** When the backup was taken, in ISO 8601 format. */
  readonly takenAt: string;
}

interface BackupSource extends Omit<BackupHeader, 'members' | 'takenAt'> {
  readonly configuration: Pick<BackupHeader, 'members'>;
}

export function backupHeader(source: BackupSource, takenAt: Date): BackupHeader {
  const { cluster, node, index, term } = source;
  const members = source.configuration.members.map(({ id, address }) => ({ id, address }));
  return { cluster, node, index, term, members, takenAt: takenAt.toISOString() };
}

export function encodeBackupHeader(header: BackupHeader, crc32: (bytes: Buffer) => number): Buffer {
  const lines = Buffer.from(`${BACKUP_TITLE}${JSON.stringify(header)}\n`);
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32BE(crc32(lines));
  return Buffer.concat([lines, checksum]);
}

/** Encodes a part's length and checksum, or 0 and the number of parts at the end of the file. */
export function backupPair(first: number, second: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeUInt32BE(first, 0);
  bytes.writeUInt32BE(second, 4);
  return bytes;
}
