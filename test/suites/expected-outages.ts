import { captureWarnings } from './expected-warnings.js';

// Tests of every project stop clusters on purpose.
captureWarnings('RAFTD_CLUSTER_UNREACHABLE');
