import type { Option } from 'commander';
import { Command, Help } from 'commander';
import { addCalm, addCheckHistory, addDeterminism, addExplore, addPlanted } from './add-checks.js';
import { addReplay } from './add-replay.js';
import { addStorm } from './add-storm.js';
import { EXIT } from './exit-codes.js';
import { EXAMPLES } from './help.js';
import type { Dependencies } from './dependencies.js';
import { UsageError } from './usage-error.js';

export function simProgram(dependencies: Dependencies): Command {
  const program = new Command('npm run sim --')
    .description('Tests raftd in a deterministic simulation with injected faults.')
    .addHelpText('after', EXAMPLES)
    .showSuggestionAfterError()
    .configureHelp({ optionDescription })
    .helpCommand(false)
    .exitOverride();
  addStorm(program, dependencies);
  addReplay(program, dependencies);
  addExplore(program, dependencies);
  addPlanted(program, dependencies);
  addCheckHistory(program, dependencies);
  addDeterminism(program, dependencies);
  addCalm(program, dependencies);
  addHelp(program, dependencies);
  for (const command of program.commands) command.exitOverride();
  return program;
}

/**
 * Replaces Commander's `help` command, because that one does not say when its argument is an
 * unknown command.
 */
function addHelp(program: Command, { finish }: Dependencies): void {
  program
    .command('help')
    .description('display help for command')
    .argument('[COMMAND]')
    .action((name: string | undefined) => {
      const asked = program.commands.find((command) => command.name() === name);
      if (name !== undefined && asked === undefined) {
        const names = program.commands.map((command) => command.name()).join(', ');
        throw new UsageError('UNKNOWN_NAME', `help ${name}: expected one of ${names}`);
      }
      (asked ?? program).outputHelp();
      finish(EXIT.ok);
    });
}

function optionDescription(option: Option): string {
  return new Help().optionDescription(option).replace(/ ?\(default: false\)/, '');
}
