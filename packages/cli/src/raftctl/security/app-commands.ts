import type { AuthStatus, Client } from '@raftd/client';
import { formatUrl, parseEndpoints, prefixOf, ROOTS } from '@raftd/client/internal';
import { normalizeEndpoints } from '@raftd/node/internal/values';
import { parseEndpoint } from '@raftd/protocol';
import { isLoopback } from '@raftd/transport';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { notice } from '../output/notice.js';
import { urlOf } from '../session/connect.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { LABEL } from './user-commands.js';

interface Flags {
  readonly label?: string;
  readonly address?: string;
  readonly adopt?: boolean;
}

const ADDRESS = [
  '--address <LIST>',
  "where workers reach the nodes, if not at the members' addresses or --endpoints",
] as const;

export function addAppCommands(program: Command, globals: () => GlobalOptions): void {
  const apps = program.command('app').description('give an application a namespace and a login');
  apps
    .command('add <NAME>')
    .description('add an application, and print its RAFTD_URL; it cannot be shown again')
    .option(...LABEL)
    .option(...ADDRESS)
    .option('--adopt', 'give it the keys and elections that already start with NAME/')
    .action((name: string, flags: Flags) => printUrl(globals(), name, flags, true));
  apps
    .command('url <NAME>')
    .description('print another RAFTD_URL, with a new token and the CAs that raftctl trusts')
    .option(...LABEL)
    .option(...ADDRESS)
    .action((name: string, flags: Flags) => printUrl(globals(), name, flags, false));
}

function printUrl(
  globals: GlobalOptions,
  app: string,
  flags: Flags,
  isNew: boolean,
): Promise<void> {
  const prefix = prefixOf(app === '/' ? '' : app, 'NAME');
  const given = flags.address && parseEndpoints(normalizeEndpoints(flags.address, '--address'));
  return withSession(globals, async ({ client, output }) => {
    const cluster = urlOf(globals);
    const addresses = given || (await addressesFor(client, cluster.addresses));
    const auth = await client.auth.status();
    const [{ enabled }, exists] = [auth, isApp(auth, app)];
    if (isNew && exists) refuse(`${app} exists; for another URL, run: raftctl app url ${app}`);
    if (!isNew && !exists) throw new ExitError(EXIT.notFound, `found no application '${app}'`);
    if (isNew && flags.adopt !== true) await refuseUsed(client, prefix);
    const options = { label: flags.label };
    const { id, token } = await client.auth[isNew ? 'addApp' : 'createToken'](app, options);
    // Without TLS, a client sends a token only to its own host, unless it has RAFTD_INSECURE.
    const hasLogin = enabled || cluster.isSecure || addresses.every(isLocal);
    const url = formatUrl({
      ...cluster,
      addresses,
      namespace: app,
      token: hasLogin ? token : undefined,
    });
    if (!enabled) notice('warning: authentication is off, so any client can use these names');
    await output.value({ app, id, url }, url);
  });
}

export function isApp({ users, roles }: AuthStatus, app: string): boolean {
  const hasRole = users.some(({ name, roles }) => name === app && roles.includes(app));
  const permissions = roles.find(({ name }) => name === app)?.permissions;
  return hasRole && permissions?.some((it) => it.prefix === `shards/${app}/`) === true;
}

const isLocal = (address: string): boolean => isLoopback(parseEndpoint(address)?.host ?? '');

/** The members' addresses, unless raftctl uses another one, such as a proxy's. */
async function addressesFor(client: Client, used: readonly string[]): Promise<readonly string[]> {
  const members = (await client.members.list()).members.map(({ address }) => address);
  return used.every((it) => isLocal(it) || members.includes(it)) ? members : used;
}

/** Another program's names must not become the application's by accident. */
async function refuseUsed(client: Client, prefix: string): Promise<void> {
  let used = (await client.listElections({ prefix, limit: 1 })).elections[0]?.election;
  for (const root of ['', ...ROOTS]) {
    for await (const { records } of client.range({ prefix: root + prefix }, { limit: 1 })) {
      used ??= records[0]?.keyText;
      break;
    }
  }
  if (used !== undefined) refuse(`'${used}' exists; use another name, or --adopt to include it`);
}

function refuse(message: string): never {
  throw new ExitError(EXIT.refused, message);
}
