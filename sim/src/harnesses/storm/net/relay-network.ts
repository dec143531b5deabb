import type { DialClient } from '@raftd/server';
import type { EventQueue } from '../../../kernel/event-queue.js';
import { RandomStream } from '../../../kernel/random.js';
import { Duplex } from '../../workload/duplex.js';
import type { Listeners } from '../listeners.js';
import { addressOf } from '../node/identity.js';
import type { StormPlan } from '../plan.js';
import type { Links } from './links.js';
import type { PeerEnd } from './peer-end.js';

/**
 * Nodes open connections to each other to relay client requests. This is the chance that a cut link
 * closes such a connection only at the target node, without the relaying node noticing.
 */
const HALF_OPEN_PERCENT = 60;

export interface RelayNetworkOptions {
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  readonly listeners: Listeners;
  readonly links: Links;
  readonly nodes: readonly PeerEnd[];
}

interface Route {
  readonly from: PeerEnd;
  readonly to: PeerEnd;
  readonly cable: Duplex;
}

/** The connections that nodes open to relay clients. They are cut with the links between nodes. */
export class RelayNetwork {
  readonly #options: RelayNetworkOptions;
  readonly #routes: Route[] = [];
  readonly #random: RandomStream;
  #isCalm = false;

  constructor(options: RelayNetworkOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.plan.seed, 'relays');
    options.links.onChange = () => {
      for (const route of this.#routes) this.#followLinks(route);
    };
  }

  dialerOf(from: PeerEnd): DialClient {
    return ({ address }, hello, handlers) => {
      const { cable } = this.#route(from, address);
      const wire = cable.dial({ address, hello, handlers }, from.process);
      return {
        send: (requests) => wire.send(requests),
        close: () => wire.close(),
        bufferedBytes: () => 0,
      };
    };
  }

  processEnded(node: PeerEnd): void {
    for (const { from, cable } of this.#routes) if (from === node) cable.clientVanished();
  }

  becomeCalm(): void {
    this.#isCalm = true;
    for (const { cable } of this.#routes) cable.becomeCalm();
  }

  #route(from: PeerEnd, address: string): Route {
    const { nodes, plan } = this.#options;
    const to = nodes.find(({ id }) => addressOf(id) === address);
    if (to === undefined) throw new Error(`assertion failed: no node has the address ${address}`);
    const known = this.#routes.find((route) => route.from === from && route.to === to);
    if (known !== undefined) return known;
    const cable = new Duplex({ ...this.#options, client: from.id, address });
    const route = { from, to, cable };
    this.#routes.push(route);
    this.#followLinks(route);
    if (this.#isCalm) cable.becomeCalm();
    return route;
  }

  #followLinks({ from, to, cable }: Route): void {
    const { links } = this.#options;
    const isCut =
      links.isCut(from.position, to.position) || links.isCut(to.position, from.position);
    if (!isCut) cable.mend();
    else if (cable.cut() && this.#random.percent(HALF_OPEN_PERCENT)) cable.closeAtServer();
  }
}
