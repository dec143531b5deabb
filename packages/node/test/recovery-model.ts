// Three nodes and an operator, with every decision made by `recovery-rules.ts`. Raft is reduced to
// its result: a cluster serves while a majority of its voters run. Running nodes reach each other.

import * as peerRules from '../src/cluster/known-peers.js';
import * as recoveryRules from '../src/cluster/recovery-rules.js';
import type { KnownState, PeerStatus, StopReason } from '../src/cluster/recovery-rules.js';
import * as startRules from '../src/cluster/starts.js';
import * as tokenRules from '../src/cluster/token-records.js';

export const rules = { ...peerRules, ...recoveryRules, ...startRules, ...tokenRules };

const PEERS = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `${id}:7400` }));
export const ALL = [0, 1, 2];
const YEAR_MS = 3e10;
const CLOCKS = { right: 0, ahead: YEAR_MS, behind: -YEAR_MS };
const baseAt = (wallMs: number) => wallMs * 4096;

interface Directory {
  known: KnownState;
  cluster?: string;
  /** Tells this data from the node's earlier data in the same cluster. */
  incarnation?: number;
  pendingBase?: number;
  joins?: boolean;
  /** The highest token that was granted with this directory's help. The rules never see it. */
  witnessed: number;
  /** The grants in its cluster's log, in order. The rules never see them either. */
  grants?: number[];
  /** Whether the node has recorded its present start. */
  isCounted?: boolean;
  /** It has `unfit.json`. */
  isUnfit?: boolean;
}

interface Cluster {
  base: number;
  /** It and the clusters whose data or directory it took over. The rules never see them. */
  lineage: string[];
  /** By node, the incarnation that is a voter. Otherwise -1, minus the next incarnation. */
  voters: number[];
}

export interface State {
  directories: Directory[];
  running: boolean[];
  clocks: (keyof typeof CLOCKS)[];
  clusters: Record<string, Cluster>;
  /** The number of starts so far. It gives ids to starts and grants. */
  starts: number;
  hasPutBack: boolean;
  /** The last token in the backup, and copies of the directories from the same time. */
  backup: { cluster: string; token: number; directories: Directory[] };
}

const EMPTY: Directory = { known: { peers: [], clusters: [] }, witnessed: 0 };

/** Changes its own copy of a state. Throws if a rule is broken. */
export class Model {
  readonly state: State;
  /** The highest `--fence-above` that a refusal has named. */
  advised: number | undefined;
  readonly #rules: typeof rules;
  /** Nodes that listen, but do not serve yet. */
  #starting: number[] = [];
  #unasked = new Set<number>();
  /** Starting nodes that must stop. They first finish asking their peers. */
  readonly #refused = new Set<number>();

  constructor(using: typeof rules, from?: State) {
    this.#rules = using;
    const { directories, running, clocks, clusters, starts, hasPutBack, backup } = from ?? {
      directories: [EMPTY, EMPTY, EMPTY],
      running: [false, false, false],
      clocks: ['right', 'right', 'right'],
      clusters: {},
      starts: 0,
      hasPutBack: false,
      backup: { cluster: '', token: 0, directories: [] },
    };
    this.state = {
      directories: [...directories],
      running: [...running],
      clocks: [...clocks],
      clusters: { ...clusters },
      starts,
      hasPutBack,
      backup,
    };
    if (from !== undefined) return;
    this.start(ALL);
    this.backUp();
  }

  stop(nodes: number[]) {
    for (const at of nodes) this.state.running[at] = false;
  }

  wipe(nodes: number[]) {
    this.stop(nodes);
    for (const at of nodes) this.state.directories[at] = EMPTY;
  }

  putBack(nodes: number[]) {
    this.stop(nodes);
    this.state.hasPutBack = true;
    for (const at of nodes) this.state.directories[at] = this.state.backup.directories[at];
  }

  setClock(nodes: number[], clock: keyof typeof CLOCKS) {
    for (const at of nodes) this.state.clocks[at] = clock;
  }

