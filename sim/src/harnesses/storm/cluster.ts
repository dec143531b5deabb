import type { Coordinator } from '@raftd/coordinator';
import {
  type Configuration,
  type ConfigurationMember,
  type LogIndex,
  NO_INDEX,
  type NodeId,
} from '@raftd/raft';
import { type ClusterProbe, leaderAmong } from '../../kernel/cluster-probe.js';
import { createRaft } from '../../kernel/core-view.js';
import type { DriverFault } from '../../kernel/disk.js';
import type { ScheduledEvent, EventQueue } from '../../kernel/event-queue.js';
import type { Stepped } from '../../kernel/events.js';
import { CommittedLog } from '../../kernel/log-mirror.js';
import { isJoint, isQuorumOf } from '../../kernel/quorums.js';
import { Administrators } from './administrators.js';
import type { StormEvent } from './events.js';
import type { Listeners, NodeListener } from './net/connection-ends.js';
import { PeerNetwork } from './net/peer-network.js';
import { addressOf, initialConfigurationOf, isMember } from './node/identity.js';
import {
  type ChangeOptions,
  type CreateCore,
  createSharedCodec,
  type NodeDependencies,
  type NodeRule,
} from './node/node-incarnation.js';
import { StormNode } from './node/storm-node.js';
import {
  type FaultKind,
  machineCountOf,
  type NodeTarget,
  type StormCommand,
  type StormPlan,
  type StormProfile,
} from './plan.js';

/** The cluster state that observers can read in addition to the events. */
export interface StormProbe extends ClusterProbe {
  /** The last configuration committed on any node. */
  readonly configuration: Configuration;
  /** The state machine of a node that is up. */
  machineOf(node: NodeId): Coordinator | undefined;
  /** Whether the node's process is running and not frozen. */
  isAwake(node: NodeId): boolean;
  /** Whether the node would pass its readiness probe. */
  isReady(node: NodeId): boolean;
  /** Whether the link from `from` to `to` drops all messages. */
  isCut(from: NodeId, to: NodeId): boolean;
}

interface StormClusterOptions {
  readonly plan: StormPlan;
  readonly eventQueue: EventQueue;
  /** Receives every event. Never throws. */
  readonly observe: (event: StormEvent) => void;
  /** Reports a failure that no injected fault explains. */
  readonly onDefect: (sentence: string) => void;
  /** Reports a violation of a single-node invariant. */
  readonly onBroken: (rule: NodeRule, sentence: string) => void;
  readonly driverFaults?: readonly DriverFault[];
  readonly createCore?: CreateCore | undefined;
  readonly nodeOptions?: ChangeOptions | undefined;
}

type CrashRequest = Pick<Extract<StormCommand, { type: 'crash-mid-change' }>, 'landed' | 'afterMs'>;

/** All hosts of a storm and the network between them. */
export class StormCluster implements StormProbe, Listeners {
  readonly eventQueue: EventQueue;
  readonly nodes: readonly StormNode[];
  readonly network: PeerNetwork;
  readonly initialConfiguration: Configuration;
  /** The entries that any node has committed, including compacted ones. */
  readonly committed: CommittedLog = new CommittedLog();
  readonly administrators: Administrators;
  readonly #byId = new Map<NodeId, StormNode>();
  readonly #observe: (event: StormEvent) => void;
  #highestCommit: LogIndex = NO_INDEX;
  /** A crash to inject when a leader next starts a joint change. */
  #crashRequest: CrashRequest | undefined;
  /** The crashes that `crashMidChange` has already scheduled. */
  readonly #crashes: ScheduledEvent[] = [];
  #isBootstrapped = false;

