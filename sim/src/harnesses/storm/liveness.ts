import type { Configuration, NodeId } from '@raftd/raft';
import type { CoreView } from '../../kernel/core-view.js';
import { isJoint, isQuorumOf, isVoterOf } from '../../kernel/quorums.js';
import type { ClientPool } from '../workload/client-pool.js';
import { newLock, type LivenessCall, newWrite } from '../workload/operations/new-work.js';
import { possibleConfigurations, type StormCluster } from './cluster.js';
import { addressOf, isMember } from './node/identity.js';
import type { StormNode } from './node/storm-node.js';
import { linksOfNode, removeDegradation, cutLinks, injectDegradation } from './perform.js';
import { type LastingFault, type LivenessPlan, DEGRADATIONS, type StormProfile } from './plan.js';

/**
 * The simulator ends all faults on a quorum of nodes (the "core"). These nodes must then elect a
 * leader within this many times `electionTimeoutMs`.
 */
const ELECTIONS_MAX = 10;
/**
 * A new write or lock must succeed within this time, which is long enough for the leases of dead
 * clients to expire.
 */
const NEW_WORK_MS = 60_000;
const NEW_WORK_RETRY_MS = 500;
/** A leader that is low on disk space has this long to notice it and transfer leadership. */
const HAND_OVER_MS = 10_000;
/** All calls must return within this time after the repair. */
const SETTLE_MS = 180_000;
/** Once writes stop, the healthy nodes must converge within this time. */
const CONVERGE_MS = 10_000;
/**
 * After the nodes have converged, all watches must catch up within this time. It allows a client to
 * detect a node that has stopped answering.
 */
const SHOWN_MS = 60_000;
/** How often the liveness check tests a condition that it is waiting for. */
const LOOK_EVERY_MS = 20;

/** Runs until the given true time. Returns false if the storm failed meanwhile. */
type Advance = (toMs: number) => Promise<boolean>;

interface LivenessRun {
  readonly cluster: StormCluster;
  readonly clientPool: ClientPool;
  readonly profile: StormProfile;
  readonly plan: LivenessPlan;
  readonly advance: Advance;
  readonly leaderChanges: () => number;
  /** Whether an open watch has yet to deliver an event that was logged before convergence. */
  readonly hasUndeliveredEvents: () => boolean;
  /** Reports how many election timeouts the repaired quorum needed to elect a leader. */
  readonly onElected: (elections: number) => void;
  readonly fail: (checker: string, sentence: string) => void;
}

/**
 * Requires a healthy majority to elect a leader, finish all calls and membership changes, converge
 * and stay stable.
 */
export async function checkLiveness(run: LivenessRun): Promise<void> {
  const { cluster, profile } = run;
  if (!(await form(run)) || !(await endAdministration(run))) return;
  const core = chooseCore(cluster, run.plan);
  if (core === undefined) {
    run.fail('liveness', 'too many members have lost their disks');
    return;
  }
  healCore(run, core);
  const sick = sicknessesOf(run, core);
  // A node with a disk or link fault may stay leader until a write reveals the fault.
  if (sick.length > 0 && !(await demandWork(run, newWrite, 'a write'))) return;
  const healedMs = faultsEndMs(cluster, core) + (sick.includes('low-disk') ? HAND_OVER_MS : 0);
  const electionMs = profile.electionTimeoutMs;
  const members = (): readonly RepairedMember[] => votersOf(cluster, core).map(coreMember);
  const before = progressOf(members());
  const leads = (): boolean => leaderOfRepaired(members(), before) !== undefined;
  const unled = 'the healthy nodes have no common leader that commits entries';
  const waitForLeader = (): Promise<boolean> =>
    waitFor(run, ELECTIONS_MAX * electionMs, leads, unled, { atMs: healedMs });
  if (!(await waitForLeader())) return;
  run.onElected(Math.max(0, cluster.trueMs - healedMs) / electionMs);
  const open = (): string => `calls are still pending: ${run.clientPool.pending().join(', ')}`;
  if (!(await waitForCalls(run, core, open))) return;
  if (!(await demandWork(run, newWrite, 'a write'))) return;
  if (!(await demandWork(run, newLock, 'a new lock'))) return;
  const isSettled = (): boolean => hasSettled(cluster, core);
  const unsettled = (): string =>
    `the membership has not settled: ${describe(cluster.configuration)}`;
  if (!(await waitFor(run, CONVERGE_MS, isSettled, unsettled))) return;
  const isEqual = (): boolean => isConverged(votersOf(cluster, core));
  if (!(await waitFor(run, CONVERGE_MS, isEqual, 'the healthy nodes do not converge'))) return;
  demandEqualStates(run, votersOf(cluster, core));
  if (!(await demandShown(run, core))) return;
  // A leader may still step down because it did not hear a quorum before the repair.
  if (!(await run.advance(Math.max(cluster.trueMs, healedMs + 2 * electionMs)))) return;
  if (!(await waitForLeader())) return;
  const changes = run.leaderChanges();
  if (!(await run.advance(cluster.trueMs + 2 * ELECTIONS_MAX * electionMs))) return;
  if (run.leaderChanges() === changes) return;
  run.fail('liveness', 'the healthy nodes changed their leader without a fault');
}