  /** Running nodes are stopped for the copy, and started again. */
  backUp() {
    const [cluster] = this.serving();
    const token = cluster ? this.state.clusters[cluster].base + 1 : this.state.backup.token;
    const source = cluster ?? this.state.backup.cluster;
    this.state.backup = { cluster: source, token, directories: [...this.state.directories] };
    for (const at of this.#listening()) this.#change(at, { isCounted: false });
    this.#serve();
  }

  restore(nodes: number[], above?: number) {
    this.stop(nodes);
    for (const at of nodes) {
      const { known, cluster, witnessed } = this.state.directories[at];
      if (at === 0) {
        if (this.#seed(at, this.state.backup, above)) this.#recordSource(at);
        continue;
      }
      const assured = Math.max(above ?? 0, baseAt(this.#now(at)));
      const wasFellow = cluster !== undefined && this.state.clusters[cluster].voters[0] >= 0;
      const risk = this.#rules.lowTokenRisk(known.clusters, assured, wasFellow);
      if (risk?.isRefused) this.#advise(risk.above);
      else {
        this.state.directories[at] = { known: this.#recovered(known), joins: true, witnessed };
        this.#recordSource(at);
      }
    }
  }

  #recordSource(at: number) {
    this.#record(at, this.state.backup.cluster, 0);
  }

  /** All of `nodes` change their data before any of them listens. */
  force(nodes: number[], above?: number) {
    this.stop(nodes);
    if (this.serving().length > 0) return;
    const seeded = nodes.filter((at) => {
      const { cluster } = this.state.directories[at];
      if (cluster === undefined) return false;
      const before = this.state.directories[at];
      this.#change(at, {
        cluster: undefined,
        pendingBase: undefined,
        known: this.#recovered(before.known),
      });
      for (const other of this.#listening()) this.#exchange(at, other);
      if (this.#seed(at, { cluster, token: this.state.clusters[cluster].base }, above)) return true;
      this.state.directories[at] = before;
      return false;
    });
    this.start(seeded);
  }

  rejoin(nodes: number[]) {
    this.stop(nodes);
    const [serving] = this.serving();
    const keeping = nodes.filter((at) => {
      const before = this.state.directories[at];
      const isMember = before.cluster === serving && this.#isVoter(at) && !before.isUnfit;
      // It waits for a leader before it moves the data aside.
      if (before.isUnfit && serving === undefined) return false;
      if (before.cluster !== undefined && (serving === undefined || isMember)) return true;
      this.state.directories[at] = {
        known: before.known,
        joins: true,
        witnessed: before.witnessed,
      };
      if (serving === undefined || this.#mayJoin(at, serving)) return true;
      this.state.directories[at] = before;
      return false;
    });
    const visitors = nodes.filter((at) => !this.state.directories[at].isUnfit);
    this.start(keeping);
    this.#check(visitors);
  }

  /** Returns false if no cluster can remove the node and go on. It keeps its `--peers`. */
  remove(at: number): boolean {
    const [cluster] = this.serving();
    if (cluster === undefined) return false;
    const { voters } = this.state.clusters[cluster];
    const others = ALL.filter((one) => one !== at && voters[one] >= 0);
    const active = this.#activeIn(cluster);
    if (voters[at] < 0 || others.length === 0 || !others.every((one) => active.includes(one)))
      return false;
    this.#setVoter(cluster, at, -2 - voters[at]);
    if (active.includes(at)) {
      this.#learn(at, { peers: this.state.directories[at].known.peers.map(this.#rules.asRemoved) });
      this.stop([at]);
    }
    this.#serve();
    return true;
  }

  /**
   * Throws if a one-node cluster with higher tokens at the address of `at` affects the serving
   * cluster. It is either restored into the node's directory and lists only itself, or comes from
   * an unrelated directory and is started with the cluster's `--peers`, which must stop it.
   */
  assertUnharmed(at: number, by: 'reuse' | 'unrelated directory') {
    const { afterRecovery, withMembers, mergeTokenRecords, assessPeer } = this.#rules;
    const isReuse = by === 'reuse';
    const { peers, clusters } = (isReuse ? this.state.directories[at] : EMPTY).known;
    const self = [PEERS[at]];
    const stranger = {
      ...this.#status(at, []),
      listed: isReuse ? self : PEERS,
      peers: withMembers(afterRecovery(peers, self), 'other', self),
      clusters: mergeTokenRecords(clusters, [
        { cluster: 'other', token: 2 ** 52, revision: 0, atMs: 0 },
      ]),
      cluster: 'other',
      pendingBase: undefined,
      hasLeader: true,
    };
    for (const cluster of this.serving()) {
      for (const one of this.#activeIn(cluster).filter((other) => other !== at)) {
        // Without a leader, as just after a restart.
        const own = this.#status(one, []);
        const contact = { isLinked: true, startsWhenAsked: [] };
        const heard = assessPeer(own, stranger, contact);
        const told = assessPeer(
          { ...stranger, hasLeader: false },
          { ...own, hasLeader: true },
          contact,
        );
        if (heard.stop || heard.clusters.length > own.clusters.length || isReuse === !!told.stop)
          throw new Error(`${by} at ${PEERS[at].id} stops the wrong node`);
      }
    }
  }

  /** Starts the nodes at the same time. */
  start(nodes: number[]) {
    const { running, directories } = this.state;
    this.#starting = nodes.filter((at) => !running[at] && !directories[at].isUnfit);
    const started = this.#starting;
    for (const at of started) running[at] = true;
    for (const at of started) this.#change(at, { isCounted: false });
    const isPending = (at: number) => directories[at].pendingBase !== undefined;
    this.#unasked = new Set(started);
    for (const at of started) this.#askAll(at);
    // The others serve while a recovered node waits, and it asks again before it begins.
    this.#starting = started.filter(isPending);
    this.#serve();
    for (const at of this.#starting) this.#askAll(at);
    for (const at of this.#starting.filter((one) => running[one])) {
      const { cluster = '', pendingBase: token = 0 } = directories[at];
      this.#change(at, { pendingBase: undefined });
      this.#record(at, cluster, token);
    }
    for (const at of this.#starting) this.#askAll(at);
    this.#starting = [];
    this.#serve();
    this.#enter();
    this.#check(started);
  }

  serving(): string[] {
    const { clusters, directories, running } = this.state;
    const serving: string[] = [];
    const active = ALL.map(
      (at) =>
        running[at] && !this.#starting.includes(at) && this.#isVoter(at) && directories[at].cluster,
    );
    for (const cluster of active) {
      if (!cluster || serving.includes(cluster)) continue;
      const voters = clusters[cluster].voters.filter((one) => one >= 0).length;
      const up = ALL.filter((at) => active[at] === cluster);
      if (this.#hearingEachOther(up).length * 2 > voters) serving.push(cluster);
    }
    return serving;
  }

  /** The largest group of `nodes` that refuse no traffic of the first one. */
  #hearingEachOther(nodes: number[]): number[] {
    if (!this.state.hasPutBack) return nodes;
    const hears = (one: number, other: number) => {
      const own = this.#status(one, []);
      const contact = { isLinked: true, startsWhenAsked: own.starts };
      return this.#rules.assessPeer(own, this.#status(other, []), contact).conflict !== 'copy';
    };
    const groups = nodes.map((one) => nodes.filter((other) => one === other || hears(one, other)));
    return groups.reduce((one, other) => (other.length > one.length ? other : one), []);
  }

  /** Nodes without data form a cluster, join one, or exit. */
  #enter() {
    const { directories, clusters } = this.state;
    const empty = this.#listening().filter((at) => directories[at].cluster === undefined);
    const forming = empty.filter((at) => !directories[at].joins);
    if (forming.length === ALL.length) {
      const cluster = this.#create(baseAt(this.#now(0)), [0, 0, 0]);
      for (const at of ALL) this.#change(at, { cluster, incarnation: 0 });
      return this.#serve();
    }
    if (empty.length < this.#listening().length) this.stop(forming);
    for (const at of empty.filter((one) => directories[one].joins)) {
      const [cluster] = this.serving();
      if (cluster === undefined) return;
      if (!this.#mayJoin(at, cluster)) {
        this.stop([at]);
        continue;
      }
      const incarnation = Math.abs(clusters[cluster].voters[at] + 1);
      this.#setVoter(cluster, at, incarnation);
      this.#change(at, { cluster, incarnation, joins: false });
      const members = PEERS.filter((_, one) => clusters[cluster].voters[one] >= 0);
      const peers = this.#rules.afterJoin(directories[at].known.peers, PEERS, { cluster, members });
      this.#learn(at, { peers, starts: [] });
      this.#serve();
    }
  }

  #mayJoin(at: number, cluster: string): boolean {
    this.#change(at, {
      known: this.#rules.knownAfterJoining(this.state.directories[at].known, PEERS[at].id, PEERS),
    });
    for (const other of this.#listening()) this.#exchange(at, other);
    const stop = this.#rules.tokenConflictOf({
      cluster,
      clusters: this.state.directories[at].known.clusters,
    });
    if (stop !== undefined && 'above' in stop) this.#advise(stop.above);
    return stop === undefined;
  }

  /** Each serving cluster grants a lock. */
  #serve() {
    this.#check([]);
    for (const cluster of this.serving()) {
      const { base, voters } = this.state.clusters[cluster];
      const [token, members] = [base + 1, PEERS.filter((_, at) => voters[at] >= 0)];
      for (const at of this.#listening()) {
        const { cluster: own, witnessed } = this.state.directories[at];
        if (own !== cluster || !this.#isVoter(at)) continue;
        if (witnessed !== token) this.#record(at, cluster, token);
        const { peers } = this.state.directories[at].known;
        this.#learn(at, { peers: this.#rules.withMembers(peers, cluster, members) });
        this.#change(at, { witnessed: Math.max(witnessed, token) });
      }
      this.#replicate(cluster);
    }
  }

  /** Nodes that have a leader for the first time since their start record that, and announce it. */
  #replicate(cluster: string) {
    const active = this.#activeIn(cluster);
    const fresh = active.filter((at) => !this.state.directories[at].isCounted);
    if (fresh.length === 0) return;
    const grant = (this.state.starts += 1);
    const grants = [...this.#logOf(cluster), grant];
    for (const at of active) this.#change(at, { grants, isCounted: true });
    for (const at of fresh) {
      const self = this.#status(at, []);
      const start = this.#rules.nextStart(self, String(grant), 0);
      this.#learn(at, { starts: this.#rules.withStarts(self, [start]) });
    }
    for (const at of fresh) for (const other of this.#listening()) this.#exchange(at, other);
  }

  /** The log of the leader, which is the node with the latest grant. */
  #logOf(cluster: string): number[] {
    const logs = this.#activeIn(cluster).map((at) => this.state.directories[at].grants ?? []);
    return logs.reduce((one, other) => ((other.at(-1) ?? 0) > (one.at(-1) ?? 0) ? other : one));
  }

  /** The rules as users expect them. `visitors` took part in this step, and may have exited. */
  #check(visitors: number[]) {
    const [cluster, second] = this.serving();
    if (second !== undefined) throw new Error('two clusters serve');
    if (cluster === undefined) return;
    const log = this.#logOf(cluster);
    const { base, lineage } = this.state.clusters[cluster];
    // A cluster that began empty on wiped disks owes nothing to the tokens of another.
    const isRelated = (token: number) =>
      Object.values(this.state.clusters).some(
        (one) => one.base + 1 === token && one.lineage.some((id) => lineage.includes(id)),
      );
    for (const at of [...this.#listening(), ...visitors]) {
      const { cluster: own, witnessed, grants = [] } = this.state.directories[at];
      if (witnessed > base + 1 && isRelated(witnessed)) throw new Error('a token went down');
      // A cluster that has forgotten a grant issues its token again.
      if (own === cluster && grants.some((grant) => !log.includes(grant)))
        throw new Error('a token was issued again');
    }
  }

  #seed(at: number, source: { cluster: string; token: number }, above?: number): boolean {
    const { known, witnessed, cluster: former } = this.state.directories[at];
    const choice = this.#rules.chooseBase({
      clusters: known.clusters,
      lastToken: source.token,
      above,
      nowMs: this.#now(at),
      baseAt,
    });
    if ('needsAbove' in choice) {
      this.#advise(choice.needsAbove);
      return false;
    }
    if (choice.base < witnessed) throw new Error('a token went down');
    const cluster = this.#create(
      choice.base,
      ALL.map((one) => (one === at ? 0 : -1)),
      [source.cluster, former].flatMap((one) => this.state.clusters[one ?? '']?.lineage ?? []),
    );
    const fresh = { cluster, incarnation: 0, pendingBase: choice.base };
    this.state.directories[at] = { known: this.#recovered(known), witnessed, ...fresh };
    return true;
  }

