import { expect, test } from 'vitest';
import { allCommands, makeProgram } from '../src/raftctl/program/program.js';
import { StandardOutput } from '../src/raftctl/output/standard-output.js';
import { makeCommand } from '../src/raftd/flags.js';

const HEADER = `<!-- Generated: npx vitest run packages/cli/test/flags-page.test.ts -u -->

# Commands and flags

See [raftd](raftd.md) and [raftctl](raftctl.md) for the value syntax, limits and exit codes.
`;

/** The first command with each long table of flags. */
const listedAt = new Map();

function section(command) {
  const help = command.createHelp();
  const usage = help.commandUsage(command).replace(/ \[(options|command)\]/gi, '');
  const summary = command.description().replace(/^./, (first) => first.toUpperCase());
  const rows = command.options.map((it) => `| \`${it.flags}\` | ${help.optionDescription(it)} |\n`);
  const table = rows.length === 0 ? '' : `\n| Flag | Meaning |\n| --- | --- |\n${rows.join('')}`;
  const same = listedAt.get(table);
  if (same === undefined && rows.length > 2) listedAt.set(table, usage);
  const flags = same === undefined ? `\n${table}` : ` It has the flags of \`${same}\`.\n`;
  return `\n## \`${usage}\`\n\n${summary}.${flags}`;
}

test('docs/reference/flags.md matches the commands', async () => {
  const raftctl = allCommands(makeProgram(new StandardOutput(), () => ''));
  const commands = raftctl.filter((it) => it.commands.length === 0 || it.parent === null);
  const page = HEADER + [makeCommand('0'), ...commands].map(section).join('');
  await expect(page).toMatchFileSnapshot('../../../docs/reference/flags.md');
});
