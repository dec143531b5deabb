import type { Detector } from './bug.js';
import type { DetectionRequest, DetectionResult, OtherCatch, SeedRange } from './orders.js';

/** The checker that failed, and its message. */
export interface Noticed {
  readonly checker: string;
  readonly sentence: string;
  /** Checks that the failure is repeatable, and collects details for the report. */
  readonly lookCloser: () => Promise<Details> | Details;
}

export type Details = Pick<DetectionResult, 'isRepeatable' | 'trace'>;

/** Tries one seed after another, until one of the checkers in `orders.caughtBy` fails. */
export async function detectBySeeds(
  hunt: Detector,
  orders: DetectionRequest,
  { first, count }: SeedRange,
  trySeed: (seed: number) => Promise<Noticed | undefined> | Noticed | undefined,
): Promise<DetectionResult> {
  const startedAt = process.cpuUsage();
  const others: Record<string, OtherCatch> = {};
  let found: (Noticed & { readonly seed: number }) | undefined;
  let tried = 0;
  while (found === undefined && tried < count) {
    const seed = first + tried;
    const noticed = await trySeed(seed);
    tried += 1;
    if (noticed === undefined) continue;
    const { checker, sentence } = noticed;
    if (orders.caughtBy.includes(checker)) found = { ...noticed, seed };
    else {
      const known = others[checker] ?? { seed, sentence, times: 0 };
      others[checker] = { ...known, times: known.times + 1 };
    }
  }
  return {
    hunt,
    found: found !== undefined,
    tried,
    first,
    seed: found?.seed,
    checker: found?.checker,
    sentence: found?.sentence,
    cpuSeconds: cpuSecondsSince(startedAt),
    others,
    ...(orders.once === true ? {} : await found?.lookCloser()),
  };
}

export function cpuSecondsSince(startedAt: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(startedAt);
  return (user + system) / 1e6;
}
