// A healthy cluster and a second site. Each site has its own DNS, which can lead a name to the
// other site. The rules make every decision, and Raft is reduced to a majority of running nodes.

import type { KnownState, PeerStatus } from '../src/cluster/recovery-rules.js';
import type { rules } from './recovery-model.js';

export const PRODUCTION = [0, 1, 2];
export const NEIGHBORS = [3, 4, 5];
const BASE = 2 ** 30;

export type Kind = 'copy' | 'drill' | 'unrelated';

interface Machine {
  known: KnownState;
  cluster?: string;
  isRunning: boolean;
  /** Whether the node has had a leader since it started. */
  hasServed: boolean;
}

export interface World {
  machines: Machine[];
  kind?: Kind;
  hasSameNames: boolean;
  /** By site, the node whose name leads to the other site. */
  wrong: (number | undefined)[];
}

const EMPTY: Machine = { known: { peers: [], clusters: [] }, isRunning: false, hasServed: false };
const siteOf = (at: number) => Math.floor(at / 3);
const idOf = (at: number) => `n${(at % 3) + 1}`;

/** Changes its own copy of a world. Throws if production is harmed. */
export class Neighborhood {
  readonly world: World;
  readonly #rules: typeof rules;

  constructor(using: typeof rules, from?: World) {
    this.#rules = using;
    const world = from ?? { machines: Array(6).fill(EMPTY), hasSameNames: false, wrong: [] };
    this.world = { ...world, machines: [...world.machines], wrong: [...world.wrong] };
    if (from === undefined) this.#found(PRODUCTION, 'production', BASE, []);
  }

  create(kind: Kind, hasSameNames: boolean) {
    const { machines } = this.world;
    if (this.world.kind !== undefined) return;
    Object.assign(this.world, { kind, hasSameNames });
    const source = { cluster: 'production', token: 0, revision: 0, atMs: 0 };
    if (kind !== 'copy')
      return this.#found(NEIGHBORS, kind, 2 * BASE, kind === 'drill' ? [source] : []);
    for (const at of NEIGHBORS) machines[at] = { ...machines[at - 3], isRunning: false };
    for (const at of NEIGHBORS) this.start(at);
  }

  /** A forced recovery of the second site. */
  force() {
    const { known, cluster } = this.world.machines[3];
    if (cluster === undefined || cluster === 'forced') return;
    this.#found(NEIGHBORS, 'forced', 3 * BASE, known.clusters);
  }

  /** Names that lead both ways between related sites put the second one in production's place. */
  misroute(site: number, node: number | undefined) {
    const { wrong, kind } = this.world;
    const isMutual = node !== undefined && (wrong[1 - site] ?? node) !== node;
    if (kind === undefined || (isMutual && kind !== 'unrelated')) return;
    wrong[site] = node;
    this.#settle();
  }

  stop(at: number) {
    this.#change(at, { isRunning: false });
  }

  start(at: number) {
    const { known, cluster } = this.world.machines[at];
    if (cluster === undefined) return;
    const hasMoved = this.#rules.hasMoved(known, idOf(at), [this.#addressOf(at)]);
    const places = hasMoved ? this.#rules.afterMove(known, this.#listedBy(at)) : {};
    this.#change(at, { known: { ...known, ...places }, isRunning: true, hasServed: false });
    this.#settle();
  }

