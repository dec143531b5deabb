import type { Detector } from './bug.js';
import type { DetectionRequest, DetectionResult, OtherFailure, SeedRange } from './detection.js';

/** The checker that failed, and its message. */
export interface Detection {
  readonly checker: string;
  readonly sentence: string;
  /** Checks that the failure is repeatable, and collects details for the report. */
  readonly collectDetails: () => Promise<DetectionDetails> | DetectionDetails;
}

/** Whether a failure repeats, and the trace that leads to it. */
export type DetectionDetails = Pick<DetectionResult, 'isRepeatable' | 'trace'>;

/** Tries one seed after another, until one of the checkers in `request.caughtBy` fails. */
export async function detectBySeeds(
  detector: Detector,
  request: DetectionRequest,
  { first, count }: SeedRange,
  trySeed: (seed: number) => Promise<Detection | undefined> | Detection | undefined,
): Promise<DetectionResult> {
  const startedAt = process.cpuUsage();
  const others: Record<string, OtherFailure> = {};
  let found: (Detection & { readonly seed: number }) | undefined;
  let tried = 0;
  while (found === undefined && tried < count) {
    const seed = first + tried;
    const detection = await trySeed(seed);
    tried += 1;
    if (detection === undefined) continue;
    const { checker, sentence } = detection;
    if (request.caughtBy.includes(checker)) found = { ...detection, seed };
    else {
      const known = others[checker] ?? { seed, sentence, times: 0 };
      others[checker] = { ...known, times: known.times + 1 };
    }
  }
  return {
    detector,
    found: found !== undefined,
    tried,
    first,
    seed: found?.seed,
    checker: found?.checker,
    sentence: found?.sentence,
    cpuSeconds: cpuSecondsSince(startedAt),
    others,
    ...(request.once === true ? {} : await found?.collectDetails()),
  };
}

export function cpuSecondsSince(startedAt: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(startedAt);
  return (user + system) / 1e6;
}
