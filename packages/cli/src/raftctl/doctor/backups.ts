import type { BackupStatus } from '@raftd/monitor';
import { formatSize } from '@raftd/node/internal/values';

/** Extra time before a backup counts as overdue, because it may still be being written. */
const GRACE_MS = 60_000;

export function describeBackups(status: BackupStatus): { isLate: boolean; detail: string } {
  const { ageMs, intervalMs, sizeBytes, error } = status;
  const age =
    ageMs < 120_000 ? `${Math.round(ageMs / 1_000)} s` : `${Math.round(ageMs / 60_000)} min`;
  const newest =
    sizeBytes === null ? `none in ${age}` : `saved ${age} ago, ${formatSize(sizeBytes)}`;
  // A node saves its first default backup after a minute.
  const isMissing = sizeBytes === null && (!status.isInDataDirectory || ageMs > 2 * GRACE_MS);
  return {
    isLate: error !== null || isMissing || ageMs < 0 || ageMs > 2 * intervalMs + GRACE_MS,
    detail: error === null ? newest : `${newest}; the last attempt failed: ${error}`,
  };
}
