import { captureWarnings } from './expected-warnings.js';

// Tests of every project stop clusters and let leases expire on purpose.
captureWarnings('RAFTD_CLUSTER_UNREACHABLE', 'RAFTD_LEASES_EXPIRING');
