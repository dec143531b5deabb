import type { RandomStream } from '../../kernel/random.js';

export const BALANCER_ADDRESS = 'balancer:80';

/** A TCP load balancer. Until the storm is over it also picks nodes that are down or cut off. */
export class Balancer {
  #backends: readonly string[];
  readonly #random: RandomStream;

  constructor(backends: readonly string[], random: RandomStream) {
    this.#backends = backends;
    this.#random = random;
  }

  /** From now on, health checks pass for these nodes only. */
  keep(healthy: readonly string[]): void {
    this.#backends = healthy;
  }

  /** The node that a dial reaches. Undefined for any other address: a firewall drops the dial. */
  route(address: string): string | undefined {
    if (address !== BALANCER_ADDRESS) return undefined;
    return this.#backends[Math.floor(this.#random.next() * this.#backends.length)];
  }
}
