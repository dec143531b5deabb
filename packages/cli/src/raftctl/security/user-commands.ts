import type { AuthStatus } from '@raftd/client';
import { readSecretFile } from '@raftd/client/internal';
import type { Command } from 'commander';

import { appendList } from '../arguments/option-values.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { changeAuth } from './auth-commands.js';
import { addRevokeAllCommand } from './revoke-all.js';

const PASSWORD_FLAG = '--new-password-file';
const PASSWORD_HELP = "file with the user's password, or '-' for stdin";

export const LABEL = ['--label <TEXT>', 'where the token is used, for "user list"'] as const;

export function addUserCommands(program: Command, globals: () => GlobalOptions): void {
  const users = program.command('user').description('manage users, passwords and API tokens');
  users
    .command('add <USER>')
    .description('add a user; a client certificate with the common name USER logs in as that user')
    .option('--role <ROLE>', 'grant a role (repeatable)', appendList)
    .option(`${PASSWORD_FLAG} <FILE>`, PASSWORD_HELP)
    .action((user: string, options: { role?: string[]; newPasswordFile?: string }) => {
      const { role: roles = [], newPasswordFile: file } = options;
      const password = file === undefined ? undefined : readSecretFile(PASSWORD_FLAG, file);
      return changeAuth(
        globals(),
        (auth) => auth.addUser({ name: user, roles, password }),
        { user, roles },
        `added user ${user}`,
      );
    });
  users
    .command('list')
    .alias('ls')
    .description('list users with their roles and tokens')
    .action(() => list(globals()));
  users
    .command('remove <USER>')
    .aliases(['rm', 'delete'])
    .description('remove a user; its certificates, password and tokens stop working')
    .action((user: string) =>
      changeAuth(globals(), (auth) => auth.removeUser(user), { user }, `removed user ${user}`),
    );
  users
    .command('grant <USER> <ROLE...>')
    .description('add roles to a user')
    .action((user: string, names: string[]) => {
      const roles = appendList(names.join());
      const line = `granted ${roles.join(', ')} to ${user}`;
      return changeAuth(globals(), (auth) => auth.grantRoles(user, roles), { user, roles }, line);
    });
  users
    .command('revoke <USER> <ROLE...>')
    .description('remove roles from a user')
    .action((user: string, names: string[]) => {
      const roles = appendList(names.join());
      const line = `revoked ${roles.join(', ')} from ${user}`;
      return changeAuth(globals(), (auth) => auth.revokeRoles(user, roles), { user, roles }, line);
    });
  addSecretCommands(users, globals);
  addRevokeAllCommand(users, globals);
}

function addSecretCommands(users: Command, globals: () => GlobalOptions): void {
  users
    .command('password <USER>')
    .alias('passwd')
    .description('set a password; clients that used the previous one lose access')
    .requiredOption(`${PASSWORD_FLAG} <FILE>`, PASSWORD_HELP)
    .action((user: string, options: { newPasswordFile: string }) => {
      const password = readSecretFile(PASSWORD_FLAG, options.newPasswordFile);
      const line = `updated the password of ${user}`;
      return changeAuth(globals(), (auth) => auth.setPassword(user, password), { user }, line);
    });
  users
    .command('token <USER>')
    .description('create an API token and print it; it cannot be shown again')
    .option(...LABEL)
    .action((user: string, { label }: { label?: string }) =>
      withSession(globals(), async ({ client, output }) => {
        const { id, token } = await client.auth.createToken(user, { label });
        await output.value({ user, id, token }, token);
      }),
    );
  users
    .command('revoke-token <USER> <ID>')
    .description('revoke an API token; "user list" shows the ids')
    .action((user: string, id: string) => {
      const line = `revoked a token of ${user}`;
      return changeAuth(globals(), (auth) => auth.revokeToken(user, id), { user }, line);
    });
}

function list(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { users } = await client.auth.status();
    const rows = users.flatMap(({ name, roles, hasPassword, tokenDetails: [first, ...others] }) => [
      [name, roles.join(',') || '-', hasPassword ? 'yes' : 'no', ...cellsOf(first)],
      ...others.map((token) => ['', '', '', ...cellsOf(token)]),
    ]);
    await output.rows({ users }, ['USER', 'ROLES', 'PASSWORD', 'TOKENS', 'CREATED', 'LABEL'], rows);
  });
}

function cellsOf(
  token?: AuthStatus['users'][number]['tokenDetails'][number],
): (string | undefined)[] {
  const { id, createdAtMs, label } = token ?? {};
  return [id, createdAtMs === undefined ? undefined : new Date(createdAtMs).toISOString(), label];
}
