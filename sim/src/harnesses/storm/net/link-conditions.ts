import type { RandomStream } from '../../../kernel/random.js';
import type { FaultKind } from '../fault-kind.js';
import type { StormProfile } from '../profile.js';

/** What happens to one frame. `delayMs` is measured from the time of sending. */
export interface FrameFate {
  isLost: boolean;
  delayMs: number;
  /** The delay of a duplicate after the original, or undefined if there is no duplicate. */
  copyDelayMs: number | undefined;
}

/** The settings from the storm profile that apply to every link. */
export interface LinkProfile {
  readonly lowMs: number;
  readonly highMs: number;
  readonly slowMs: number;
  readonly slowPercent: number;
  readonly lossPercent: number;
  readonly duplicatePercent: number;
  readonly reorders: boolean;
}

export function linkProfileOf(profile: StormProfile): LinkProfile {
  const has = (kind: FaultKind): boolean => profile.faults.includes(kind);
  return {
    lowMs: profile.latencyMs[0],
    highMs: profile.latencyMs[1],
    slowMs: profile.slowMs,
    slowPercent: has('delay') ? profile.slowPercent : 0,
    lossPercent: has('drop') ? profile.lossPercent : 0,
    duplicatePercent: has('duplicate') ? profile.duplicatePercent : 0,
    reorders: has('reorder'),
  };
}

/**
 * Random conditions of one directed link. Every frame consumes the same draws, so the k-th frame is
 * independent of other links.
 */
export class LinkConditions {
  readonly #climate: LinkProfile;
  readonly #draws: RandomStream;
  readonly #onFault: (kind: FaultKind) => void;
  /** Reused for every frame, because the caller reads it immediately. */
  readonly #fate: FrameFate = { isLost: false, delayMs: 0, copyDelayMs: undefined };
  #isCalm = false;

  constructor(climate: LinkProfile, draws: RandomStream, onFault: (kind: FaultKind) => void) {
    this.#climate = climate;
    this.#draws = draws;
    this.#onFault = onFault;
  }

  get reorders(): boolean {
    return this.#climate.reorders && !this.#isCalm;
  }

  becomeCalm(): void {
    this.#isCalm = true;
  }

  /** The outcome for the next frame, valid until the next call. */
  next(): FrameFate {
    const draws = this.#draws;
    const { lossPercent, duplicatePercent } = this.#climate;
    const fate = this.#fate;
    const isLost = draws.percent(lossPercent);
    const isDoubled = draws.percent(duplicatePercent);
    const delayMs = this.latencyMs();
    const copyDelayMs = draws.between(0, 4 * this.#climate.highMs);
    fate.isLost = isLost && !this.#isCalm;
    fate.delayMs = delayMs;
    fate.copyDelayMs = isDoubled && !isLost && !this.#isCalm ? copyDelayMs : undefined;
    if (fate.isLost) this.#onFault('drop');
    if (fate.copyDelayMs !== undefined) this.#onFault('duplicate');
    return fate;
  }

  latencyMs(): number {
    const draws = this.#draws;
    const { lowMs, highMs, slowMs, slowPercent } = this.#climate;
    const isSlow = draws.percent(slowPercent);
    const share = draws.next();
    if (!isSlow || this.#isCalm) return lowMs + (highMs - lowMs) * share;
    this.#onFault('delay');
    return highMs + slowMs * share;
  }
}
