import { crc32 } from 'node:zlib';
import { BACKUP_TITLE as TITLE, type BackupHeader } from '@raftd/protocol';
import { BackupError } from './backup-error.js';

const TITLE_START = 'raftd snapshot ';
export const HEADER_BYTES_MAX: number = 1024 * 1024;

/** Marks a bbolt database, which is what etcd saves as a snapshot. */
const ETCD_MAGIC = Buffer.of(0xed, 0xda, 0x0c, 0xed);

const GZIP_MAGIC = Buffer.of(0x1f, 0x8b);

export interface FoundHeader {
  readonly header: BackupHeader;
  /** The file offset at which the header ends and the snapshot data begins. */
  readonly endsAt: number;
}

/** Parses the start of a file. @throws {BackupError} if the header is incomplete or damaged. */
export function decodeHeader(bytes: Buffer, file: string): FoundHeader {
  const title = bytes.toString('latin1', 0, TITLE.length);
  if (title !== TITLE) {
    if (bytes.subarray(16, 20).equals(ETCD_MAGIC)) {
      const advice = 'start etcd with it, then run `raftctl import etcd`';
      throw new BackupError('usage', `${file} is not a raftd backup but one of etcd: ${advice}`);
    }
    if (bytes.subarray(0, 2).equals(GZIP_MAGIC))
      throw new BackupError('usage', `${file} is not a raftd backup but a gzip file: run gunzip`);
    const isOther = title.startsWith(TITLE_START);
    const fact = isOther ? 'has an unknown format: use a newer raftctl' : 'is not a raftd backup';
    throw new BackupError(isOther ? 'refused' : 'usage', `${file} ${fact}`);
  }
  const lineEnd = bytes.indexOf('\n', TITLE.length) + 1;
  const endsAt = lineEnd + 4;
  const isWhole = lineEnd > 0 && endsAt <= bytes.length;
  if (!isWhole || bytes.readUInt32BE(lineEnd) !== crc32(bytes.subarray(0, lineEnd))) {
    throw damaged(file, 'its header');
  }
  const header = JSON.parse(bytes.toString('utf8', TITLE.length, lineEnd)) as BackupHeader;
  return { header, endsAt };
}

/** Creates the error for a damaged backup file. `where` names the damaged part. */
export function damaged(file: string, where: string): BackupError {
  const fact = `${file} is damaged: ${where} is corrupted or truncated`;
  return new BackupError('damaged', `${fact}; copy the file again or use another backup`);
}
