import type { StormProfile } from '../storm/profile.js';
import { RandomStream } from '../../kernel/random.js';

/**
 * Generates the latencies of one link. Each depends only on the profile, the seed, the link's name
 * and the number of earlier messages.
 */
export class Latency {
  readonly #profile: StormProfile;
  readonly #stream: RandomStream;
  #isCalm = false;

  constructor(profile: StormProfile, seed: number, way: string) {
    this.#profile = profile;
    this.#stream = new RandomStream(seed, way);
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
    return isSlow ? high + share * slowMs : low + share * (high - low);
  }
}
