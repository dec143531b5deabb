import {
  type Configuration,
  type ConfigurationMember,
  isLater,
  type LoadedState,
  type LogIndex,
  type LogPosition,
  type Message,
  NO_INDEX,
  NO_TERM,
  type NodeId,
  type Raft,
  type RaftOptions,
  type SnapshotFetch,
  type Term,
} from '@raftd/raft';
import { ProcessClock, TrueClock } from './clock.js';
import { type ClusterProbe, leaderAmong } from './cluster-probe.js';
import { createRaft } from './core-view.js';
import { type DriverFault, SimulatedDisk, type SnapshotFile } from './disk.js';
import type { LostReason, ReadKind, WorldEvent, WorldObserver } from './events.js';
import { CommittedLog, LogMirror } from './log-mirror.js';
import { type CutMode, freezeMessage, Network, NetworkConditions, type Packet } from './network.js';
import { type NodeIdentity, RaftNode } from './node.js';
import { raftOptionsOf, type WorldProfile } from './profile.js';
import { voterSetsOf, isQuorumOf } from './quorums.js';

export interface WorldOptions {
  readonly profile: WorldProfile;
  /** Deliberate bugs in the code that drives each Raft instance, to test the checkers. */
  readonly faults?: readonly DriverFault[];
  /** Replaces the Raft instance, to test the checkers with a faulty one. */
  readonly createCore?: (options: RaftOptions, loaded: LoadedState, nowMs: number) => Raft;
  /** Alters messages in flight, to test the checkers. */
  readonly tamper?: (message: Message) => Message;
}

/** The largest offset between two nodes' monotonic clocks, each of which counts from its boot. */
const BOOT_OFFSET_MS = 100_000;

/**
 * A cluster of real cores with simulated time, network and disks. Methods inject events, and the
 * seed determines the rest.
 */
export class World implements ClusterProbe {
  readonly profile: WorldProfile;
  /** The initial members, followed by the spare nodes. */
  readonly nodes: readonly RaftNode[];
  readonly network: Network<Envelope> = new Network();
  readonly #clock = new TrueClock();
  readonly #conditions: NetworkConditions;
  readonly #options: WorldOptions;
  readonly #faults: ReadonlySet<DriverFault>;
  readonly #observers: WorldObserver[] = [];
  readonly #sources: readonly TimedSource[];
  readonly #initialConfiguration: Configuration;
  readonly #committed = new CommittedLog();
  #highestCommit: LogIndex = NO_INDEX;
  /** The number of proposals so far, which makes each payload unique. */
  #proposals = 0;

  constructor(options: WorldOptions) {
    const { profile } = options;
    this.profile = profile;
    this.#options = options;
    this.#faults = new Set(options.faults ?? []);
    this.#conditions = new NetworkConditions(profile);
    const count = profile.nodeCount + profile.spareCount;
    const ids = Array.from({ length: count }, (_, at) => `n${at + 1}` as NodeId);
    const founders = ids.slice(0, profile.nodeCount);
    const members = founders.map((id) => memberOf({ id, incarnation: incarnationOf(id, 1) }));
    this.#initialConfiguration = { members };
    this.nodes = ids.map((id, at) => this.#createNode(id, at));
    this.#sources = [
      {
        nextDueMs: () => this.network.nextDueMs,
        runDue: () => {
          const packet = this.network.takeDue(this.trueMs);
          if (packet !== undefined) this.#arrive(packet);
        },
      },
      ...this.nodes.map((node) => ({
        nextDueMs: () => node.disk.nextDueMs,
        runDue: () => void node.disk.completeNext(),
      })),
      ...this.nodes.map((node) => ({
        nextDueMs: () => node.fileDueMs,
        runDue: () => {
          node.finishFile();
        },
      })),
      ...this.nodes.map((node) => ({
        nextDueMs: () => node.wakeDueMs,
        runDue: () => {
          node.wake();
        },
      })),
    ];
  }