/** Returns the kinds of degradation that the nodes outside `core` keep. */
function sicknessesOf({ plan }: LivenessRun, core: readonly StormNode[]): LastingFault[] {
  const left = plan.broken.filter(({ node }) => !core.some(({ position }) => position === node));
  return DEGRADATIONS.filter((sickness) => left.some(({ how }) => how === sickness));
}

/** Repeats a call until it succeeds, or the state machine applies it and finds a limit reached. */
async function demandWork(run: LivenessRun, work: LivenessCall, name: string): Promise<boolean> {
  const endMs = run.cluster.trueMs + NEW_WORK_MS;
  for (;;) {
    const attempt: { result?: string } = {};
    run.clientPool.attempt(async (worker) => {
      const outcome = await work(worker);
      attempt.result = outcome.ok ? 'ok' : outcome.code;
    });
    const hasEnded = (): boolean => attempt.result !== undefined;
    if (!(await waitFor(run, NEW_WORK_MS, hasEnded, `${name} does not return`))) return false;
    if (attempt.result === 'ok' || attempt.result === 'CAPACITY_REACHED') return true;
    if (run.cluster.trueMs >= endMs) {
      run.fail('liveness', `${name} fails with ${attempt.result} although a quorum is healthy`);
      return false;
    }
    if (!(await run.advance(run.cluster.trueMs + NEW_WORK_RETRY_MS))) return false;
  }
}

function waitForCalls(
  run: LivenessRun,
  core: readonly StormNode[],
  complaint: () => string,
): Promise<boolean> {
  const endMs = run.cluster.trueMs + SETTLE_MS;
  const isDone = (): boolean =>
    run.clientPool.isIdle || (run.cluster.trueMs >= endMs && waitsForRoom(run, core));
  return waitFor(run, SETTLE_MS, isDone, complaint);
}

/**
 * Whether the only pending calls are campaigns that cannot succeed, because the number of elections
 * has reached `electionsMax`. Configured elections are never removed, so they can use up that
 * limit. A campaign that lost its queue position then retries until there is room.
 */
function waitsForRoom({ cluster, clientPool }: LivenessRun, core: readonly StormNode[]): boolean {
  const state = votersOf(cluster, core)[0]?.machine?.state;
  if (state?.settings === undefined) return false;
  const kept = [...state.elections.values()].filter(
    ({ vacantSinceMs, pause, grants, queue }) =>
      (vacantSinceMs ?? pause) === undefined && grants.size + queue.size === 0,
  );
  const areCampaigns = clientPool
    .pending()
    .every((call) => /: (lead|acquire|acquire-all),/.test(call));
  return areCampaigns && kept.length >= state.settings.electionsMax;
}

/** Lets an unfinished bootstrap complete, which needs every node. */
async function form(run: LivenessRun): Promise<boolean> {
  const { cluster } = run;
  if (cluster.isBootstrapped) return true;
  cluster.network.links.heal();
  cluster.observe({ type: 'rewired', cuts: [] });
  for (const node of cluster.nodes) repair(cluster, node);
  const hasFormed = (): boolean => cluster.isBootstrapped;
  return waitFor(run, CONVERGE_MS, hasFormed, 'the cluster does not form', {
    since: 'the network was healed',
  });
}

/** Stops operator requests, because a late one could remove a healthy node. */
async function endAdministration(run: LivenessRun): Promise<boolean> {
  const { administrators } = run.cluster;
  run.cluster.cancelCrashes();
  administrators.close();
  const isQuiet = (): boolean => administrators.isQuiet;
  return waitFor(run, CONVERGE_MS, isQuiet, 'admin requests are still pending', {
    since: 'the fault phase ended',
  });
}

