import {
  hasPossibleHost,
  type LeaderHint,
  type MemberAddress,
  parseEndpoint,
  splitEndpoints,
  type Welcome,
} from '@raftd/protocol';
import { invalidArgument } from '../base/errors.js';

export type NodeId = MemberAddress['id'];
export type Term = LeaderHint['term'];

/**
 * Parses endpoints, each `HOST:PORT` or `ws[s]://HOST[:PORT][/PATH]`, into `HOST:PORT[/PATH]`.
 * Commas or white space separate them. Throws INVALID_ARGUMENT, naming the one that is malformed.
 */
export function parseEndpoints(endpoints: string | readonly string[]): readonly string[] {
  const texts: unknown = typeof endpoints === 'string' ? [endpoints] : endpoints;
  if (typeof Object(texts).then === 'function')
    throw invalidArgument('endpoints', 'is a promise; await it first');
  if (!isTexts(texts)) {
    const forms = 'a string, an array of strings or { endpoints }';
    const advice = 'for RAFTD_ENDPOINTS, use connect(undefined, options)';
    throw invalidArgument('endpoints', `must be ${forms}; ${advice}`);
  }
  if (texts.some((text) => /raftds?:\/\//i.test(text)))
    throw invalidArgument('endpoints', 'has a URL; put it in RAFTD_URL, or pass it as one string');
  const parts = texts.flatMap(splitEndpoints);
  if (parts.length === 0) throw invalidArgument('endpoints', 'must contain at least one address');
  const addresses = [...new Set(parts.map(parseAddress))];
  // One usable endpoint is enough to find the others.
  if (addresses.some(hasPossibleHost)) return addresses;
  throw invalidArgument('endpoints', `must have a host name or an IP address, not '${parts[0]}'`);
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((text) => typeof text === 'string');
}

function parseAddress(text: string): string {
  const endpoint = parseEndpoint(text);
  if (endpoint !== undefined) return endpoint.address + endpoint.path;
  throw invalidArgument('endpoints', `must be HOST:PORT or ws://HOST[:PORT][/PATH], not '${text}'`);
}

/** HOST:PORT, with an IPv6 address in brackets. */
export function isAddress(text: string): boolean {
  return parseEndpoint(text)?.address === text;
}

interface Reached {
  readonly address: string;
  /**
   * The address that the member was advertising when the client reached it. If the member later
   * advertises a different address, this record is outdated and is ignored.
   */
  readonly advertised: string;
}

/** Tracks the node addresses and the leader. Leader hints from older terms are ignored (K-077). */
export class Endpoints {
  /** The addresses that the client was created with. */
  readonly seeds: readonly string[];
  #members: readonly MemberAddress[] = [];
  /** The last list from a leader. `next` also tries these, because a lagging node may omit some. */
  #leadersMembers: readonly MemberAddress[] = [];
  /** The address at which each node answered. It takes precedence over the advertised one. */
  readonly #reached = new Map<NodeId, Reached>();
  /** The addresses that the user gave, and those at which a node has answered. */
  readonly #proven: Set<string>;
  readonly #lastDialFailed = new Set<string>();
  #leader: LeaderHint | undefined;
  /**
   * Set when the known leader is unreachable or has stepped down. Hints from other nodes that name
   * the same leader and term are then ignored.
   */
  #leaderFailed = false;
  /** The address that failed last, which the next call of `next` skips. */
  #lastFailed: string | undefined;
  /** The round-robin index at which the next call of `next` starts. */
  #position: number;

  constructor(seeds: readonly string[], random: () => number) {
    this.seeds = seeds;
    this.#proven = new Set(seeds);
    this.#position = Math.floor(random() * seeds.length);
  }

  get members(): readonly MemberAddress[] {
    return this.#members;
  }

  /** The leader of the highest term that a node has reported. It may have failed since. */
  get leader(): LeaderHint | undefined {
    return this.#leader;
  }

  /** All known addresses, starting with the user's endpoints. */
  get addresses(): readonly string[] {
    const members = this.#members.map((member) => this.#addressOf(member));
    // Also keep addresses at which a node has answered, because a lagging node may report an
    // outdated member list.
    const reached = [...this.#reached].flatMap(([id, { address, advertised }]) => {
      const member = this.#members.find((one) => one.id === id);
      return member === undefined || member.address === advertised ? [address] : [];
    });
    return [...new Set([...this.seeds, ...members, ...reached])];
  }

  /** The next address in round-robin order, skipping the last failed one if possible. */
  next(): string {
    const ofLeader = this.#leadersMembers.map((member) => this.#addressOf(member));
    const addresses = [...new Set([...this.addresses, ...ofLeader])];
    const skipped = addresses.length > 1 ? this.#lastFailed : undefined;
    this.#lastFailed = undefined;
    for (;;) {
      const address = addresses[this.#position % addresses.length];
      if (address === undefined) throw new Error('assertion failed: the address list is empty');
      this.#position = (this.#position + 1) % addresses.length;
      if (address !== skipped) return address;
    }
  }

  /** The id of the member at this address, if known. */
  idAt(address: string): NodeId | undefined {
    return this.#members.find((member) => this.#addressOf(member) === address)?.id;
  }

  /**
   * Whether the user supplied this address or a node has answered at it. Other advertised addresses
   * may be unreachable from this client.
   */
  isProven(address: string): boolean {
    return this.#proven.has(address);
  }

  /**
   * Whether the last attempt to connect to this address failed, or the user did not supply the
   * address and no node has answered at it.
   */
  isUnverified(address: string): boolean {
    return !this.isProven(address) || this.#lastDialFailed.has(address);
  }

  dialFailed(address: string): void {
    this.#lastDialFailed.add(address);
  }

  /**
   * Whether exactly one member advertises this address. If not, the address may be a load balancer.
   */
  belongsToOneMember(address: string): boolean {
    return this.#members.filter((member) => member.address === address).length === 1;
  }

  /** Updates the member list. */
  learned(members: readonly MemberAddress[], isFromLeader: boolean): void {
    // A node that has not joined yet reports no members.
    if (members.length > 0) this.#members = members;
    if (isFromLeader) this.#leadersMembers = members;
  }

  /** Discards everything that was learned from the nodes. */
  forget(): void {
    this.#members = [];
    this.#leadersMembers = [];
    this.#reached.clear();
    this.#leader = undefined;
    this.#leaderFailed = false;
  }

  /** Records the node, members and leader that a welcome from `address` names. */
  welcomed(address: string, welcome: Welcome): void {
    this.learned(welcome.members, welcome.leader?.id === welcome.nodeId);
    this.#proven.add(address);
    this.#lastDialFailed.delete(address);
    for (const [id, reached] of this.#reached) {
      if (reached.address !== address || id === welcome.nodeId) continue;
      // A different node now answers at this address, so forget that node `id` was reached there.
      this.#reached.delete(id);
      if (id === this.#leader?.id && reached.advertised !== address) this.#leaderFailed = false;
    }
    const member = welcome.members.find(({ id }) => id === welcome.nodeId);
    if (member !== undefined) this.#reached.set(member.id, { address, advertised: member.address });
    if (welcome.leader !== undefined) this.noteLeader(welcome.leader, welcome.nodeId);
  }

  /** Records a leader hint from `source`. Returns whether the client should follow the hint. */
  noteLeader(hint: LeaderHint, source: NodeId | undefined): boolean {
    const known = this.#leader;
    if (known !== undefined && hint.term < known.term) return false;
    if (known !== undefined && hint.term === known.term) {
      // If the known leader was unreachable or stepped down, ignore other nodes' hints for the same
      // term until the leader itself reports that it still leads.
      if (hint.id === source) this.#leaderFailed = false;
      return !this.#leaderFailed;
    }
    this.#leader = hint;
    this.#leaderFailed = false;
    return true;
  }

  /** Whether this node is believed to be the leader. */
  isLeader(id: NodeId): boolean {
    return this.#leader?.id === id && !this.#leaderFailed;
  }

  /** The leader's address, unless the last attempt there failed. */
  leaderAddress(): string | undefined {
    if (this.#leader === undefined || this.#leaderFailed) return undefined;
    return this.#addressOf(this.#leader);
  }

  /** Records that the node at `address` did not answer as leader, so that others are tried next. */
  failed(address: string): void {
    this.#lastFailed = address;
    if (this.leaderAddress() === address) this.#leaderFailed = true;
  }

  #addressOf({ id, address }: MemberAddress): string {
    const reached = this.#reached.get(id);
    return reached?.advertised === address ? reached.address : address;
  }
}
