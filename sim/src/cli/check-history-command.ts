import type { Command } from 'commander';
import type { Verdict } from '../checkers/linearizability/model.js';
import { checkHistoryText } from '../checkers/linearizability/report.js';
import type { Dependencies } from './dependencies.js';
import { EXIT, UsageError } from './exit-codes.js';
import { readText } from './files.js';
import type { Terminal } from './terminal.js';

export function addCheckHistory(program: Command, { terminal, finish }: Dependencies): void {
  program
    .command('check-history')
    .description('check a history file for linearizability')
    .argument('<FILE>', 'JSON lines; see docs/internals/simulator.md')
    .action((path: string) => finish(runCheckHistory(path, terminal)));
}

const CODES: Readonly<Record<Verdict['type'], number>> = {
  linearizable: EXIT.ok,
  undecided: EXIT.gate,
  'not-linearizable': EXIT.correctness,
};

/** Checks a history file for linearizability and returns the exit code. */
function runCheckHistory(path: string, terminal: Terminal): number {
  const report = judge(path);
  terminal.print(report.text);
  return CODES[report.verdict.type];
}

function judge(path: string): ReturnType<typeof checkHistoryText> {
  const text = readText(path);
  try {
    return checkHistoryText(text);
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'HistoryFileError') throw error;
    throw new UsageError('INVALID_FILE', `${path}: ${error.message}`);
  }
}