/** Ends all faults on the `core` nodes, and gives the other nodes their permanent faults. */
function healCore({ cluster, clientPool, plan }: LivenessRun, core: readonly StormNode[]): void {
  cluster.observe({ type: 'phase', phase: 'liveness', core: core.map(({ id }) => id) });
  for (const node of cluster.nodes) {
    if (core.includes(node)) continue;
    const broken = plan.broken.find(({ node: position }) => position === node.position);
    const isDamaged = node.disk.isDamaged || node.disk.hasDamagedSnapshot;
    // A healthy node that was removed must not disrupt the cluster.
    if (broken !== undefined) breakForGood(cluster, node, broken.how);
    // A node runs on with damaged files, and could lead although the core excludes it.
    else if (isDamaged && node.view !== undefined) breakForGood(cluster, node, 'down');
  }
  const { links } = cluster.network;
  for (const from of core) for (const to of core) links.repair(from.position, to.position);
  cluster.observe({ type: 'rewired', cuts: [] });
  cluster.network.stopFaults(core.map(({ position }) => position));
  cluster.administrators.stopFaults();
  for (const node of core) repair(cluster, node);
  clientPool.heal(core.map(({ id }) => addressOf(id)));
}

/**
 * Returns the time at which the faults stop affecting the repaired nodes, which is when their
 * delayed messages and stalled writes are done. For example, each late heartbeat of a dead leader
 * restarts an election timer.
 */
function faultsEndMs({ network, trueMs }: StormCluster, core: readonly StormNode[]): number {
  const endsMs = core.flatMap((node) => [network.emptyAtMs(node), node.disk.stalledUntilMs]);
  return Math.max(trueMs, ...endsMs);
}

function repair(cluster: StormCluster, node: StormNode): void {
  removeDegradation(cluster, node);
  node.thaw({ timersFirst: false });
  node.start();
}

function breakForGood(cluster: StormCluster, node: StormNode, how: LastingFault): void {
  switch (how) {
    case 'down':
      node.crash('nothing');
      return;
    case 'frozen':
      node.freeze();
      return;
    case 'isolated':
      cutLinks(cluster, linksOfNode(cluster, node, 'both'));
      return;
    case 'mute':
      cutLinks(cluster, linksOfNode(cluster, node, 'out'));
      return;
    case 'deaf':
      cutLinks(cluster, linksOfNode(cluster, node, 'in'));
      return;
    default:
      injectDegradation(cluster, node, how);
  }
}

function coreMember({ id, view, log }: StormNode): RepairedMember {
  return { id, view, commitTerm: view && log.termAt(view.commitIndex) };
}

/** Whether no membership change is pending and all new members are voters. */
function hasSettled(cluster: StormCluster, core: readonly StormNode[]): boolean {
  const { configuration } = cluster;
  if (isJoint(configuration) || possibleConfigurations(cluster).length > 1) return false;
  const voters = votersOf(cluster, core);
  return core.every((node) => voters.includes(node) || isGone(configuration, node));
}

function isGone(configuration: Configuration, node: StormNode): boolean {
  return !node.isJoining && !isMember(configuration, node);
}

function describe({ members }: Configuration): string {
  return members.map(({ id, incarnation, role }) => `${incarnation || id} (${role})`).join(', ');
}

/** Whether all given nodes have the same log and have applied all of it. */
function isConverged([first, ...others]: readonly StormNode[]): boolean {
  if (first?.view === undefined) return false;
  const { lastIndex, term } = first.view;
  const isAt = ({ view, log }: StormNode): boolean =>
    view?.term === term &&
    view.lastIndex === lastIndex &&
    view.appliedIndex === lastIndex &&
    log.chainAt(lastIndex) === first.log.chainAt(lastIndex);
  return isAt(first) && others.every(isAt);
}

/** L5: equal logs must produce equal states. */
function demandEqualStates({ fail }: LivenessRun, core: readonly StormNode[]): void {
  const hashes = core.map(({ id, machine }) => {
    machine?.checkInvariants();
    return { id, hash: machine?.stateHash() };
  });
  const [first, ...others] = hashes;
  for (const { id, hash } of others) {
    if (hash === first?.hash) continue;
    fail('L5', `${id} and ${first?.id ?? ''} have different states after the same log`);
  }
}

/** Requires every watch, on any node, to deliver all logged events. */
async function demandShown(run: LivenessRun, core: readonly StormNode[]): Promise<boolean> {
  const { cluster, clientPool } = run;
  cluster.observe({ type: 'phase', phase: 'converged' });
  const endMs = cluster.trueMs + SHOWN_MS;
  while (run.hasUndeliveredEvents() && cluster.trueMs < endMs) {
    if (!(await run.advance(Math.min(endMs, cluster.trueMs + LOOK_EVERY_MS)))) return false;
  }
  // The watch checkers report any events that are still missing.
  cluster.observe({ type: 'phase', phase: 'all-shown' });
  clientPool.endWatches();
  const open = (): string => `watches do not end: ${clientPool.pending().join(', ')}`;
  return waitForCalls(run, core, open);
}

