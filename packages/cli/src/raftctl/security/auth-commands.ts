import type { Auth } from '@raftd/client';
import type { Command } from 'commander';

import { type GlobalOptions, withSession } from '../session/session.js';

export function addAuthCommands(program: Command, globals: () => GlobalOptions): void {
  const auth = program.command('auth').description('turn authentication on or off');
  auth
    .command('status')
    .description('show whether authentication is on, and your user and roles')
    .action(() =>
      withSession(globals(), async ({ client, output }) => {
        const { enabled, user = null, users } = await client.auth.status();
        const roles = users.find(({ name }) => name === user)?.roles ?? [];
        const who = user === null ? 'anonymous' : `${user} (roles: ${roles.join(', ') || 'none'})`;
        await output.value(
          { enabled, user, roles },
          `authentication is ${enabled ? 'on' : 'off'}; you are ${who}`,
        );
      }),
    );
  auth
    .command('enable')
    .description(
      'require a login; if your certificate names an unknown user, create that user as an admin',
    )
    .action(() =>
      changeAuth(globals(), (it) => it.enable(), { enabled: true }, 'authentication is on'),
    );
  auth
    .command('disable')
    .description('allow every request; users and roles are kept')
    .action(() =>
      changeAuth(globals(), (it) => it.disable(), { enabled: false }, 'authentication is off'),
    );
}

/** Makes one change to the users, roles or authentication setting, and prints a confirmation. */
export function changeAuth(
  globals: GlobalOptions,
  change: (auth: Auth) => Promise<void>,
  json: object,
  line: string,
): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    await change(client.auth);
    await output.value(json, line);
  });
}
