// Reads and writes backup files. raftctl loads this without the rest of the node.

export { BackupReader } from './file-reader.js';
export {
  type BackupPart,
  type BackupSummary,
  encodeBackup,
  type Write,
  writeBackupFile,
} from './file-writer.js';
