import type { Message, NodeId } from '@raftd/raft';
import { expect } from 'vitest';
import type { RunOptions } from '../../src/harnesses/schedule/run.js';
import type { ClusterProbe } from '../../src/kernel/cluster-probe.js';
import type { Stepped, WorldEvent, WorldObserver } from '../../src/kernel/events.js';
import { isJoint, isVoterOf } from '../../src/kernel/quorums.js';

/**
 * How often each kind of event occurred in a run or a suite of runs. A suite fails if a count is
 * zero, because that case was then never tested.
 */
export type Tally = Record<Occurrence, number>;

export const OCCURRENCES = [
  'electionsWon',
  'electionsLost',
  'leadersOfTwoTermsAtOnce',
  'votesRefused',
  'preVotesGranted',
  'preVotesRefused',
  'stepDowns',
  'stepDownsWithoutHigherTerm',
  'proposalsAccepted',
  'proposalsRefused',
  'commits',
  'commitsWithoutLeadersDisk',
  'commitsOfOlderTerms',
  'appendsRejected',
  'truncations',
  'truncationsOfThreeOrMore',
  'followersAheadOfTheirDisk',
  'messagesLost',
  'messagesCut',
  'duplicatesDelivered',
  'replaysDelivered',
  'messagesOfOlderTerms',
  'crashes',
  'crashesWithUnsyncedLoss',
  'crashesWithUnreportedWrite',
  'restarts',
  'freezes',
  'leadersThawedAfterTheirTerm',
  'readsConfirmed',
  'readsAborted',
  'readsRefused',
  'leaseReadsServed',
  'leaseReadsRefused',
  'promisesEchoed',
] as const;

export type Occurrence = (typeof OCCURRENCES)[number] | (typeof CHANGES)[number];

export function emptyTally(): Tally {
  const tally: Partial<Tally> = {};
  for (const name of [...OCCURRENCES, ...CHANGES]) tally[name] = 0;
  return tally as Tally;
}

/** Counts the events of one run into a shared tally. */
class Counts implements WorldObserver {
  readonly #cluster: ClusterProbe;
  readonly #tally: Tally;
  /** Keeps entries from being counted twice when a restarted leader commits them again. */
  #highestCommit = 0;

  constructor(cluster: ClusterProbe, tally: Tally) {
    this.#cluster = cluster;
    this.#tally = tally;
  }

  observe(event: WorldEvent): void {
    switch (event.type) {
      case 'stepped':
        this.#countStep(event);
        return;
      case 'sent':
        this.#countSent(event.message);
        return;
      case 'delivered':
        if (event.copy === 'duplicate') this.#count('duplicatesDelivered');
        if (event.copy === 'replay') this.#count('replaysDelivered');
        return;
      case 'lost':
        this.#count(event.reason === 'cut' ? 'messagesCut' : 'messagesLost');
        return;
      case 'proposed':
        this.#count(event.outcome === 'accepted' ? 'proposalsAccepted' : 'proposalsRefused');
        return;
      case 'read-answered':
        this.#countRead(event.kind, event.outcome.type);
        return;
      case 'crashed':
        this.#count('crashes');
        if (event.lostWrites > 0) this.#count('crashesWithUnsyncedLoss');
        if (event.landedWrites > 0) this.#count('crashesWithUnreportedWrite');
        return;
      case 'restarted':
        this.#count('restarts');
        return;
      case 'frozen':
        this.#count('freezes');
        return;
      case 'thawed':
        this.#countThaw(event.node);
        return;
      default:
    }
  }

  #count(name: Occurrence, times = 1): void {
    this.#tally[name] += times;
  }

  #countStep(event: Stepped): void {
    const { before, after, cause, log } = event;
    if (log.truncatedFrom !== undefined && before !== undefined) {
      this.#count('truncations');
      if (log.removed >= 3) this.#count('truncationsOfThreeOrMore');
    }
    if (cause.type === 'message' && cause.message.term < (before?.term ?? 0)) {
      this.#count('messagesOfOlderTerms');
    }
    this.#countCommit(event);
    if (before === undefined || before.role === after.role) return;
    if (after.role === 'leader') this.#countVictory(event);
    if (before.role === 'candidate' && after.role !== 'leader') this.#count('electionsLost');
    if (before.role !== 'leader') return;
    this.#count('stepDowns');
    if (before.term === after.term) this.#count('stepDownsWithoutHigherTerm');
  }

  #countVictory({ node }: Stepped): void {
    this.#count('electionsWon');
    const others = this.#cluster.nodes.filter(({ id }) => id !== node);
    if (others.some(({ view }) => view?.role === 'leader')) this.#count('leadersOfTwoTermsAtOnce');
  }

  #countCommit({ node, before, after }: Stepped): void {
    const from = before?.commitIndex ?? 0;
    if (after.commitIndex <= from) return;
    const { disk, log } = this.#cluster.node(node);
    const isDurable = disk.entryAt(after.commitIndex)?.term === log.termAt(after.commitIndex);
    if (after.role !== 'leader') {
      if (!isDurable) this.#count('followersAheadOfTheirDisk');
      return;
    }
    if (!isDurable) this.#count('commitsWithoutLeadersDisk');
    const newFrom = Math.max(from, this.#highestCommit);
    this.#highestCommit = Math.max(this.#highestCommit, after.commitIndex);
    this.#count('commits', this.#highestCommit - newFrom);
    for (let index = newFrom + 1; index <= after.commitIndex; index += 1) {
      if (log.termAt(index as typeof after.commitIndex) !== after.term) {
        this.#count('commitsOfOlderTerms');
      }
    }
  }

  #countSent(message: Message): void {
    switch (message.type) {
      case 'append-rejected':
        this.#count('appendsRejected');
        return;
      case 'vote-response':
        if (!message.granted) this.#count('votesRefused');
        return;
      case 'pre-vote-response':
        this.#count(message.granted ? 'preVotesGranted' : 'preVotesRefused');
        return;
      case 'heartbeat-response':
        if (message.promiseMs > 0) this.#count('promisesEchoed');
        return;
      default:
    }
  }

  #countRead(kind: 'quorum' | 'lease', outcome: 'served' | 'refused' | 'aborted'): void {
    if (kind === 'lease') {
      this.#count(outcome === 'served' ? 'leaseReadsServed' : 'leaseReadsRefused');
      return;
    }
    if (outcome === 'served') this.#count('readsConfirmed');
    if (outcome === 'aborted') this.#count('readsAborted');
    if (outcome === 'refused') this.#count('readsRefused');
  }

  #countThaw(node: NodeId): void {
    const { view } = this.#cluster.node(node);
    if (view?.role !== 'leader') return;
    const isDeposed = this.#cluster.nodes.some((other) => (other.view?.term ?? 0) > view.term);
    if (isDeposed) this.#count('leadersThawedAfterTheirTerm');
  }
}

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

type Change = (typeof CHANGES)[number];

/** Counts membership, snapshot and transfer events into a shared tally. */
class ChangeCounts implements WorldObserver {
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

/** Returns the options for `runSchedule` that count situations into `tally`. */
export function counting(tally: Tally): RunOptions {
  return { observers: (world) => [new Counts(world, tally), new ChangeCounts(world, tally)] };
}

/** A suite in which one of these never happened has proved nothing about it. */
export function expectHappened(tally: Tally, occurrences: readonly Occurrence[]): void {
  const missing = occurrences.filter((name) => tally[name] === 0);
  expect(
    missing,
    `never happened in this suite; the whole tally: ${JSON.stringify(tally)}`,
  ).toEqual([]);
}
