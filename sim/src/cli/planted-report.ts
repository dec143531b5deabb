import type { BugOutcome, DetectionResult, Mutant } from '../mutants/index.js';
import { worldOf } from '../mutants/index.js';
import { showSeed } from './arguments.js';
import type { Colors } from './colors.js';
import { planFlags } from './plan-flags.js';

/**
 * Describes how a deliberately injected bug was detected: the checker, its message and the command
 * that reproduces the failure.
 */
export function describeCatch(bug: Mutant, { hunts }: BugOutcome, paint: Colors): string {
  return hunts.flatMap((hunt) => storyOf(bug, hunt, paint)).join('\n');
}

function storyOf(bug: Mutant, hunt: DetectionResult, paint: Colors): readonly string[] {
  const { found, checker, sentence, trace } = hunt;
  // Only storms have a command that replays a single seed.
  const seed = hunt.hunt === 'storm' ? hunt.seed : undefined;
  if (!found || checker === undefined) return [];
  const said = sentence?.startsWith(`${checker}: `) ? sentence : `${checker}: ${sentence ?? ''}`;
  return [
    '',
    paint.bad(`${hunt.hunt.replace(':', ' ')}: ${said}`),
    ...(seed === undefined ? [] : [`  repeat  ${paint.strong(repeatOf(bug, seed))}`]),
    ...(trace ?? []).map((step) => `  ${step}`),
  ];
}

function repeatOf(bug: Mutant, seed: number): string {
  if (bug.directed !== undefined) return `npm run sim -- planted --bug ${bug.id}`;
  const flags = planFlags(worldOf(bug)).join(' ');
  return `npm run sim -- storm --bug ${bug.id} --seeds 1 --seed ${showSeed(seed)} ${flags}`;
}

/** Explains a missed mutant: which searches ran, and which other checkers failed. */
export function describeMiss({ id, broken, hunts }: BugOutcome): readonly string[] {
  const lines = hunts
    .filter(({ found }) => !found)
    .map(({ hunt, tried, first, others }) => {
      const found = Object.entries(others).map(([checker, count]) => nameOther(checker, count));
      const rest =
        found.length === 0 ? 'no checker failed' : `other checkers failed: ${found.join(', ')}`;
      const where = first === undefined ? `${tried} states` : `${tried} seeds from ${first}`;
      return `${id}: missed by ${hunt} in ${where}; ${rest}`;
    });
  return broken === undefined ? lines : [...lines, `${id}: ${broken}`];
}

function nameOther(checker: string, { times, seed }: DetectionResult['others'][string]): string {
  return `${checker} ${times}×${seed === undefined ? '' : ` (first at seed ${seed})`}`;
}
