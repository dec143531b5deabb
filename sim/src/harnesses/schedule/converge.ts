import type { RaftNode } from '../../kernel/node.js';
import { isJoint } from '../../kernel/quorums.js';
import type { World } from '../../kernel/world.js';

/**
 * A fault that one node keeps after the simulator has removed the faults of the other nodes. A
 * `mute` node cannot send messages, and a `deaf` node cannot receive them.
 */
export type PermanentFault = 'down' | 'frozen' | 'isolated' | 'mute' | 'deaf';

export interface ConvergeOptions {
  /** The faults by node position. Nodes that a quorum needs are repaired anyway. */
  readonly broken: ReadonlyMap<number, PermanentFault>;
  /** The time limit for electing a leader, in maximum election timeouts (twice the base). */
  readonly timeoutsMax: number;
}

export interface Converged {
  /** The time from the repair until a leader committed, in maximum election timeouts. */
  readonly timeoutsToLeader: number;
}

/** How many election timeouts the cluster must stay stable after it converges. */
const CALM_TIMEOUTS = 10;

/** A liveness failure: the cluster should make progress but does not. */
export class Stalled extends Error {
  constructor(sentence: string) {
    super(`stalled: ${sentence}`);
    this.name = 'Stalled';
  }
}

/**
 * Repairs a quorum (the "core"), makes all other faults permanent, and requires progress in bounded
 * time. Repairing every node would hide disruption by faulty ones.
 *
 * @throws {Stalled}
 */
export function converge(world: World, { broken, timeoutsMax }: ConvergeOptions): Converged {
  const core = coreBeside(world, broken);
  heal(world, core, broken);

  const healedMs = world.trueMs;
  const timeoutMs = 2 * world.profile.electionTimeoutMs;
  const limitMs = timeoutsMax * timeoutMs;
  advanceUntil(world, limitMs, () => leaderOf(core) !== undefined);
  if (leaderOf(core) === undefined) {
    throw new Stalled(`no leader in ${timeoutsMax} election timeouts: ${describe(core)}`);
  }
  const timeoutsToLeader = (world.trueMs - healedMs) / timeoutMs;

  // Lagging nodes must catch up, and joint changes must finish, without further requests.
  demandLevel(world, core, limitMs);
  demandProgress(world, core, limitMs);
  const leader = leaderOf(core);
  if (leader !== undefined) world.transfer(leader, undefined);
  demandProgress(world, core, limitMs);
  expectCalm(world, core, CALM_TIMEOUTS * timeoutMs);
  return { timeoutsToLeader };
}

/** Chooses the nodes to repair, which must include a quorum of the members. */
function coreBeside(world: World, broken: ConvergeOptions['broken']): readonly RaftNode[] {
  const lost: RaftNode[] = [];
  for (const position of broken.keys()) {
    const node = world.nth(position);
    if (world.hasQuorumWithout([...lost, node])) lost.push(node);
  }
  return world.nodes.filter((node) => !lost.includes(node));
}

function heal(world: World, core: readonly RaftNode[], broken: ConvergeOptions['broken']): void {
  world.heal();
  world.stopFaults();
  for (const [position, node] of world.nodes.entries()) {
    node.thaw({ timersFirst: true });
    world.restart(node);
    const breakage = broken.get(position);
    if (breakage !== undefined && !core.includes(node)) breakNode(world, node, breakage);
  }
}

function breakNode(world: World, node: RaftNode, breakage: PermanentFault): void {
  if (breakage === 'down') world.crash(node, 0);
  if (breakage === 'frozen') node.freeze();
  for (const other of world.nodes) {
    if (other === node) continue;
    if (breakage === 'isolated' || breakage === 'mute') world.cut(node, other, 'drop');
    if (breakage === 'isolated' || breakage === 'deaf') world.cut(other, node, 'drop');
  }
}

