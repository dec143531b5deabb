import type { RandomStream } from '../../kernel/random.js';
import type { StormProfile } from '../storm/profile.js';

/**
 * Generates the latencies of one link. Each depends only on the profile, the seed, the link's name
 * and the number of earlier messages.
 */
export class Latency {
  readonly #profile: StormProfile;
  readonly #stream: RandomStream;
  readonly #onSlow: (() => void) | undefined;
  #isCalm = false;

  constructor(profile: StormProfile, stream: RandomStream, onSlow?: () => void) {
    this.#profile = profile;
    this.#stream = stream;
    this.#onSlow = onSlow;
  }

  /** Stops the `delay` fault on this link. */
  becomeCalm(): void {
    this.#isCalm = true;
  }

  /** Always draws both numbers, so that the k-th message gets the same ones in every run. */
  nextMs(): number {
    const { latencyMs, slowPercent, slowMs } = this.#profile;
    const [low, high] = latencyMs;
    const isSlow = this.#stream.percent(slowPercent) && !this.#isCalm;
    const share = this.#stream.next();
    if (!isSlow) return low + share * (high - low);
    this.#onSlow?.();
    return high + share * slowMs;
  }
}