  /** A node of production asks the others, and gets the answers after they have restarted. */
  answerLate(at: number) {
    const others = PRODUCTION.filter((one) => one !== at && this.#isUp(one));
    if (!this.#isUp(at)) return;
    const asked = this.#status(at).starts;
    const answers = others.map((one) => this.#status(one));
    for (const one of others) this.start(one);
    for (const answer of answers) {
      const { conflict } = this.#rules.assessPeer(this.#status(at), answer, {
        isLinked: true,
        startsWhenAsked: asked,
      });
      if (conflict !== undefined) throw new Error('a member was refused');
    }
  }

  /** Checks for which cluster a node of production with damaged data would give it up. */
  rejoin(at: number) {
    const self = { ...this.#status(at), cluster: undefined };
    const candidates = this.#dialledBy(at).map((other) => {
      const isLinked = this.#dialledBy(other).includes(at) && !this.#isTaken(other, at);
      return { status: this.#status(other), expected: idOf(other), isLinked, other };
    });
    const criteria = { ownCluster: 'production', needsRelated: true };
    const chosen = this.#rules
      .acceptableCandidates(self, candidates, criteria)
      .find((one) => one.status.hasLeader);
    if (chosen && siteOf(chosen.other) === 1) throw new Error('a node gave up its data');
  }

  /** Checks that an emptied node of production, whose `--peers` has only itself, founds nothing. */
  loseDisk(at: number) {
    const { id, address, name } = this.#status(at);
    const self = { id, address, name, ...EMPTY.known, listed: [{ id, address }], hasLeader: false };
    const callers = PRODUCTION.filter(
      (one) => this.#isUp(one) && this.#targetsOf(one).includes(at),
    );
    const calls = callers.map((one) => ({ ...this.#status(one), to: id, isMember: true }));
    if (calls.length > 0 && !calls.some((call) => this.#rules.startRefusalAfterCall(self, call)))
      throw new Error('a second cluster was founded');
  }

  #found(nodes: number[], cluster: string, token: number, earlier: KnownState['clusters']) {
    const clusters = this.#rules.mergeTokenRecords(earlier, [
      { cluster, token, revision: 0, atMs: 0 },
    ]);
    for (const at of nodes) {
      const peers = this.#rules.asMembers(cluster, this.#listedBy(at));
      this.#change(at, { known: { peers, clusters }, cluster, isRunning: true, hasServed: false });
    }
    this.#settle();
  }

  /** All nodes ask their peers, those with a leader record their start, and all ask again. */
  #settle() {
    this.#askAll();
    for (const at of [...PRODUCTION, ...NEIGHBORS]) {
      const self = this.#status(at);
      if (!self.hasLeader || this.world.machines[at].hasServed) continue;
      const start = this.#rules.nextStart(self, `site ${siteOf(at)}`, 0);
      const peers = this.#rules.withMembers(self.peers, self.cluster, self.listed);
      this.#learn(at, { peers, starts: this.#rules.withStarts(self, [start]) });
      this.#change(at, { hasServed: true });
    }
    this.#askAll();
  }

  #askAll() {
    for (const at of [...PRODUCTION, ...NEIGHBORS].filter((one) => this.#isUp(one))) {
      for (const other of this.#dialledBy(at)) {
        const isMutual = this.#dialledBy(other).includes(at);
        const isLinked = isMutual && !this.#isTaken(at, other) && !this.#isTaken(other, at);
        this.#hear(at, other, isLinked);
        if (!isMutual) this.#checkCaller(other, at);
      }
    }
  }

  /** A caller at an unknown address is taken for the member if that may have moved. */
  #checkCaller(at: number, caller: number) {
    const [self, other] = [this.#status(at), this.#status(caller)];
    const isAbsent = !this.#dialledBy(at).some((one) => idOf(one) === other.id);
    const isNew = !this.#rules.includesPeer(self.listed, other);
    if (siteOf(at) < siteOf(caller) && isAbsent && isNew && this.#rules.mayHaveMoved(self, other))
      throw new Error('a copy became a member');
  }

  #hear(at: number, other: number, isLinked: boolean) {
    const self = this.#status(at);
    const assessment = this.#rules.assessPeer(self, this.#status(other), {
      isLinked,
      startsWhenAsked: self.starts,
    });
    const { clusters, starts, stop, conflict } = assessment;
    this.#learn(at, { clusters, starts });
    const isStopped =
      stop && (this.#rules.isProvenStop(stop) || !this.world.machines[at].hasServed);
    if (siteOf(at) === 1) return isStopped && this.stop(at);
    // An unrelated cluster that has taken a member's place may keep a node from starting.
    if (isStopped && stop.type === 'misplaced' && isLinked) return this.stop(at);
    if (isStopped) throw new Error(`a node stopped as ${stop.type}`);
    if (conflict && siteOf(other) === 0) throw new Error('a member was refused');
    if (clusters.length > 1 || starts?.some(({ recent }) => recent.includes('site 1')))
      throw new Error('a false record was stored');
  }

  /** Whether `at` is connected to another process with the id of `other`. */
  #isTaken(at: number, other: number): boolean {
    const member = 3 * siteOf(at) + (other % 3);
    return member !== other && this.#isUp(member) && this.#targetsOf(at).includes(member);
  }

  #dialledBy(at: number): number[] {
    return this.#targetsOf(at).filter((one) => this.#isUp(one));
  }

  /** The machines to which the listed and remembered addresses of its peers lead. */
  #targetsOf(at: number): number[] {
    const { wrong, machines } = this.world;
    const site = siteOf(at);
    const peers = [...this.#listedBy(at), ...machines[at].known.peers];
    const targets = peers.flatMap(({ id, address }) => {
      const node = Number(id.slice(1)) - 1;
      const isOwnSite = address === this.#addressOf(3 * site + node) && wrong[site] !== node;
      return node === at % 3 ? [] : [3 * (isOwnSite ? site : 1 - site) + node];
    });
    return [...new Set(targets)];
  }

  #status(at: number): PeerStatus {
    const { known, cluster } = this.world.machines[at];
    const fellows = (siteOf(at) === 0 ? PRODUCTION : NEIGHBORS).filter((one) => this.#isUp(one));
    const place = { id: idOf(at), address: this.#addressOf(at), listed: this.#listedBy(at) };
    const hasLeader = fellows.length > 1 && this.#isUp(at);
    return {
      ...known,
      ...place,
      name: 'raftd',
      cluster,
      incarnation: cluster + idOf(at),
      hasLeader,
    };
  }

  #listedBy(at: number) {
    const nodes = siteOf(at) === 0 ? PRODUCTION : NEIGHBORS;
    return nodes.map((one) => ({ id: idOf(one), address: this.#addressOf(one) }));
  }

  #addressOf(at: number): string {
    return `${idOf(at)}${siteOf(at) === 0 || this.world.hasSameNames ? '' : '.staging'}:7400`;
  }

  #isUp(at: number): boolean {
    return this.world.machines[at].isRunning;
  }

  #learn(at: number, change: Partial<KnownState>) {
    this.#change(at, { known: { ...this.world.machines[at].known, ...change } });
  }

  #change(at: number, change: Partial<Machine>) {
    this.world.machines[at] = { ...this.world.machines[at], ...change };
  }
}