/** Advances time by heartbeat intervals until `reached` returns true or `limitMs` has passed. */
function advanceUntil(world: World, limitMs: number, reached: () => boolean): void {
  const endMs = world.trueMs + limitMs;
  while (world.trueMs < endMs && !reached()) world.advance(world.profile.heartbeatMs);
}

/** Returns the repaired quorum's leader, once it has committed an entry of its own term. */
function leaderOf(core: readonly RaftNode[]): RaftNode | undefined {
  return core.find((node) => {
    const { view } = node;
    return view?.role === 'leader' && node.log.termAt(view.commitIndex) === view.term;
  });
}

/** Returns the repaired nodes that are in this leader's configuration, including the leader. */
function membersOf(leader: RaftNode, core: readonly RaftNode[]): readonly RaftNode[] {
  const { members } = leader.log.configuration.configuration;
  return core.filter(({ id, incarnation }) =>
    members.some((member) => member.id === id && member.incarnation === incarnation),
  );
}

/** Proposes an entry, with retries, until all healthy nodes have it. */
function demandProgress(world: World, core: readonly RaftNode[], limitMs: number): void {
  const before = commitOf(core);
  const endMs = world.trueMs + limitMs;
  while (commitOf(core) <= before && world.trueMs < endMs) {
    const leader = leaderOf(core);
    if (leader !== undefined) world.propose(leader, 16);
    world.advance(world.profile.electionTimeoutMs);
  }
  if (commitOf(core) <= before) throw new Stalled(`no new entry commits: ${describe(core)}`);
  demandLevel(world, core, limitMs);
}

function commitOf(core: readonly RaftNode[]): number {
  return Math.max(...core.map(({ view }) => view?.commitIndex ?? 0));
}

/** Advances time until the repaired members have the same applied log, or throws `Stalled`. */
function demandLevel(world: World, core: readonly RaftNode[], limitMs: number): void {
  advanceUntil(world, limitMs, () => isLevel(core));
  if (!isLevel(core)) throw new Stalled(`the logs do not converge: ${describe(core)}`);
}

/** Whether all repaired members have stored and applied the whole log, and no change is pending. */
function isLevel(core: readonly RaftNode[]): boolean {
  const leader = leaderOf(core);
  if (leader?.view === undefined) return false;
  const { lastIndex, commitIndex } = leader.view;
  const { configuration } = leader.log.configuration;
  if (commitIndex !== lastIndex || isJoint(configuration)) return false;
  const chain = leader.log.chainAt(lastIndex);
  return membersOf(leader, core).every(({ view, log, disk }) => {
    const isSame = view?.lastIndex === lastIndex && log.chainAt(lastIndex) === chain;
    const isSettled = view?.commitIndex === lastIndex && view.appliedIndex === lastIndex;
    return isSame && isSettled && disk.lastIndex === lastIndex;
  });
}

/**
 * Checks that no repaired member changes its term during `ms`, and that their queues drain (S32).
 */
function expectCalm(world: World, core: readonly RaftNode[], ms: number): void {
  const leader = leaderOf(core);
  if (leader === undefined) throw new Stalled(`the leader is gone: ${describe(core)}`);
  const members = membersOf(leader, core);
  const terms = members.map(({ view }) => view?.term);
  world.advance(ms);
  for (const [at, { id, view }] of members.entries()) {
    if (view?.term !== terms[at]) throw new Stalled(`${id} changed its term without a fault`);
    if (view === undefined || view.pendingReads > 0 || view.heldMessages > 0) {
      throw new Stalled(`${id} still has pending reads or deferred messages`);
    }
  }
}

function describe(core: readonly RaftNode[]): string {
  const parts = core.map(({ id, view }) => {
    const role = view?.role ?? 'down';
    const indexes = `${view?.appliedIndex ?? 0}/${view?.commitIndex ?? 0}/${view?.lastIndex ?? 0}`;
    return `${id} ${role} term ${view?.term ?? 0} ${indexes}`;
  });
  return parts.join('; ');
}