  get trueMs(): number {
    return this.#clock.nowMs;
  }

  /** The highest commit index that any node has reached. A new read must cover it. */
  get highestCommit(): LogIndex {
    return this.#highestCommit;
  }

  node(id: NodeId): RaftNode {
    const found = this.#find(id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  /** The node at a position, modulo the node count. */
  nth(position: number): RaftNode {
    const found = this.nodes[position % this.nodes.length];
    if (found === undefined) throw new Error('the simulated cluster has no nodes');
    return found;
  }

  /** The running leader of the highest term, if any node believes that it leads. */
  leader(): RaftNode | undefined {
    return leaderAmong(this.nodes);
  }

  attach(observer: WorldObserver): void {
    this.#observers.push(observer);
  }

  /** Boots the initial members, but not the spare nodes. */
  start(): void {
    for (const node of this.nodes.slice(0, this.profile.nodeCount)) node.boot();
  }

  /** Moves true time forward by `ms`, and runs every event that becomes due. */
  advance(ms: number): void {
    runUntil(this.#clock, this.#sources, this.trueMs + ms);
  }

  /** Delivers the n-th message in flight immediately, ahead of all others. */
  deliver(nth: number): void {
    const packet = this.network.take(nth);
    if (packet !== undefined) this.#arrive(packet);
  }

  /** Drops the n-th message in flight. */
  drop(nth: number): void {
    const packet = this.network.take(nth);
    if (packet !== undefined) this.#observeLost(packet.body.message, 'command');
  }

  /** Sends a second copy of the n-th message in flight, which arrives after `delayMs`. */
  duplicate(nth: number, delayMs: number): void {
    this.network.duplicate(nth, this.trueMs + delayMs);
  }

  /** Resends the n-th of the recently sent messages, which arrives after `delayMs`. */
  replay(nth: number, delayMs: number): void {
    this.network.replay(nth, this.trueMs + delayMs);
  }

  /** Proposes a unique command of `bytes` bytes, at least 4, to a node. */
  propose(node: RaftNode, bytes: number): void {
    this.#proposals += 1;
    const payload = new Uint8Array(Math.max(4, bytes));
    new DataView(payload.buffer).setUint32(0, this.#proposals);
    node.deliver({ type: 'propose', payload });
  }

  read(node: RaftNode, kind: ReadKind): void {
    node.deliver({ type: 'read', kind });
  }

  /**
   * Asks a leader to change the membership. Skipped if the members with intact disks would not be a
   * quorum. Also skipped if the leader is frozen, because more disks could be wiped before
   * it handles the request.
   */
  change(node: RaftNode, changes: readonly Omit<MemberChange, 'incarnation'>[]): void {
    const configuration = node.view?.configuration;
    if (configuration === undefined || node.isFrozen) return;
    const known = changes.map(({ id, role }) => {
      return { id, role, incarnation: this.node(id).incarnation };
    });
    const target = changed(configuration, known);
    if (target === undefined || !this.#isAlive(target, [])) return;
    node.deliver({ type: 'change', target });
  }

  /** Asks a leader to transfer leadership, to the given node or to one that it chooses. */
  transfer(node: RaftNode, to: NodeId | undefined): void {
    node.deliver({ type: 'transfer', to });
  }

  stepDown(node: RaftNode): void {
    node.deliver({ type: 'step-down' });
  }

  /** Makes a node start writing a snapshot. */
  snapshot(node: RaftNode): void {
    node.takeSnapshot();
  }

  /** Wipes a node's disk, unless the other nodes would be left without a quorum. */
  wipeDisk(node: RaftNode): void {
    if (!this.hasQuorumWithout([node])) return;
    node.wipeDisk(this.#identityOf(node.id, node.disks + 1));
  }

  /** Whether every possible configuration has a quorum without these nodes. */
  hasQuorumWithout(lost: readonly RaftNode[]): boolean {
    return this.nodes.every(({ log }) => {
      if (!log.hasAllCommitted) return true;
      const later = log.configurationsFrom(this.#committed.lastIndex);
      return later.every(({ configuration }) => this.#isAlive(configuration, lost));
    });
  }

  /** Completes a node's oldest pending write now, even if it is not due yet. */
  completeWrite(node: RaftNode): void {
    node.disk.completeNext();
  }

  /**
   * Simulates a power failure in which the node's oldest `landed` pending writes reach the disk.
   */
  crash(node: RaftNode, landed: number): void {
    node.crash(landed);
  }

  /** Boots a node from its disk. Does nothing if the node is running. */
  restart(node: RaftNode): void {
    if (node.isUp) return;
    node.clock.reboot(this.#bootOffsetMs(node.id));
    this.#observe({ type: 'restarted', node: node.id });
    node.boot();
  }

  /** Cuts the link from `from` to `to`, in that direction only. */
  cut(from: RaftNode, to: RaftNode, mode: CutMode): void {
    this.network.cut(from.id, to.id, mode);
    this.#observe({ type: 'rewired', cuts: [`${from.id}>${to.id} ${mode}`] });
  }

  /** Cuts all links between the two sides, in both directions. */
  partition(isOnThisSide: (node: RaftNode) => boolean, mode: CutMode): void {
    const cuts: string[] = [];
    for (const from of this.nodes) {
      for (const to of this.nodes) {
        if (isOnThisSide(from) === isOnThisSide(to)) continue;
        this.network.cut(from.id, to.id, mode);
        cuts.push(`${from.id}>${to.id}`);
      }
    }
    this.#observe({ type: 'rewired', cuts });
  }

  /** Repairs all links. Messages that a cut link held become due now. */
  heal(): void {
    this.network.heal(this.trueMs);
    this.#observe({ type: 'rewired', cuts: [] });
  }

  /** Stops random loss, duplication and delay. Cut links and crashed nodes stay as they are. */
  stopFaults(): void {
    this.#conditions.stopFaults();
  }

  /** Whether the members that have not lost their disks form a quorum without the `lost` nodes. */
  #isAlive(configuration: Configuration, lost: readonly RaftNode[]): boolean {
    const left = configuration.members.filter(({ id, incarnation }) => {
      return this.node(id).incarnation === incarnation && !lost.some((node) => node.id === id);
    });
    return isQuorumOf(configuration, (id) => left.some((member) => member.id === id));
  }

  #find(id: NodeId): RaftNode | undefined {
    return this.nodes.find((node) => node.id === id);
  }

  /**
   * Returns a node's identity. `disks` is the number of disks that the node has had, including the
   * current one.
   */
  #identityOf(id: NodeId, disks: number): NodeIdentity {
    const log = new LogMirror(this.#initialConfiguration, this.#committed);
    return { incarnation: incarnationOf(id, disks), log };
  }

  #createNode(id: NodeId, at: number): RaftNode {
    const { clockRateBound, clockSkews } = this.profile;
    const rate = 1 + clockRateBound * (clockSkews[at] ?? 0);
    const bootOffsetMs = this.#bootOffsetMs(id);
    const clock = new ProcessClock(this.#clock, { rate, bootOffsetMs, wallOffsetMs: 0 });
    return new RaftNode(id, this.#identityOf(id, 1), {
      initialConfiguration: this.#initialConfiguration,
      clock,
      disk: new SimulatedDisk({ skipsSync: this.#faults.has('lying-disk') }),
      faults: this.#faults,
      trueMs: () => this.trueMs,
      highestCommit: () => this.#highestCommit,
      writeDueMs: () => this.trueMs + this.#conditions.writeMs(id),
      snapshotDueMs: () => this.trueMs + this.#conditions.snapshotMs(id),
      isFetchedTwice: () => this.#conditions.isFetchedTwice(id),
      fetch: (wanted) => this.#fetch(id, wanted),
      send: (message) => {
        this.#send(id, message);
      },
      observe: (event) => {
        this.#observe(event);
      },
      createCore: (loaded, life) => this.#createCore(id, loaded, life, clock.monotonicMs()),
    });
  }

  #createCore(id: NodeId, loaded: LoadedState, life: number, nowMs: number): Raft {
    const draws = this.#conditions.stream(`core/${id}/${life}`);
    const create = this.#options.createCore ?? createRaft;
    return create(
      raftOptionsOf(this.profile, this.node(id), () => draws.next()),
      loaded,
      nowMs,
    );
  }

  #bootOffsetMs(id: NodeId): number {
    return Math.floor(this.#conditions.stream(`boot/${id}`).between(0, BOOT_OFFSET_MS));
  }

  /** Returns another node's snapshot in one piece, or undefined if the fetch fails. */
  #fetch(id: NodeId, { from, snapshot }: SnapshotFetch): SnapshotFile | undefined {
    const isCut = [this.network.cutOf(from, id), this.network.cutOf(id, from)].some(Boolean);
    const sender = this.#find(from);
    if (isCut || sender === undefined || !sender.isUp || sender.isFrozen) return undefined;
    return sender.disk.fileOf(snapshot);
  }

  #send(id: NodeId, message: Message): void {
    const sender = this.node(id);
    const body = freezeMessage(this.#options.tamper?.(message) ?? message);
    const fate = this.#conditions.drawDelivery(body.from, body.to, this.trueMs);
    if (fate.lost) {
      this.#observeLost(body, 'chance');
      return;
    }
    const envelope = envelopeOf(body, sender, this.#find(body.to));
    this.network.send(body.from, body.to, envelope, fate.arrivesMs);
    if (fate.copyArrivesMs === undefined) return;
    this.network.send(body.from, body.to, envelope, fate.copyArrivesMs, 'duplicate');
  }

  #arrive(packet: Packet<Envelope>): void {
    const cut = this.network.cutOf(packet.from, packet.to);
    if (cut === 'hold') {
      this.network.hold(packet);
      return;
    }
    const { message } = packet.body;
    const reason = this.#lossReason(this.node(message.to), packet.body, cut);
    if (reason !== undefined) {
      this.#observeLost(message, reason);
      return;
    }
    this.#observe({ type: 'delivered', message, copy: packet.copy });
    this.node(message.to).deliver({ type: 'message', message });
  }

  #lossReason(
    node: RaftNode,
    envelope: Envelope,
    cut: CutMode | undefined,
  ): LostReason | undefined {
    if (cut === 'drop') return 'cut';
    if (!node.isUp) return 'node-down';
    return isAdmitted(envelope, node) ? undefined : 'not-admitted';
  }

  #observeLost(message: Message, reason: LostReason): void {
    this.#observe({ type: 'lost', message, reason });
  }

  #observe(event: WorldEvent): void {
    if (event.type === 'stepped' && event.after.commitIndex > this.#highestCommit) {
      this.#highestCommit = event.after.commitIndex;
    }
    for (const observer of this.#observers) observer.observe(event);
  }
}

function incarnationOf(id: NodeId, life: number): string {
  return `${id}.${life}`;
}

/** A source of timed events, such as the network, a disk or a timer. */
export interface TimedSource {
  /** Returns the true time of this source's next event, or undefined if it has none. */
  nextDueMs(): number | undefined;
  /** Runs this source's next event. */
  runDue(): void;
}

/** More events than this in one call indicate an endless loop. */
const EVENTS_MAX = 200_000;

/** Runs events in time order until `endMs`. Ties go to the source listed first. */
export function runUntil(clock: TrueClock, sources: readonly TimedSource[], endMs: number): void {
  for (let count = 0; ; count += 1) {
    if (count > EVENTS_MAX) throw new Error(`too many events before ${endMs} ms`);
    let earliest: TimedSource | undefined;
    let earliestMs = endMs;
    for (const source of sources) {
      const dueMs = source.nextDueMs();
      if (dueMs === undefined || dueMs > endMs) continue;
      if (earliest !== undefined && dueMs >= earliestMs) continue;
      earliest = source;
      earliestMs = dueMs;
    }
    if (earliest === undefined) break;
    // Overdue events run now, because time never goes back.
    clock.moveTo(Math.max(clock.nowMs, earliestMs));
    earliest.runDue();
  }
  clock.moveTo(endMs);
}

/** The identity that a node sends in the connection handshake. */
interface Hello {
  readonly id: NodeId;
  readonly incarnation: string;
  /** The log position of the sender's configuration. */
  readonly configuredAt: LogPosition;
}

/** A message in flight between two incarnations. It is not valid for later ones (S35). */
interface Envelope {
  readonly message: Message;
  /** The actual sender, which may differ from the one in the message. */
  readonly from: Hello;
  /** The receiver's incarnation, or undefined if there is no connection. */
  readonly to: string | undefined;
}

function envelopeOf(message: Message, sender: RaftNode, to: RaftNode | undefined): Envelope {
  const isLetIn = to !== undefined && letsIn(sender, helloOf(to));
  return { message, from: helloOf(sender), to: isLetIn ? to.incarnation : undefined };
}

function isAdmitted({ message, from, to }: Envelope, receiver: RaftNode): boolean {
  return message.from === from.id && to === receiver.incarnation && letsIn(receiver, from);
}

/**
 * Admits known members and unknown nodes. A known id with another incarnation is admitted only if
 * it has a newer configuration.
 */
function letsIn(node: RaftNode, { id, incarnation, configuredAt }: Hello): boolean {
  const { configuration } = node.log.configuration;
  const known = configuration.members.find((member) => member.id === id);
  if (known === undefined || known.incarnation === incarnation) return true;
  return isLater(configuredAt, configuredAtIn(node));
}

function helloOf(node: RaftNode): Hello {
  return { id: node.id, incarnation: node.incarnation, configuredAt: configuredAtIn(node) };
}

function configuredAtIn({ log }: RaftNode): LogPosition {
  const { index } = log.configuration;
  return { index, term: (log.termAt(index) ?? NO_TERM) as Term };
}

/** A member's new role. `gone` removes it. */
interface MemberChange {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly role: 'voter' | 'learner' | 'gone';
}

function memberOf(
  { id, incarnation }: Omit<MemberChange, 'role'>,
  role: 'voter' | 'learner' = 'voter',
): ConfigurationMember {
  return { id, incarnation, address: '', role, replaces: undefined };
}

/**
 * Returns the members after a change, or undefined if it leaves no voter or combines a demotion
 * with other changes. A member that lost its disk returns as a learner.
 */
function changed(from: Configuration, changes: readonly MemberChange[]): Configuration | undefined {
  let members = from.members.filter(({ role }) => role !== 'leaving').map(settled);
  for (const change of changes) {
    const { id, incarnation, role } = change;
    const known = members.find((member) => member.id === id);
    const others = members.filter((member) => member !== known);
    const isStranger = known !== undefined && known.incarnation !== incarnation;
    if (role === 'gone') members = others;
    else if (isStranger) members = [...others, memberOf(change, 'learner')];
    else if (known === undefined) members = [...others, memberOf(change, role)];
    else members = members.map((member) => (member === known ? { ...member, role } : member));
  }
  const target = { members };
  const [before = []] = voterSetsOf(from);
  const [after = []] = voterSetsOf(target);
  const coming = after.filter((id) => !before.includes(id));
  const going = before.filter((id) => !after.includes(id));
  const isDemotion = going.some((id) => members.some((member) => member.id === id));
  if (after.length === 0 || (isDemotion && coming.length + going.length > 1)) return undefined;
  return target;
}

function settled(member: ConfigurationMember): ConfigurationMember {
  return member.role === 'joining' ? { ...member, role: 'voter' } : member;
}
