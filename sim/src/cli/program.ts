import { Command, Help, type Option } from 'commander';
import { addCalm } from './calm-command.js';
import { addDeterminism } from './determinism-command.js';
import { addExplore } from './explore-command.js';
import { addCheckHistory } from './check-history-command.js';
import { addPlanted } from './planted-command.js';
import { addReplay } from './replay-command.js';
import { addStorm } from './storm-command.js';
import type { Dependencies } from './dependencies.js';
import { EXIT, UsageError } from './exit-codes.js';

/** The help text after the list of commands. */
const EXAMPLES = `
Try:
  npm run sim -- storm                         simulate 200 clusters under random faults
  npm run sim -- storm --seed 7 --seeds 5000   run 5000 seeds, starting at 7
  npm run sim -- replay 7 --trace              print every event of one run
  npm run sim -- replay 7 --html storm.html    draw the run as a sequence diagram
  npm run sim -- explore --scope elections     check every reachable election state
  npm run sim -- planted --class a             check that all class a mutants are detected
  npm run sim -- planted --bug M01             show how one mutant is detected
  npm run sim -- check-history FILE            check a history for linearizability

A failure prints a report and a replay command. Exit codes: 0 success, 1 failed gate, wrong state
count, missed mutant or undecided history, 2 usage error, 127 assertion or crash, 128 liveness
failure, 129 invariant violation.
`;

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
