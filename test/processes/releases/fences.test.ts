// Opens the fences that each release stored. The tests of the SQL guards open their own.

import { describe } from 'vitest';

import { STORES } from '../../src/fixtures/stores.js';
import { useServer } from '../../suites/fencing/store-contract.js';
import { testStoredFences } from '../../suites/fencing/stored-fences.js';

describe.each(['level', 'redis', 'mongodb', 's3', 'files'] as const)('%s', (kind) => {
  const { server } = STORES[kind];
  const used = server && useServer(server.program, server.start);
  testStoredFences(kind, () => used?.server.url);
});
