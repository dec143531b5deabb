export { VALUE_BYTES_MAX as JOB_VALUE_BYTES_MAX } from './jobs.js';
export { Monitor } from './monitor.js';
export type { StatusDocument } from './views/status.js';
export type { BackupStatus } from './sources.js';
export { recoveryReason } from './recovery-pauses.js';