  constructor(options: StormClusterOptions) {
    const { plan, eventQueue, onDefect, onBroken } = options;
    const { profile, seed } = plan;
    this.eventQueue = eventQueue;
    this.#observe = options.observe;
    const ids = Array.from({ length: machineCountOf(profile) }, (_, at) => `n${at + 1}` as NodeId);
    this.initialConfiguration = initialConfigurationOf(ids.slice(0, profile.nodeCount));
    this.administrators = new Administrators({
      plan,
      eventQueue,
      addresses: ids.map(addressOf),
      listenerAt: (address) => this.listenerAt(address),
      observe: this.observe,
    });
    const around: NodeDependencies = {
      eventQueue,
      seed,
      profile,
      initialConfiguration: this.initialConfiguration,
      driverFaults: new Set(options.driverFaults ?? []),
      createCore: withTightLimits(options.createCore ?? createRaft, profile),
      nodeOptions: options.nodeOptions,
      codec: createSharedCodec(),
      committed: this.committed,
      network: () => this.network,
      administrators: this.administrators,
      isMember: (node) => isMember(this.configuration, node),
      highestCommit: () => this.#highestCommit,
      observe: this.observe,
      onFault: this.onFault,
      onDefect,
      onBroken,
    };
    this.nodes = ids.map((id, position) => new StormNode(id, position, around));
    for (const node of this.nodes) this.#byId.set(node.id, node);
    const { observe, onFault } = this;
    this.network = new PeerNetwork(
      { eventQueue, plan, listeners: this, observe, onFault },
      this.nodes,
    );
  }

  get trueMs(): number {
    return this.eventQueue.nowMs;
  }

  /** The address of each host, by position. */
  get addresses(): readonly string[] {
    return this.nodes.map(({ id }) => addressOf(id));
  }

  /**
   * Whether all initial members have stored the cluster identity. The loss of a member before then
   * would prevent the bootstrap, which is a documented limit.
   */
  get isBootstrapped(): boolean {
    this.#isBootstrapped ||= this.nodes.every(
      ({ disk, cannotRestart, isSpare }) => disk.hasIdentity || cannotRestart || isSpare,
    );
    return this.#isBootstrapped;
  }

  /** The last configuration committed on any node. */
  get configuration(): Configuration {
    return this.committed.configurations.at(-1)?.configuration ?? this.initialConfiguration;
  }

  node(id: NodeId): StormNode {
    const found = this.#byId.get(id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  /** Like `node`, but returns undefined for an unknown id. */
  find(id: NodeId): StormNode | undefined {
    return this.#byId.get(id);
  }

  machineOf(node: NodeId): Coordinator | undefined {
    return this.#byId.get(node)?.machine;
  }

  isAwake(node: NodeId): boolean {
    const { isUp, process } = this.node(node);
    return isUp && !process.isFrozen;
  }

  isReady(node: NodeId): boolean {
    return this.node(node).isReady;
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.network.links.isCut(this.node(from).position, this.node(to).position);
  }

  listenerAt(address: string): NodeListener | undefined {
    return this.nodes.find(({ id }) => addressOf(id) === address)?.listener;
  }

  start(): void {
    for (const { id, isSkewed } of this.nodes) {
      if (isSkewed) this.#observe({ type: 'fault-injected', kind: 'clock-rate', of: id });
    }
    for (const node of this.nodes) node.start();
  }

  /** The node at a position, modulo the node count. */
  nth(position: number): StormNode {
    const node = this.nodes[position % this.nodes.length];
    if (node === undefined) throw new Error('the storm has no nodes');
    return node;
  }

  /** The node that a target currently refers to. */
  resolve(target: NodeTarget): StormNode | undefined {
    if (typeof target === 'number') return this.nth(target);
    if (target === 'leader') return this.leader();
    if (target === 'old-leader') return this.#oldLeader();
    const leader = this.leader();
    const from = leader === undefined ? 0 : leader.position + 1;
    for (let step = 0; step < this.nodes.length; step += 1) {
      const node = this.nth(from + step);
      if (node.isUp && node !== leader) return node;
    }
    return undefined;
  }

  /** The leader with the highest term, even if it is frozen. */
  leader(): StormNode | undefined {
    return leaderAmong(this.nodes);
  }

  /** Crashes the next leader that starts a joint change. */
  crashMidChange(crashRequest: CrashRequest): void {
    this.#crashRequest = crashRequest;
  }

  /** Cancels the crashes of `crashMidChange` that have not happened yet. */
  cancelCrashes(): void {
    this.#crashRequest = undefined;
    for (const booking of this.#crashes.splice(0)) booking.cancel();
  }

  /** Passes an event to the observers, after noting commits and scheduling a requested crash. */
  readonly observe = (event: StormEvent): void => {
    if (event.type === 'stepped') {
      if (event.after.commitIndex > this.#highestCommit) {
        this.#highestCommit = event.after.commitIndex;
      }
      if (this.#crashRequest !== undefined) this.#scheduleRequestedCrash(this.#crashRequest, event);
    }
    this.#observe(event);
  };

  /** Schedules the requested crash. It is deferred because this method runs inside a Raft call. */
  #scheduleRequestedCrash({ landed, afterMs }: CrashRequest, { node, after, view }: Stepped): void {
    if (after.role !== 'leader' || !isJoint(view.configuration)) return;
    this.#crashRequest = undefined;
    const crash = (): void => {
      if (this.node(node).crash(landed)) this.onFault('crash');
    };
    this.#crashes.push(this.eventQueue.at(this.trueMs + afterMs, crash));
  }

  /** Reports that an injected fault took effect. */
  readonly onFault = (kind: FaultKind): void => {
    this.#observe({ type: 'fault-injected', kind });
  };

  #oldLeader(): StormNode | undefined {
    let latestTerm = 0;
    for (const { view } of this.nodes) latestTerm = Math.max(latestTerm, view?.term ?? 0);
    return this.nodes.find(({ view }) => view?.role === 'leader' && view.term < latestTerm);
  }
}

