import { once } from 'node:events';
import { createInterface } from 'node:readline';

import type * as library from '@raftd/client';

import type { Candidacy } from './worker.js';

// A raftd worker. worker.ts describes its input and output.

const candidacy = JSON.parse(process.argv[2] as string) as Candidacy;
const { addresses, clientOptions, election, ttlMs, graceMs } = candidacy;
const { connect } = (await import(candidacy.clientModule ?? '@raftd/client')) as typeof library;
const input = createInterface(process.stdin)
  .on('close', () => process.exit())
  .on('line', (line) => {
    if (line === 'throw') throw new Error('an error outside the body');
  });
const client = await connect(addresses, clientOptions);
process.stdout.write('connected\n');
await client.election(election).run({ ttlMs, graceMs }, async () => {
  process.stdout.write('leading\n');
  await once(input, 'line');
});