  #askAll(at: number) {
    if (!this.state.running[at]) return;
    for (const other of this.#listening()) this.#exchange(at, other);
    this.#obey(at, this.#rules.tokenConflictOf(this.#status(at, [])));
    this.#unasked.delete(at);
    if (this.#refused.delete(at)) this.stop([at]);
  }

  #exchange(one: number, other: number) {
    if (one === other) return;
    const serving = this.serving();
    const [first, second] = [this.#status(one, serving), this.#status(other, serving)];
    this.#hear(one, first, second);
    this.#hear(other, second, first);
  }

  #hear(at: number, own: PeerStatus, theirs: PeerStatus) {
    const { clusters, starts, stop } = this.#rules.assessPeer(own, theirs, {
      isLinked: true,
      startsWhenAsked: own.starts,
    });
    this.#learn(at, { clusters, starts });
    const hasServed = this.state.directories[at].isCounted;
    if (stop !== undefined && (this.#rules.isProvenStop(stop) || !hasServed)) this.#obey(at, stop);
  }

  #obey(at: number, stop: StopReason | undefined) {
    if (stop === undefined) return;
    if (stop.type === 'rolled-back') this.#unfit(at);
    if (this.#unasked.has(at)) this.#refused.add(at);
    else this.stop([at]);
    if ('above' in stop) this.#advise(stop.above);
  }

  #unfit(at: number) {
    if (!this.state.hasPutBack) throw new Error('a healthy node was taken for an older copy');
    this.#change(at, { isUnfit: true });
  }

  #status(at: number, serving: string[]): PeerStatus {
    const { known, cluster, incarnation, pendingBase } = this.state.directories[at];
    const hasLeader = serving.includes(cluster ?? '') && !this.#starting.includes(at);
    const { id, address } = PEERS[at];
    return {
      id,
      address,
      name: 'raftd',
      listed: PEERS,
      peers: known.peers,
      clusters: known.clusters,
      starts: known.starts,
      cluster,
      incarnation: `${id} ${cluster} ${incarnation}`,
      pendingBase,
      hasLeader,
    };
  }

  #record(at: number, cluster: string, token: number) {
    const { clusters } = this.state.directories[at].known;
    const reached = { cluster, token, revision: token, atMs: this.#now(at) };
    this.#learn(at, { clusters: this.#rules.mergeTokenRecords(clusters, [reached]) });
  }

  #learn(at: number, change: Partial<KnownState>) {
    const { peers, clusters, starts } = this.state.directories[at].known;
    this.#change(at, { known: Object.assign({ peers, clusters, starts }, change) });
  }

  #recovered({ peers, clusters, starts }: KnownState): KnownState {
    return { peers: this.#rules.afterRecovery(peers, PEERS), clusters, starts };
  }

  #setVoter(cluster: string, at: number, incarnation: number) {
    const { base, voters, lineage } = this.state.clusters[cluster];
    this.state.clusters[cluster] = { base, lineage, voters: voters.with(at, incarnation) };
  }

  #activeIn(cluster: string): number[] {
    return this.#listening().filter(
      (at) => this.state.directories[at].cluster === cluster && this.#isVoter(at),
    );
  }

  #create(base: number, voters: number[], earlier: string[] = []): string {
    const cluster = `c${Object.keys(this.state.clusters).length}`;
    this.state.clusters[cluster] = { base, voters, lineage: [cluster, ...earlier] };
    return cluster;
  }

  /** An hour passes with each new cluster. */
  #now(at: number): number {
    return (
      2 * YEAR_MS +
      Object.keys(this.state.clusters).length * 3_600_000 +
      CLOCKS[this.state.clocks[at]]
    );
  }

  #isVoter(at: number): boolean {
    const { cluster, incarnation } = this.state.directories[at];
    return cluster !== undefined && this.state.clusters[cluster].voters[at] === incarnation;
  }

  #listening(): number[] {
    return ALL.filter((at) => this.state.running[at]);
  }

  #change(at: number, change: Partial<Directory>) {
    // Objects of one shape make the search several times faster.
    const {
      known,
      cluster,
      incarnation,
      pendingBase,
      joins,
      witnessed,
      grants,
      isCounted,
      isUnfit,
    } = this.state.directories[at];
    this.state.directories[at] = Object.assign(
      { known, cluster, incarnation, pendingBase, joins, witnessed, grants, isCounted, isUnfit },
      change,
    );
  }

  #advise(above: number) {
    this.advised = Math.max(this.advised ?? 0, above);
  }
}
