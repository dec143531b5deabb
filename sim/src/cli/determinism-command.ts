import type { Command } from 'commander';
import { checkDeterminism, type Determinism } from '../harnesses/replay/determinism.js';
import type { StormEngine } from '../harnesses/replay/engine.js';
import { type Dependencies, firstSeed, type RunSeed } from './dependencies.js';
import { EXIT } from './exit-codes.js';
import { countOption, seedAt, seedOption, SEEDS_MAX, showSeed } from './flags.js';
import type { Terminal } from './terminal.js';

const DETERMINISM_SEEDS = 200;

export function addDeterminism(program: Command, dependencies: Dependencies): void {
  const seeds = countOption('--seeds', 'N', 'number of seeds', SEEDS_MAX);
  program
    .command('determinism')
    .description('run each seed twice and report the first event that differs')
    .addOption(seeds.default(DETERMINISM_SEEDS))
    .addOption(seedOption())
    .action(async (flags: { readonly seeds: number; readonly seed?: number }) => {
      const { engine, terminal, finish } = dependencies;
      const request = { first: firstSeed(flags.seed, dependencies), seeds: flags.seeds };
      finish(await runDeterminism(request, engine, terminal));
    });
}

interface DeterminismRequest {
  readonly first: RunSeed;
  readonly seeds: number;
}

/** Runs each seed twice and compares the events. Resolves to the exit code. */
async function runDeterminism(
  { first, seeds }: DeterminismRequest,
  engine: StormEngine,
  terminal: Terminal,
): Promise<number> {
  terminal.print(`determinism: ${seeds} seeds from ${showSeed(first.seed)} (${first.origin})`);
  let events = 0;
  for (let index = 0; index < seeds; index += 1) {
    const seed = seedAt(first.seed, index);
    const verdict = await checkDeterminism(engine, engine.plan(seed));
    if (verdict.type === 'different') {
      terminal.print(describeDifference(seed, verdict));
      return EXIT.correctness;
    }
    events += verdict.events;
    terminal.progress(`${index + 1} of ${seeds} seeds are deterministic`);
  }
  terminal.print(`All ${seeds} seeds are deterministic (${events} events compared).`);
  return EXIT.ok;
}

function describeDifference(
  seed: number,
  { traceHashes, first }: Extract<Determinism, { type: 'different' }>,
): string {
  const hashes = traceHashes.map(showSeed).join(' and ');
  const lines = [`Seed ${showSeed(seed)} is not deterministic: its trace hashes are ${hashes}.`];
  if (first === undefined) {
    return [
      ...lines,
      'The events are equal, so the runs differ in something that is not traced.',
    ].join('\n');
  }
  lines.push(`The first difference is event ${first.event}:`);
  first.runs.forEach((run, at) => {
    lines.push('', `run ${at + 1}`, ...run.map((line) => `  ${line}`));
  });
  return lines.join('\n');
}
