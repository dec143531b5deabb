import type { WorldProfile } from './profile.js';
import { RandomStream } from './random.js';

/** Whether the network loses, delays or duplicates one message. */
export interface MessageFate {
  readonly lost: boolean;
  readonly arrivesMs: number;
  /** When a second copy arrives, if there is one. */
  readonly copyArrivesMs: number | undefined;
}

/**
 * Random network and disk behavior, with one stream per link and disk. Calm mode keeps latencies
 * but stops losses, for liveness checks.
 */
export class NetworkConditions {
  readonly #profile: WorldProfile;
  /** The arrival time of the latest message on each link. */
  readonly #arrivalsMs = new Map<string, number>();
  readonly #streams = new Map<string, RandomStream>();
  #calm = false;

  constructor(profile: WorldProfile) {
    this.#profile = profile;
  }

  /** Stops message loss, long delays, and the duplication of messages and fetched snapshots. */
  becomeCalm(): void {
    this.#calm = true;
  }

  fateOf(from: string, to: string, sentMs: number): MessageFate {
    const link = `link/${from}/${to}`;
    const stream = this.stream(link);
    const { lossPercent, duplicatePercent, inOrder } = this.#profile;
    // Always draw all numbers, so that a link's k-th message gets the same ones in every run.
    const isLost = stream.percent(lossPercent) && !this.#calm;
    const isDoubled = stream.percent(duplicatePercent) && !this.#calm;
    const drawnMs = sentMs + this.#latencyMs(stream);
    const copyMs = sentMs + this.#latencyMs(stream);
    const arrivesMs = inOrder ? Math.max(drawnMs, this.#arrivalsMs.get(link) ?? 0) : drawnMs;
    if (!isLost) this.#arrivalsMs.set(link, arrivesMs);
    return { lost: isLost, arrivesMs, copyArrivesMs: isDoubled ? copyMs : undefined };
  }

  writeMs(node: string): number {
    const [low, high] = this.#profile.writeMs;
    return this.stream(`disk/${node}`).between(low, high);
  }

  snapshotMs(node: string): number {
    const [low, high] = this.#profile.snapshotMs;
    return this.stream(`snapshot/${node}`).between(low, high);
  }

  isFetchedTwice(node: string): boolean {
    const isDoubled = this.stream(`fetch/${node}`).percent(this.#profile.duplicatePercent);
    return isDoubled && !this.#calm;
  }

  stream(name: string): RandomStream {
    const known = this.#streams.get(name);
    if (known !== undefined) return known;
    const stream = new RandomStream(this.#profile.seed, name);
    this.#streams.set(name, stream);
    return stream;
  }

  #latencyMs(stream: RandomStream): number {
    const { latencyMs, slowPercent, slowMs } = this.#profile;
    const slow = stream.percent(slowPercent);
    const usual = stream.between(latencyMs[0], latencyMs[1]);
    const long = stream.between(latencyMs[1], latencyMs[1] + slowMs);
    return slow && !this.#calm ? long : usual;
  }
}
