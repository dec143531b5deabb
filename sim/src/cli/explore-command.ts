import { type Command, Option } from 'commander';
import {
  expectedCountsOf,
  SCOPE_NAMES,
  type ScopeName,
  describeCountMismatch,
} from '../harnesses/explore/scopes.js';
import type { Exploration, FoundViolation } from '../harnesses/explore/scope.js';
import type { Dependencies } from './dependencies.js';
import { EXIT, exitCodeOf } from './exit-codes.js';
import type { Explored, ExploreJob } from './explore-worker.js';
import { coresOption, jsonOption, oneOf } from './flags.js';
import { table, type Terminal } from './terminal.js';
import { runPool } from './worker-pool.js';

export function addExplore(program: Command, { terminal, finish }: Dependencies): void {
  const choices = ['all', ...SCOPE_NAMES] as const;
  const scope = new Option('--scope <NAME>', choices.join(' | ')).argParser(
    oneOf('--scope', choices),
  );
  program
    .command('explore')
    .description('check every reachable state within fixed bounds')
    .addOption(scope.default('all'))
    .option('--large', 'use wider bounds (slow)', false)
    .addOption(coresOption())
    .addOption(jsonOption())
    .action(async (flags: ExploreFlags) => {
      const scopes = flags.scope === 'all' ? SCOPE_NAMES : [flags.scope];
      finish(await runExplore({ ...flags, scopes }, terminal));
    });
}

interface ExploreFlags {
  readonly scope: 'all' | ScopeName;
  readonly large: boolean;
  readonly cores: number;
  readonly json: boolean;
}

interface ExploreRequest {
  readonly scopes: readonly ScopeName[];
  /** Uses larger bounds, which take hours instead of minutes. */
  readonly large: boolean;
  readonly cores: number;
  readonly json: boolean;
}

/** A search times out after one day. */
const LIMIT_MS = 86_400_000;
const WORKER = new URL('./explore-worker.js', import.meta.url);

/** Searches the chosen scopes exhaustively. Resolves to the exit code. */
async function runExplore(request: ExploreRequest, terminal: Terminal): Promise<number> {
  const startedCpu = process.cpuUsage();
  const results = await exploreAll(request, terminal);
  const { user, system } = process.cpuUsage(startedCpu);
  const cpuSeconds = (user + system) / 1e6;
  const explorations = results.map(({ exploration }) => exploration);
  terminal.print(describeExplorations(results, cpuSeconds, terminal));
  const changed = request.large ? [] : unlikeAllGolden(request.scopes, explorations);
  for (const sentence of changed) terminal.print(terminal.colors.bad(sentence));
  if (request.json) terminal.print(JSON.stringify(documentOf(explorations, cpuSeconds)));
  const [broken] = explorations.flatMap(({ violations }) => violations);
  if (broken !== undefined) return exitCodeOf(broken.invariant);
  const isWhole = explorations.every(({ exhausted }) => exhausted);
  return isWhole && changed.length === 0 ? EXIT.ok : EXIT.gate;
}

/** Returns a message for each scope whose counts differ from those expected in scopes.ts. */
function unlikeAllGolden(
  scopes: readonly ScopeName[],
  explorations: readonly Exploration[],
): readonly string[] {
  return scopes.flatMap((scope, at) => {
    const golden = expectedCountsOf(scope);
    const exploration = explorations[at];
    if (golden === undefined || exploration === undefined) return [];
    const sentence = describeCountMismatch(exploration, golden);
    return sentence === undefined ? [] : [sentence];
  });
}

async function exploreAll(
  { scopes, large, cores }: ExploreRequest,
  terminal: Terminal,
): Promise<readonly Explored[]> {
  const results: Explored[] = [];
  terminal.progress(`exploring ${scopes.join(', ')} …`);
  const jobs = scopes.map((scope): ExploreJob => ({ scope, size: large ? 'large' : 'ci' }));
  const explored = runPool<ExploreJob, Explored>(jobs, {
    worker: WORKER,
    cores: Math.min(cores, scopes.length),
    onLost: ({ scope }, { reason }) => ({ exploration: brokenOff(scope, reason), wallMs: 0 }),
    limitMs: LIMIT_MS,
  });
  for await (const result of explored) {
    results.push(result);
    terminal.progress(`explored ${results.length} of ${scopes.length} scopes`);
  }
  return results;
}

/** The result of a search that crashed, for example by running out of memory. */
function brokenOff(scope: string, reason: string): Exploration {
  return {
    scope,
    states: 0,
    transitions: 0,
    depth: 0,
    exhausted: false,
    frontierMax: 0,
    tableBytes: 0,
    violations: [{ invariant: 'crash', sentence: reason, trace: [] }],
  };
}

function describeExplorations(
  results: readonly Explored[],
  cpuSeconds: number,
  { colors }: Terminal,
): string {
  const rows = results.map(({ exploration, wallMs }) => [
    exploration.scope,
    exploration.states,
    exploration.transitions,
    exploration.depth,
    Math.round((exploration.transitions / wallMs) * 1_000),
    exploration.exhausted ? 'all' : 'NOT ALL',
    exploration.violations.length === 0 ? 'all hold' : 'VIOLATED',
  ]);
  const head = ['scope', 'states', 'transitions', 'depth', 'per second', 'visited', 'invariants'];
  const [heading = '', ...lines] = table([head, ...rows]);
  const states = results.reduce((sum, { exploration }) => sum + exploration.states, 0);
  return [
    '',
    colors.strong(heading),
    ...lines,
    '',
    ...results.flatMap(({ exploration }) =>
      exploration.violations.flatMap((violation) =>
        describeViolation(exploration.scope, violation),
      ),
    ),
    `${states} states in ${cpuSeconds.toFixed(1)} CPU seconds.`,
  ].join('\n');
}

function describeViolation(scope: string, violation: FoundViolation): readonly string[] {
  const { invariant, sentence, trace } = violation;
  const steps = trace.map((step, at) => `  ${String(at + 1).padStart(3)}  ${step}`);
  const way = `${invariant} in ${scope}; shortest counterexample, ${trace.length} steps:`;
  return [sentence, way, ...steps, ''];
}

/** The output of `explore --json`, summed over all scopes. */
function documentOf(explorations: readonly Exploration[], cpuSeconds: number) {
  const one = explorations.map(({ scope, states, transitions, depth, exhausted, violations }) => ({
    scope,
    states,
    exhausted,
    violations: violations.length,
    transitions,
    depth,
    broken: violations.map(({ invariant, sentence, trace }) => ({ invariant, sentence, trace })),
  }));
  const [first] = one;
  if (first !== undefined && one.length === 1) return { ...first, cpuSeconds };
  return {
    scope: 'all',
    states: one.reduce((sum, { states }) => sum + states, 0),
    exhausted: one.every(({ exhausted }) => exhausted),
    violations: one.reduce((sum, { violations }) => sum + violations, 0),
    cpuSeconds,
    scopes: one,
  };
}
