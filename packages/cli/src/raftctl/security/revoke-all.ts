import type { Client } from '@raftd/client';
import {
  authFrom,
  command,
  controlCommand,
  coreOf,
  query,
  readSecretFile,
} from '@raftd/client/internal';
import type { Secret } from '@raftd/protocol';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { notice } from '../output/notice.js';
import { type GlobalOptions, withSession } from '../session/session.js';

/** How often the credentials are listed, while someone keeps creating more. */
const ROUNDS_MAX = 10;

interface Credential extends Pick<Secret, 'id' | 'kind'> {
  readonly user: string;
}

export function addRevokeAllCommand(users: Command, globals: () => GlobalOptions): void {
  users
    .command('revoke-all')
    .description('after a theft, revoke all passwords, and all API tokens but those of --keep')
    .option(
      '--keep <FILE>',
      "a file with a token or an application's URL, or a token's id (repeatable)",
      (value: string, others: string[] = []) => [...others, value],
    )
    .option('--yes', 'revoke them; without it, they are only listed')
    .action(({ keep = [], yes }: { keep?: string[]; yes?: boolean }) =>
      revokeAll(globals(), keep.map(tokenIdOf), yes === true),
    );
}

function tokenIdOf(value: string): string {
  if (/^[0-9a-f]{32}$/.test(value)) return value;
  const id = idIn(readSecretFile('--keep', value));
  if (id === undefined) throw new ExitError(EXIT.usage, `--keep: ${value} has no API token`);
  return id;
}

function idIn(text: string): string | undefined {
  return /raftd_([0-9a-f]{32})_/.exec(text)?.[1];
}

function revokeAll(
  globals: GlobalOptions,
  kept: readonly string[],
  isSure: boolean,
): Promise<void> {
  const own = authFrom(globals.settings.environment);
  if (own !== undefined && !('token' in own && kept.includes(idIn(own.token) ?? ''))) {
    const remedy = 'log in with the secret, a certificate, or a token that is in --keep';
    throw new ExitError(EXIT.usage, `that would revoke your own login; ${remedy}`);
  }
  return withSession(globals, async ({ client, output }) => {
    await assertAdmin(client);
    const others = async (): Promise<Credential[]> => {
      const all = await credentialsOf(client);
      const unknown = kept.find((id) => !all.some((it) => it.id === id));
      if (unknown !== undefined)
        throw new ExitError(EXIT.notFound, `--keep: found no token with the id ${unknown}`);
      return all.filter(({ id }) => !kept.includes(id));
    };
    const revoked: Credential[] = [];
    let left = await others();
    // Only a list without any shows that no stolen login has created another meanwhile.
    for (let round = 0; isSure && left.length > 0 && round < ROUNDS_MAX; round += 1) {
      for (const credential of left) await revoke(client, credential);
      revoked.push(...left);
      left = await others();
    }
    const shown = [
      ...revoked.map((it) => ({ ...it, state: 'revoked' })),
      ...left.map((it) => ({ ...it, state: 'valid' })),
    ];
    const rows = shown.map(({ user, kind, id, state }) => [user, kind, id, state]);
    await output.rows({ revoked, left }, ['USER', 'KIND', 'ID', 'STATE'], rows);
    if (left.length === 0) return;
    const message = isSure
      ? 'someone keeps creating credentials; remove the user whom the audit log names, and repeat'
      : 'revoked nothing; to revoke these, add --yes';
    throw new ExitError(EXIT.refused, message);
  });
}

/** Any other user sees only its own credentials, and so would find nothing to revoke. */
async function assertAdmin(client: Client): Promise<void> {
  const { enabled, roles } = await client.auth.status();
  const isAdmin = roles.some((role) => role.permissions.some(({ access }) => access === 'admin'));
  if (!isAdmin) throw new ExitError(EXIT.notPermitted, 'that needs the admin permission');
  if (!enabled)
    notice('warning: authentication is off, so anyone has access; run: raftctl auth enable');
}

/** `client.auth` neither shows nor removes passwords. */
async function credentialsOf(client: Client): Promise<Credential[]> {
  const { auth } = await query(coreOf(client).requests, 'auth-show', { type: 'auth-show' }, {});
  return auth.users.flatMap(({ name, secrets }) =>
    secrets.map(({ id, kind }) => ({ user: name, kind, id })),
  );
}

async function revoke(client: Client, { user, kind, id }: Credential): Promise<void> {
  const change = controlCommand({
    type: 'auth-change',
    action: 'secret-remove',
    name: user,
    roles: [],
    permissions: [],
    secret: { id, kind, digest: '' },
  });
  await command(coreOf(client).requests, 'done', change, {});
}
