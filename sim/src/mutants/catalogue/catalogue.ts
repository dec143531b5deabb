import type { Mutant } from '../bug.js';
import { ANSWER_BUGS } from './answers.js';
import { CLIENT_BUGS } from './client.js';
import { COORDINATOR_BUGS } from './coordinator.js';
import { DIRECTED_BUGS } from './directed.js';
import { QUERY_BUGS } from './keys-and-queries.js';
import { LOCK_BUGS } from './locks-and-operators.js';
import { ONE_CHECKER_BUGS } from './one-checker.js';
import { ELECTION_BUGS } from './raft-elections.js';
import { MEMBER_BUGS } from './raft-members.js';
import { READ_BUGS } from './raft-reads.js';
import { REPLICATION_BUGS } from './raft-replication.js';
import { SNAPSHOT_BUGS } from './raft-snapshots.js';
import { PERMISSION_BUGS } from './permissions.js';
import { RECORD_BUGS } from './records.js';
import { RELAY_BUGS } from './relays.js';
import { SERVER_BUGS } from './server.js';
import { SERVER_MEMBER_BUGS } from './server-members.js';
import { STORAGE_BUGS } from './storage.js';

/**
 * All mutants (deliberate bugs) that the simulator detects. An id that starts with M or N marks a
 * bug that is described in the literature. P and D mark bugs that are specific to raftd.
 */
export const CATALOGUE: readonly Mutant[] = [
  ...ELECTION_BUGS,
  ...REPLICATION_BUGS,
  ...READ_BUGS,
  ...SNAPSHOT_BUGS,
  ...MEMBER_BUGS,
  ...STORAGE_BUGS,
  ...COORDINATOR_BUGS,
  ...LOCK_BUGS,
  ...QUERY_BUGS,
  ...ANSWER_BUGS,
  ...RECORD_BUGS,
  ...SERVER_BUGS,
  ...SERVER_MEMBER_BUGS,
  ...CLIENT_BUGS,
  ...ONE_CHECKER_BUGS,
  ...DIRECTED_BUGS,
  ...RELAY_BUGS,
  ...PERMISSION_BUGS,
];
