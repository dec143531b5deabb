import { environmentProblem } from '@raftd/client/internal/environment';
import { BackupError, enableFileSync } from '@raftd/node/internal/values';
import { CommanderError } from 'commander';
import { printable, printableLines } from '@raftd/protocol';

import { EXIT } from '../exit-codes.js';
import { assertUtf8Arguments, normalizeArguments } from './program/command-line.js';
import { ExitError, exitCodeOf, Interrupted } from './exit.js';
import { withFlagName } from './program/flag-names.js';
import { allCommands, makeProgram } from './program/program.js';
import { StandardOutput } from './output/standard-output.js';
import { withHint } from './program/usage-hints.js';

/**
 * Runs the command in `process.argv`. A failure prints to stderr and sets a documented exit code.
 */
export async function runRaftctl(): Promise<void> {
  const stdout = new StandardOutput();
  try {
    await enableFileSync();
    await run(stdout);
  } catch (error) {
    process.stderr.write(`raftctl: ${withoutTokens(describe(error))}\n`);
    process.exitCode = exitCodeOf(error);
  }
  if (stdout.isStuck) process.exit();
}

async function run(stdout: StandardOutput): Promise<void> {
  const args = process.argv.slice(2);
  assertUtf8Arguments(args);
  const problem = environmentProblem(process.env);
  if (problem !== undefined) throw new ExitError(EXIT.usage, problem);
  const program = makeProgram(stdout);
  const commands = allCommands(program);
  // Collect Commander's help text and print it later with `stdout.write`, so that a failed write is
  // reported.
  const help: string[] = [];
  for (const command of commands) {
    command.configureOutput({
      writeOut: (text) => help.push(text),
      outputError: (text, write) =>
        write(withoutTokens(printableLines(withHint(command.name(), text, args)))),
    });
  }
  try {
    await program.parseAsync(normalizeArguments(args, commands), { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    process.exitCode = error.exitCode === 0 ? EXIT.ok : EXIT.usage;
    await stdout.write(help.join(''));
  }
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return printable(String(error));
  if ([ExitError, Interrupted, BackupError].some((type) => error instanceof type))
    return printable(error.message);
  if ('code' in error) return printable(`${withFlagName(error)} (${String(error.code)})`);
  return printableLines(String(error.stack));
}

/** An error can quote an argument, and a URL can be passed in the wrong place. */
function withoutTokens(text: string): string {
  return text.replaceAll(/(?<=raftd_[0-9a-f]{32}_)[0-9a-f]+/g, '***');
}
