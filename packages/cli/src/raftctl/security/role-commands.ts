import type { RolePermission } from '@raftd/client';
import { shownPermission } from '@raftd/client/internal';
import { jobPermissions } from '@raftd/jobs';
import { type Access, ACCESSES } from '@raftd/protocol';
import type { Command } from 'commander';

import { EXIT } from '../../exit-codes.js';
import { ExitError } from '../exit.js';
import { type GlobalOptions, withSession } from '../session/session.js';
import { changeAuth } from './auth-commands.js';

type PermissionFlags = Readonly<Partial<Record<Access, true | readonly string[]>>> & {
  readonly job?: readonly string[];
};

export function addRoleCommands(program: Command, globals: () => GlobalOptions): void {
  const roles = program.command('role').description('manage roles and their permissions');
  withPermissions(roles.command('add <ROLE>'))
    .description('add a role')
    .action((role: string, flags: PermissionFlags) => {
      const permissions = permissionsOf(flags);
      return changeAuth(
        globals(),
        (auth) => auth.addRole(role, permissions),
        { role, permissions },
        `added role ${role}`,
      );
    });
  roles
    .command('list')
    .alias('ls')
    .description('list roles with their permissions')
    .action(() => list(globals()));
  for (const [name, method, description] of [
    ['grant', 'grantPermissions', 'add permissions to a role'],
    ['revoke', 'revokePermissions', 'remove permissions from a role'],
  ] as const) {
    withPermissions(roles.command(`${name} <ROLE>`))
      .description(description)
      .action((role: string, flags: PermissionFlags) => {
        const permissions = permissionsOf(flags);
        if (permissions.length === 0)
          throw new ExitError(EXIT.usage, `give at least one of --${ACCESSES.join(', --')}, --job`);
        return changeAuth(
          globals(),
          (auth) => auth[method](role, permissions),
          { role, permissions },
          `updated role ${role}`,
        );
      });
  }
  roles
    .command('remove <ROLE>')
    .aliases(['rm', 'delete'])
    .description('delete a role and revoke it from all users')
    .action((role: string) =>
      changeAuth(globals(), (auth) => auth.removeRole(role), { role }, `removed role ${role}`),
    );
}

function withPermissions(command: Command): Command {
  return command
    .option('--read <PREFIX>', 'read and watch keys (repeatable)', appendPrefix)
    .option('--write <PREFIX>', 'put and delete keys (repeatable)', appendPrefix)
    .option('--observe <PREFIX>', 'see elections and locks (repeatable)', appendPrefix)
    .option('--campaign <PREFIX>', 'see and hold elections and locks (repeatable)', appendPrefix)
    .option(
      '--operate <PREFIX>',
      'see, evict, transfer, pause and configure elections (repeatable)',
      appendPrefix,
    )
    .option('--job <NAME>', 'run exactly this scheduled job (repeatable)', appendPrefix)
    .option('--monitor', 'read metrics and list leases')
    .option('--backup', 'save backups, which contain all data')
    .option('--admin', 'do everything')
    .addHelpText('after', "\nA prefix has no wildcards. The empty prefix '' matches every name.");
}

function appendPrefix(prefix: string, earlier: readonly string[] = []): readonly string[] {
  if (prefix.endsWith('*')) {
    process.stderr.write('raftctl: warning: * in a prefix is not a wildcard; leave it out\n');
  }
  return [...earlier, prefix];
}

function permissionsOf(flags: PermissionFlags): readonly RolePermission[] {
  const ofJobs = (flags.job ?? []).flatMap(jobPermissions).map(shownPermission);
  const plain = ACCESSES.flatMap((access): RolePermission[] => {
    const given = flags[access] ?? [];
    return given === true ? [{ access }] : given.map((prefix) => ({ access, prefix }));
  });
  return [...plain, ...ofJobs];
}

function scopeOf({ prefix, election, key = election, range }: RolePermission): string | undefined {
  if (key !== undefined) return `(only ${key})`;
  if (range === undefined) return prefix === '' ? '(all)' : prefix;
  return `(from ${range.start}${range.end === undefined ? '' : ` to before ${range.end}`})`;
}

function list(globals: GlobalOptions): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    const { roles } = await client.auth.status();
    const rows = roles.flatMap(({ name, permissions }) =>
      permissions.length === 0
        ? [[name, '-', '-']]
        : permissions.map((one) => [name, one.access, scopeOf(one)]),
    );
    await output.rows({ roles }, ['ROLE', 'PERMISSION', 'PREFIX'], rows);
  });
}
