import { expect, test } from 'vitest';
import { allCommands, makeProgram } from '../src/raftctl/program/program.js';
import { StandardOutput } from '../src/raftctl/output/standard-output.js';
import { makeCommand } from '../src/raftd/flags.js';

const HEADER = `<!-- Generated: npx vitest run packages/cli/test/flags-page.test.ts -u -->

# Commands and flags

See [raftd](raftd.md) and [raftctl](raftctl.md) for the value syntax, limits and exit codes.
`;

/** The first command whose table has each row. */
const listedAt = new Map();

/** Describes a flag only once, unless a reference to that place would be as long. */
function flagsOf(command, usage) {
  const help = command.createHelp();
  const rowOf = (it) => `| \`${it.flags}\` | ${help.optionDescription(it)} |\n`;
  const earlier = command.options.map((it) => listedAt.get(rowOf(it))).find(Boolean);
  const same = command.options.filter((it) => earlier && listedAt.get(rowOf(it)) === earlier);
  const shared = same.length > 1 || command.options.length === 1 ? same : [];
  const rows = command.options.filter((it) => !shared.includes(it)).map(rowOf);
  for (const row of rows) if (!listedAt.has(row)) listedAt.set(row, usage);
  const table = rows.length === 0 ? '' : `\n| Flag | Meaning |\n| --- | --- |\n${rows.join('')}`;
  if (shared.length === 0) return `\n${table}`;
  const names = shared.map((it) => `\`${it.long}\``).join(', ');
  const [name] = /(?<= )[a-z -]*[a-z]/.exec(earlier);
  const anchor = earlier
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
  return ` For ${names}, see [\`${name}\`](#${anchor}).\n${table}`;
}

function section(command) {
  const usage = command
    .createHelp()
    .commandUsage(command)
    .replace(/ \[(options|command)\]/gi, '');
  const summary = command.description().replace(/^./, (first) => first.toUpperCase());
  return `\n## \`${usage}\`\n\n${summary}.${flagsOf(command, usage)}`;
}

test('docs/reference/flags.md matches the commands', async () => {
  const raftctl = allCommands(makeProgram(new StandardOutput()));
  const commands = raftctl.filter((it) => it.commands.length === 0 || it.parent === null);
  const page = HEADER + [makeCommand(), ...commands].map(section).join('');
  await expect(page).toMatchFileSnapshot('../../../docs/reference/flags.md');
});
