import type { Client, ConfigurationMember, MemberList, NewMember } from '@raftd/client';
import {
  ADDRESS_RULE,
  isWildcard,
  NODE_ID_PATTERN,
  NODE_ID_RULE,
  parseAddress,
  parseHostPort,
  shellWord,
} from '@raftd/node/internal/values';
import { isLoopback } from '@raftd/transport';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { tlsOf } from '../session/connect.js';
import { type GlobalOptions, withSession } from '../session/session.js';

export function addMemberCommands(program: Command, globals: () => GlobalOptions): void {
  const member = program.command('member').description('manage cluster members');
  member
    .command('list')
    .alias('ls')
    .description('list voters and learners')
    .action(() => change(globals(), (client) => client.members.list()));
  member
    .command('add <ID> <HOST:PORT>')
    .description('add a node; start it with --join, and it votes once it has caught up')
    .action(async (id: string, address: string) => {
      const member = { id: nodeId(id), address: reachable(address) };
      await change(globals(), (client) => client.members.add(member));
      printStartCommand(member, globals());
    });
  member
    .command('replace <OLD> <ID> <HOST:PORT>')
    .description('add a node, and remove OLD when the new node becomes a voter')
    .action(async (old: string, id: string, address: string) => {
      const member = { id: nodeId(id), address: reachable(address) };
      await change(globals(), (client) => client.members.replace(old, member));
      printStartCommand(member, globals());
    });
  member
    .command('remove <ID>')
    .description('remove a node; its process exits with code 13')
    .option('--force', 'remove it even if the remaining live nodes are not a quorum')
    .action((id: string, options: { force?: boolean }) =>
      change(globals(), (client) => client.members.remove(id, { force: options.force === true })),
    );
  member
    .command('promote <ID>')
    .description('promote a caught-up learner to voter (normally automatic)')
    .action((id: string) => change(globals(), (client) => client.members.promote(id)));
}

/** Runs a membership request and prints the resulting members. */
function change(
  globals: GlobalOptions,
  ask: (client: Client) => Promise<MemberList>,
): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { cluster, members, settled } = await ask(client);
    await output.rows(
      { cluster, settled, members: members.map(jsonMember) },
      ['NODE', 'ADDRESS', 'ROLE', 'JOINED', 'REPLACES'],
      members.map((member) => {
        const { id, address, role, replaces } = member;
        return [id, address, role, hasJoined(member) ? 'yes' : 'not yet', replaces];
      }),
    );
  });
}

function jsonMember(member: ConfigurationMember): object {
  const { id, address, role, replaces = null } = member;
  return { id, address, role, joined: hasJoined(member), replaces };
}

/** False for a member that was added but has never started. */
function hasJoined({ incarnation }: ConfigurationMember): boolean {
  return incarnation !== '';
}

function printStartCommand({ id, address }: NewMember, globals: GlobalOptions): void {
  const { endpoints } = globals;
  const isTls = tlsOf(globals) !== undefined;
  const isLocal = isLoopback(parseHostPort(address)?.host ?? '');
  // Nodes on one machine, as in development, keep their data apart in the working directory.
  const place = isLocal ? '' : ' --data-dir /var/lib/raftd';
  const command = `raftd --id ${id}${place} --advertise ${shellWord(address)} --join`;
  const files = process.env['RAFTD_SECRET_FILE']
    ? '--secret-file raftd.secret'
    : `--tls-ca tls/ca.crt --tls-cert tls/${id}.crt --tls-key tls/${id}.key`;
  const insecure = isLocal ? '' : ' --insecure';
  const rest = isTls
    ? `${shellWord(endpoints.replace('ws://', 'wss://'))} ${files}`
    : shellWord(endpoints) + insecure;
  process.stderr.write(`start the new node with: ${command} ${rest}\n`);
}

/** Validates a node id in the same way as `raftd --id`. */
function nodeId(id: string): string {
  if (NODE_ID_PATTERN.test(id)) return id;
  throw new ExitError(EXIT.usage, `'${id}' is not a node id: ${NODE_ID_RULE}`);
}

function reachable(text: string): string {
  const address = parseAddress(text);
  if (address === undefined) {
    throw new ExitError(
      EXIT.usage,
      `'${text}' is not a node address: ${ADDRESS_RULE} and no URL path`,
    );
  }
  if (!isWildcard(address)) return address;
  const advice = 'give the HOST:PORT at which others reach the node';
  throw new ExitError(EXIT.usage, `${address} is a wildcard; ${advice}`);
}
