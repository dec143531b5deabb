import type { NodeId } from '@raftd/raft';
import type { ClusterProbe } from './cluster-probe.js';
import type { Stepped, WorldEvent, WorldObserver } from './events.js';
import { isJoint, isVoterOf } from './quorums.js';

/** The names of the counters for membership changes, snapshots and leadership transfers. */
export const CHANGES = [
  'snapshotsTaken',
  'snapshotsInstalled',
  'installsOverOtherEntries',
  'installsOvertaken',
  'restoresAfterRestart',
  'configurationsLearnt',
  'configurationsRolledBack',
  'leadersOfJointMembers',
  'leadersThatRemovedThemselves',
  'changesRefused',
  'disksLost',
  'electionsAsLeadersAsked',
  'handoversGivenUp',
] as const;

export type Change = (typeof CHANGES)[number];

/** Counts membership, snapshot and transfer events into a shared tally. */
export class ChangeCounts implements WorldObserver {
  readonly #cluster: ClusterProbe;
  readonly #tally: Record<Change, number>;
  readonly #booted = new Set<NodeId>();
  /** The log index of each node's active configuration at its previous step. */
  readonly #inForce = new Map<NodeId, number>();
  readonly #called = new Set<NodeId>();
  readonly #handingOver = new Set<NodeId>();

  constructor(cluster: ClusterProbe, tally: Record<Change, number>) {
    this.#cluster = cluster;
    this.#tally = tally;
  }

  observe(event: WorldEvent): void {
    switch (event.type) {
      case 'stepped':
        this.#countStep(event);
        return;
      case 'snapshot-taken':
        this.#tally.snapshotsTaken += 1;
        return;
      case 'restored':
        if (this.#booted.delete(event.node)) this.#tally.restoresAfterRestart += 1;
        return;
      case 'emptied':
        this.#tally.disksLost += 1;
        return;
      case 'requested':
        if (event.outcome !== 'accepted') this.#tally.changesRefused += 1;
        return;
      default:
    }
  }

  #countStep(event: Stepped): void {
    const { node, cause, before, after, view, log } = event;
    if (cause.type === 'boot' && view.snapshot !== undefined) this.#booted.add(node);
    if (cause.type === 'install') {
      this.#booted.delete(node);
      this.#tally[log.isReplaced ? 'snapshotsInstalled' : 'installsOvertaken'] += 1;
      if (log.truncatedFrom !== undefined) this.#tally.installsOverOtherEntries += 1;
    }
    const { configuration, index } = this.#cluster.node(node).log.configuration;
    const known = this.#inForce.get(node) ?? 0;
    if (index > known) this.#tally.configurationsLearnt += 1;
    if (index < known && before !== undefined) this.#tally.configurationsRolledBack += 1;
    this.#inForce.set(node, index);
    this.#countRole(event, isJoint(configuration));
    const hasLeft = cause.type === 'ready' && !isVoterOf(configuration, node);
    if (hasLeft && before?.role === 'leader' && after.role === 'follower') {
      this.#tally.leadersThatRemovedThemselves += 1;
    }
  }

  #countRole({ node, cause, before, after, view }: Stepped, isJointNow: boolean): void {
    if (cause.type === 'message' && cause.message.type === 'timeout-now') {
      if (after.role === 'candidate') this.#called.add(node);
    } else if (after.role !== 'candidate' && this.#called.delete(node) && after.role === 'leader') {
      this.#tally.electionsAsLeadersAsked += 1;
    }
    if (before?.role === 'candidate' && after.role === 'leader' && isJointNow) {
      this.#tally.leadersOfJointMembers += 1;
    }
    if (view.transferTo !== undefined) this.#handingOver.add(node);
    else if (this.#handingOver.delete(node) && after.role === 'leader') {
      this.#tally.handoversGivenUp += 1;
    }
  }
}