function withTightLimits(create: CreateCore, { tight }: StormProfile): CreateCore {
  if (tight === undefined) return create;
  return (options, loaded, nowMs) =>
    create({ ...options, limits: { ...options.limits, ...tight.core } }, loaded, nowMs);
}

/**
 * Returns every configuration that may still take effect: the last committed one, and any later one
 * in the log of a node that could become leader.
 */
export function possibleConfigurations(cluster: StormCluster): readonly Configuration[] {
  const found = new Map<number, Configuration>();
  for (const { log } of cluster.nodes) {
    if (!log.hasAllCommitted) continue;
    for (const { index, configuration } of log.configurationsFrom(cluster.committed.lastIndex)) {
      found.set(index, configuration);
    }
  }
  return found.size > 0 ? [...found.values()] : [cluster.initialConfiguration];
}

/** Whether the member still has its original, undamaged disk. */
function isIntact(cluster: StormCluster, { id, incarnation }: ConfigurationMember): boolean {
  const node = cluster.find(id);
  return node !== undefined && node.incarnation === incarnation && !node.isLost;
}

/**
 * Returns the voters that lost their disks. Operators remove or replace these before any other
 * member.
 */
export function lostVoters(cluster: StormCluster): readonly NodeId[] {
  const lost = possibleConfigurations(cluster).flatMap(({ members }) =>
    members.filter((one) => one.role !== 'learner' && !isIntact(cluster, one)),
  );
  return [...new Set(lost.map(({ id }) => id))];
}

/**
 * Whether a node's disk may be lost: no membership change is pending, and the other nodes form a
 * quorum.
 */
export function mayLoseDisk(cluster: StormCluster, lost: StormNode): boolean {
  if (!cluster.administrators.isQuiet) return false;
  const [inForce, ...others] = possibleConfigurations(cluster);
  if (inForce === undefined || others.length > 0 || isJoint(inForce)) return false;
  if (inForce.members.some((one) => one.role === 'learner' && isIntact(cluster, one))) return false;
  const intact = inForce.members.filter((one) => one.id !== lost.id && isIntact(cluster, one));
  return isQuorumOf(inForce, (id) => intact.some((member) => member.id === id));
}
