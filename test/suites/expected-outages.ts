import { captureWarnings } from './expected-warnings.js';

// Tests of every project stop clusters, let leases expire and return from bodies on purpose.
captureWarnings('RAFTD_CLUSTER_UNREACHABLE', 'RAFTD_LEASES_EXPIRING', 'RAFTD_RETURNED_AT_ONCE');
