import { addressOf } from '../node/identity.js';
import { IncarnationDials } from './incarnation-dials.js';
import { Links } from './links.js';
import type { PeerEnd, PeerSide } from './peer-end.js';
import type { PeerNetworkOptions } from './peer-ports.js';
import { RelayNetwork } from './relay-network.js';
import { Wire } from './wire.js';

/** The simulated network between nodes. Each pair of nodes has one `Wire` for each direction. */
export class PeerNetwork {
  readonly links: Links;
  readonly relays: RelayNetwork;
  readonly #options: PeerNetworkOptions;
  readonly #ends: readonly PeerEnd[];
  /** Indexed by sender, then by receiver. */
  readonly #wires: readonly (readonly Wire[])[];
  #isCalm = false;

  constructor(options: PeerNetworkOptions, ends: readonly PeerEnd[]) {
    this.#options = options;
    this.#ends = ends;
    this.links = new Links(ends.length);
    this.relays = new RelayNetwork({ ...options, links: this.links, nodes: ends });
    const around = { ...options, links: this.links };
    this.#wires = ends.map((from) => ends.map((to) => new Wire(from, to, around)));
  }

  /** Creates the connections for a new process of `from`. They dial only after `start`. */
  connect(from: PeerEnd, side: PeerSide): IncarnationDials {
    return new IncarnationDials(from, side, {
      ...this.#options,
      wiresTo: (address) => {
        const to = this.#ends.find(({ id }) => addressOf(id) === address);
        return to && { there: this.#wire(from, to), back: this.#wire(to, from) };
      },
      isCalm: () => this.#isCalm,
    });
  }

  /** Stops random faults between these nodes. */
  becomeCalm(positions: readonly number[]): void {
    this.#isCalm = true;
    this.relays.becomeCalm();
    for (const from of positions) {
      for (const to of positions) this.#wires[from]?.[to]?.becomeCalm();
    }
  }

  #wire(from: PeerEnd, to: PeerEnd): Wire {
    const wire = this.#wires[from.position]?.[to.position];
    if (wire === undefined) throw new Error(`no wire from ${from.id} to ${to.id}`);
    return wire;
  }
}
