/** What the monitor needs to read jobs from a node's own state. Not part of the public API. */
export {
  HISTORY_SIZE,
  historyKey,
  JOB_PREFIX,
  type JobHistoryEntry,
  type JobRecord,
  parseEntry,
  parseRecord,
  parseRequest,
  recordKey,
  requestPrefix,
  ticksLeft,
} from './recipes/jobs/records.js';
export { type JobElection, type JobStatus, jobStatus, fullHistory } from './recipes/jobs/status.js';