/** The event from which a time limit counts, and its true time. */
interface WaitStart {
  readonly since?: string;
  readonly atMs?: number;
}

async function waitFor(
  run: LivenessRun,
  limitMs: number,
  isReached: () => boolean,
  complaint: string | (() => string),
  { since = 'faults stopped on a quorum', atMs = run.cluster.trueMs }: WaitStart = {},
): Promise<boolean> {
  const endMs = atMs + limitMs;
  while (!isReached()) {
    const nowMs = run.cluster.trueMs;
    if (nowMs >= endMs) {
      const sentence = typeof complaint === 'string' ? complaint : complaint();
      run.fail('liveness', `${sentence}, ${limitMs} ms after ${since}`);
      return false;
    }
    if (!(await run.advance(Math.min(endMs, nowMs + LOOK_EVERY_MS)))) return false;
  }
  return true;
}

/**
 * Chooses the nodes whose faults end before the liveness check: the voters listed in the plan,
 * joining nodes, and enough other voters for a quorum in every configuration that may still take
 * effect. Returns undefined if too many nodes are permanently lost to form such a quorum.
 */
function chooseCore(cluster: StormCluster, plan: LivenessPlan): readonly StormNode[] | undefined {
  const configurations = possibleConfigurations(cluster);
  const standing = cluster.nodes.filter(({ isLost }) => !isLost);
  const isNew = (node: StormNode): boolean =>
    node.isJoining || configurations.some((one) => isLearner(one, node));
  const voters = standing.filter((node) => configurations.some((one) => isVoter(one, node)));
  const isPlanned = ({ position }: StormNode): boolean => plan.core.includes(position);
  const core = new Set(standing.filter(isNew));
  for (const node of voters.filter(isPlanned)) core.add(node);
  for (const node of voters) {
    if (isQuorum(configurations, core)) break;
    core.add(node);
  }
  if (!isQuorum(configurations, core)) return undefined;
  return cluster.nodes.filter((node) => core.has(node));
}

/** The repaired nodes that are currently voters. */
function votersOf(
  { configuration }: StormCluster,
  core: readonly StormNode[],
): readonly StormNode[] {
  return core.filter((node) => isVoter(configuration, node));
}

function isQuorum(configurations: readonly Configuration[], core: ReadonlySet<StormNode>): boolean {
  return configurations.every((configuration) => {
    const members = [...core].filter((node) => isMember(configuration, node));
    return isQuorumOf(configuration, (id) => members.some((member) => member.id === id));
  });
}

function isVoter(configuration: Configuration, node: StormNode): boolean {
  return isMember(configuration, node) && isVoterOf(configuration, node.id);
}

function isLearner(configuration: Configuration, node: StormNode): boolean {
  return isMember(configuration, node) && !isVoterOf(configuration, node.id);
}

/**
 * The Raft state of one node in the "core": the quorum of nodes on which the simulator ends all
 * faults, to check that the cluster makes progress again.
 */
export interface RepairedMember {
  readonly id: NodeId;
  /** Undefined while the node is down. */
  readonly view: Pick<CoreView, 'role' | 'term' | 'commitIndex' | 'leaderId'> | undefined;
  /** The term of the entry at its commit index. */
  readonly commitTerm: number | undefined;
}

/** The highest commit index and term in the repaired quorum at one point in time. */
interface QuorumProgress {
  readonly commitIndex: number;
  readonly term: number;
}

/** Returns the highest commit index and the highest term among the repaired nodes. */
export function progressOf(core: readonly RepairedMember[]): QuorumProgress {
  return {
    commitIndex: Math.max(...core.map(({ view }) => view?.commitIndex ?? 0)),
    term: Math.max(...core.map(({ view }) => view?.term ?? 0)),
  };
}

/**
 * Returns the leader that all healthy nodes follow. Its term and commit index must be at least
 * those in `before`, and it must have committed an entry of its own term. This excludes a deposed
 * leader.
 */
export function leaderOfRepaired(
  core: readonly RepairedMember[],
  before: QuorumProgress,
): NodeId | undefined {
  const leader = core.find(({ id, view, commitTerm }) => {
    if (view?.role !== 'leader' || view.term < before.term) return false;
    if (view.commitIndex < before.commitIndex || commitTerm !== view.term) return false;
    return core.every((other) => other.id === id || follows(other, id, view.term));
  });
  return leader?.id;
}

function follows({ view }: RepairedMember, leader: NodeId, term: number): boolean {
  return view?.term === term && view.leaderId === leader;
}
