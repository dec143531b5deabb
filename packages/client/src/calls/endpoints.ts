import type { LeaderHint, MemberAddress, Welcome } from '@raftd/protocol';
import { invalidArgument } from '../errors.js';

export type NodeId = MemberAddress['id'];
export type Term = LeaderHint['term'];

const ADDRESS = /^(\[[^\]]+\]|[^\s:/[\]]+):(\d{1,5})$/;
/** A leading `ID=` is dropped, so that a `--peers` list also works as a list of endpoints. */
const ENDPOINT = /^(?:[\w.-]+=)?(?:([a-z]+):\/\/)?([^/?#]+)(\/[^\s?#]*)?$/i;

/**
 * Parses comma-separated endpoints, each `HOST:PORT` or `ws://HOST[:PORT][/PATH]`, into
 * `HOST:PORT[/PATH]`. Throws INVALID_ARGUMENT, naming the endpoint that is malformed.
 */
export function parseEndpoints(endpoints: string | readonly string[]): readonly string[] {
  const texts: unknown = typeof endpoints === 'string' ? [endpoints] : endpoints;
  if (!isTexts(texts)) {
    throw invalidArgument('endpoints', 'must be a string, an array of strings or { endpoints }');
  }
  const parts = texts
    .flatMap((text) => text.split(','))
    .map((text) => text.trim())
    .filter((text) => text !== '');
  if (parts.length === 0) throw invalidArgument('endpoints', 'names no address');
  return [...new Set(parts.map(parseAddress))];
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((text) => typeof text === 'string');
}

function parseAddress(text: string): string {
  const [, scheme, authority = '', path = ''] = ENDPOINT.exec(text) ?? [];
  if (scheme !== undefined && scheme.toLowerCase() !== 'ws') {
    throw invalidArgument('endpoints', `has the scheme ${scheme}, not ws: '${text}'`);
  }
  const address = scheme === undefined || /:\d*$/.test(authority) ? authority : `${authority}:80`;
  if (isAddress(address)) return address + path.replace(/\/+$/, '');
  throw invalidArgument('endpoints', `is not HOST:PORT or ws://HOST[:PORT][/PATH]: '${text}'`);
}

/** HOST:PORT, with an IPv6 address in brackets. */
export function isAddress(text: string): boolean {
  const port = Number(ADDRESS.exec(text)?.[2]);
  return port >= 1 && port <= 65_535;
}

interface Reached {
  readonly address: string;
  /** What the cluster said then. Once it says another, the name is that of another machine. */
  readonly advertised: string;
}

/**
 * What is known of the cluster: where its nodes are and who leads. A hint is taken only from a
 * newer term, so that a stale node cannot send us back to a deposed leader (K-077).
 */
export class Endpoints {
  readonly #seeds: readonly string[];
  #members: readonly MemberAddress[] = [];
  /** The address at which a node was really reached; it wins over what the node says of itself. */
  readonly #reached = new Map<NodeId, Reached>();
  /** The addresses that the user gave, and those at which a node has answered. */
  readonly #proven: Set<string>;
  readonly #lastDialFailed = new Set<string>();
  #leader: LeaderHint | undefined;
  /** The known leader could not be reached, or no longer leads: only news may bring us back. */
  #leaderFailed = false;
  #lastFailed: string | undefined;
  #position: number;

  constructor(seeds: readonly string[], random: () => number) {
    this.#seeds = seeds;
    this.#proven = new Set(seeds);
    this.#position = Math.floor(random() * seeds.length);
  }

  get members(): readonly MemberAddress[] {
    return this.#members;
  }

  get leader(): LeaderHint | undefined {
    return this.#leader;
  }

  /** Every address to try, those given first. */
  get addresses(): readonly string[] {
    const members = this.#members.map((member) => this.#addressOf(member));
    // Those reached stay: a node that lags behind may name none of who is there by now.
    const reached = [...this.#reached].flatMap(([id, { address, advertised }]) => {
      const member = this.#members.find((one) => one.id === id);
      return member === undefined || member.address === advertised ? [address] : [];
    });
    return [...new Set([...this.#seeds, ...members, ...reached])];
  }

  /** The next address in turn; not the one that has just failed, where there is another. */
  next(): string {
    const addresses = this.addresses;
    const skipped = addresses.length > 1 ? this.#lastFailed : undefined;
    this.#lastFailed = undefined;
    for (;;) {
      const address = addresses[this.#position % addresses.length];
      if (address === undefined) throw new Error('assertion failed: there is always an address');
      this.#position = (this.#position + 1) % addresses.length;
      if (address !== skipped) return address;
    }
  }

  /** Which node is at this address, as far as is known. */
  idAt(address: string): NodeId | undefined {
    return this.#members.find((member) => this.#addressOf(member) === address)?.id;
  }

  /** False for an address that only the cluster named: it may be unreachable from here. */
  isProven(address: string): boolean {
    return this.#proven.has(address);
  }

  /** Whether the address has never answered, or did not answer its last dial. */
  isDoubtful(address: string): boolean {
    return !this.isProven(address) || this.#lastDialFailed.has(address);
  }

  dialFailed(address: string): void {
    this.#lastDialFailed.add(address);
  }

  /** False if the address may be a load balancer: it is not that of exactly one member. */
  isOfOneMember(address: string): boolean {
    return this.#members.filter((member) => member.address === address).length === 1;
  }

  /** Who is in the cluster now: a client may outlive all the nodes that it first knew. */
  learned(members: readonly MemberAddress[]): void {
    // A node that is yet to join knows of nobody.
    if (members.length > 0) this.#members = members;
  }

  /** All of it was told by nodes of another cluster. */
  forget(): void {
    this.#members = [];
    this.#reached.clear();
    this.#leader = undefined;
    this.#leaderFailed = false;
  }

  welcomed(address: string, welcome: Welcome): void {
    this.learned(welcome.members);
    this.#proven.add(address);
    this.#lastDialFailed.delete(address);
    for (const [id, reached] of this.#reached) {
      if (reached.address !== address || id === welcome.nodeId) continue;
      // The address leads to another node now, so a failure there says nothing about this one.
      this.#reached.delete(id);
      if (id === this.#leader?.id && reached.advertised !== address) this.#leaderFailed = false;
    }
    const member = welcome.members.find(({ id }) => id === welcome.nodeId);
    if (member !== undefined) this.#reached.set(member.id, { address, advertised: member.address });
    if (welcome.leader !== undefined) this.noteLeader(welcome.leader, welcome.nodeId);
  }

  /** Takes a hint given by `source`; false: it is not news, or of a term that is over. */
  noteLeader(hint: LeaderHint, source: NodeId | undefined): boolean {
    const known = this.#leader;
    if (known !== undefined && hint.term < known.term) return false;
    if (known !== undefined && hint.term === known.term) {
      // The same leader; a node may always speak for itself, others only of one not yet tried.
      if (hint.id === source) this.#leaderFailed = false;
      return !this.#leaderFailed;
    }
    this.#leader = hint;
    this.#leaderFailed = false;
    return true;
  }

  /** This node, it is believed, leads. */
  isLeader(id: NodeId): boolean {
    return this.#leader?.id === id && !this.#leaderFailed;
  }

  /** Where the leader is, unless it has failed since it was named. */
  leaderAddress(): string | undefined {
    if (this.#leader === undefined || this.#leaderFailed) return undefined;
    return this.#addressOf(this.#leader);
  }

  /** The node at `address` did not answer as leader, so other nodes are asked next. */
  failed(address: string): void {
    this.#lastFailed = address;
    if (this.leaderAddress() === address) this.#leaderFailed = true;
  }

  #addressOf({ id, address }: MemberAddress): string {
    const reached = this.#reached.get(id);
    return reached?.advertised === address ? reached.address : address;
  }
}
