import type { RandomStream } from '../../kernel/random.js';

export const BALANCER_ADDRESS = 'balancer:80';

/**
 * A simulated TCP load balancer. Until `keep` is called, it picks among all nodes, including those
 * that are down or unreachable.
 */
export class Balancer {
  #backends: readonly string[];
  readonly #random: RandomStream;

  constructor(backends: readonly string[], random: RandomStream) {
    this.#backends = backends;
    this.#random = random;
  }

  /** Restricts routing to these nodes, as if all others failed their health checks. */
  keep(healthy: readonly string[]): void {
    this.#backends = healthy;
  }

  /** Picks a node. Returns undefined for any other address, as if a firewall dropped the dial. */
  route(address: string): string | undefined {
    if (address !== BALANCER_ADDRESS) return undefined;
    return this.#backends[this.#random.whole(0, this.#backends.length - 1)];
  }
}
