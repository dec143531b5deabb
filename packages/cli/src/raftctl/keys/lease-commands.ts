import { randomBytes } from 'node:crypto';

import type { LeaseRecord } from '@raftd/protocol';
import type { Command } from 'commander';

import { LIST_MAX, warnTruncated } from '../output/more.js';
import { jsonLease } from '../output/records.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { ttlOption } from '../arguments/lease-options.js';
import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';

export function addLeaseCommands(program: Command, globals: () => GlobalOptions): void {
  const lease = program.command('lease').description('manage leases');
  lease
    .command('grant')
    .description('create a lease and print its id')
    .addOption(ttlOption('the lease expires after this long without a renewal'))
    .option('--id <ID>', 'lease id (default: random)')
    .action((options: { ttl: number; id?: string }) => grant(options, globals()));
  lease
    .command('renew <ID>')
    .description('renew a lease once')
    .action((id: string) => renew(id, globals()));
  lease
    .command('revoke <ID>')
    .description('revoke a lease, delete its keys and end its leaderships and locks')
    .action((id: string) => revoke(id, globals()));
  lease
    .command('list')
    .alias('ls')
    .description('list all leases')
    .action(() => list(globals()));
  lease
    .command('show <ID>')
    .description('show a lease; exit code 3 if it does not exist')
    .action((id: string) => show(id, globals()));
}

function grant(options: { ttl: number; id?: string }, globals: GlobalOptions): Promise<void> {
  const id = options.id ?? randomBytes(16).toString('hex');
  return withSession(globals, async ({ client, output }) => {
    const { ttlMs } = await client.grantLease({ id, ttlMs: options.ttl });
    await output.value({ lease: id, ttlMs }, `${id} (${ttlMs} ms)`);
  });
}

function renew(id: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { ttlMs, ending } = await client.renewLease(id);
    await output.value(
      { lease: id, ttlMs, ending },
      `${id} (${ttlMs} ms${ending ? ', ending' : ''})`,
    );
    if (ending) throw new ExitError(EXIT.refused, `lease ${id} was revoked; it cannot be renewed`);
  });
}

function revoke(id: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { outcome, waitMs } = await client.revokeLease(id);
    const wait = `the lease's tokens are no longer valid; its locks are freed within ${waitMs} ms`;
    await output.value({ lease: id, outcome, waitMs }, outcome === 'ending' ? wait : 'revoked');
  });
}

const HEADINGS = ['LEASE', 'TTL MS', 'REMAINING MS', 'KEYS', 'GRANTS', 'ENDING'];

const rowOf = (lease: LeaseRecord): (string | number | boolean)[] => [
  lease.lease,
  lease.ttlMs,
  lease.remainingMs,
  lease.keys,
  lease.grants.map(({ election }) => election).join(',') || '-',
  lease.ending,
];

function list(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { leases, more } = await client.listLeases({ limit: LIST_MAX });
    await output.rows(leases.map(jsonLease), HEADINGS, leases.map(rowOf));
    if (more) warnTruncated(`${leases.length} leases; use \`lease show ID\` for others`);
  });
}

function show(id: string, globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const lease = await client.showLease(id);
    if (lease === undefined) throw new ExitError(EXIT.notFound, `lease ${id} does not exist`);
    await output.rows(jsonLease(lease), HEADINGS, [rowOf(lease)]);
  });
}
