import { Argument, type Command } from 'commander';

import { tokenArgument } from '../arguments/kv-arguments.js';
import { outputTo } from '../output/output.js';
import { type GlobalOptions, withSession } from '../session/session.js';

export function addFenceCommand(program: Command, globals: () => GlobalOptions): void {
  const fence = program.command('fence').description('protect a resource with fencing tokens');
  fence
    .command('advance <RESOURCE> <ELECTION> <TOKEN>')
    .description(
      'make RESOURCE refuse tokens lower than TOKEN; exit code 4 if TOKEN is not current',
    )
    .action((resource: string, election: string, token: string) => {
      return advance(resource, election, tokenArgument(token), globals());
    });
  fence
    .command('sql')
    .addArgument(new Argument('<DATABASE>', 'the SQL dialect').choices(['postgres']))
    .description('print SQL that adds fencing token checks to a database; needs no cluster')
    .action(async () => {
      const { SCHEMA_SQL: sql } = await import('@raftd/fencing/postgres');
      const { stdout, output } = globals();
      await outputTo(stdout, output).text({ sql }, sql);
    });
}

function advance(
  resource: string,
  election: string,
  token: bigint,
  globals: GlobalOptions,
): Promise<void> {
  return withSession(globals, async ({ client, output }) => {
    await client.fenceAdvance(resource, election, token);
    const json = { resource, election, token: token.toString() };
    await output.value(json, `${resource} now refuses fencing tokens below ${token}`);
  });
}
