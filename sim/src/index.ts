export type { History, Invariant, InvariantId } from './checkers/invariants/invariant.js';
export { emptyHistory, InvariantBroken } from './checkers/invariants/invariant.js';
export type { Bounds } from './checkers/invariants/bounded.js';
export { acknowledgedDurable } from './checkers/invariants/acknowledged-durable.js';
export { appliedAlike } from './checkers/invariants/applied-alike.js';
export { appliedInOrder } from './checkers/invariants/applied-in-order.js';
export { bounded } from './checkers/invariants/bounded.js';
export { commitDurable } from './checkers/invariants/commit-durable.js';
export { commitMonotonic } from './checkers/invariants/commit-monotonic.js';
export { commitOwnTerm } from './checkers/invariants/commit-own-term.js';
export { committedImmutable } from './checkers/invariants/committed-immutable.js';
export { configurationFollowsLog } from './checkers/invariants/configuration-follows-log.js';
export { durableBeforeSent } from './checkers/invariants/durable-before-sent.js';
export { electionQuorum } from './checkers/invariants/election-quorum.js';
export { electionSafety } from './checkers/invariants/election-safety.js';
export { transferQuiet } from './checkers/invariants/transfer-quiet.js';
export { leaderAppendOnly } from './checkers/invariants/leader-append-only.js';
export { leaderCompleteness } from './checkers/invariants/leader-completeness.js';
export { leaderStartsClean } from './checkers/invariants/leader-starts-clean.js';
export { leaseCovered } from './checkers/invariants/lease-covered.js';
export { leaseExclusive } from './checkers/invariants/lease-exclusive.js';
export { leaseGivenUp } from './checkers/invariants/lease-given-up.js';
export { logMatching } from './checkers/invariants/log-matching.js';
export { logOrdered } from './checkers/invariants/log-ordered.js';
export { preVoteHarmless } from './checkers/invariants/pre-vote-harmless.js';
export { progressTrue } from './checkers/invariants/progress-true.js';
export { promiseKept } from './checkers/invariants/promise-kept.js';
export { quorumsIntersect } from './checkers/invariants/quorums-intersect.js';
export { readConfirmed } from './checkers/invariants/read-confirmed.js';
export { readFresh } from './checkers/invariants/read-fresh.js';
export { roleConsistent } from './checkers/invariants/role-consistent.js';
export { snapshotTrue } from './checkers/invariants/snapshot-true.js';
export { termMonotonic } from './checkers/invariants/term-monotonic.js';
export { truncationJustified } from './checkers/invariants/truncation-justified.js';
export { voteOnce } from './checkers/invariants/vote-once.js';
export { voteUpToDate } from './checkers/invariants/vote-up-to-date.js';
export { allInvariants, Checkers, inform } from './checkers/invariants/checkers.js';
export type { Command, Target, WantedMember } from './harnesses/schedule/command.js';
export type { Breakage, Converged, Convergence } from './harnesses/schedule/converge.js';
export { converge, Stalled } from './harnesses/schedule/converge.js';
export { drawBreakage } from './harnesses/schedule/draw-breakage.js';
export { drawSchedule } from './harnesses/schedule/draw-schedule.js';
export { perform, recover } from './harnesses/schedule/perform.js';
export type { TracedRun, RunOptions } from './harnesses/schedule/run.js';
export { retell, runSchedule } from './harnesses/schedule/run.js';
export type { Schedule } from './harnesses/schedule/schedule.js';
export type { Occurrence, Tally } from './kernel/counts.js';
export { Counts, emptyTally, OCCURRENCES } from './kernel/counts.js';
export { CHANGES } from './kernel/change-counts.js';
export { NodeClock, TrueClock } from './kernel/clock.js';
export type { ClusterProbe, DiskProbe, NodeProbe } from './kernel/cluster-probe.js';
export type { CoreSnapshot, CoreView, ProgressView } from './kernel/core-view.js';
export { snapshotOf } from './kernel/core-view.js';
export type { DiskWrite, Durable } from './kernel/disk.js';
export { SimulatedDisk } from './kernel/disk.js';
export type { DriverFault } from './kernel/driver-fault.js';
export type { ReadKind, WorldEvent, WorldObserver } from './kernel/events.js';
export type { ChainHash, ConfigurationAt } from './kernel/committed-log.js';
export { CommittedLog, EMPTY_CHAIN } from './kernel/committed-log.js';
export type { LogChange } from './kernel/log-mirror.js';
export { extendChain, LogMirror } from './kernel/log-mirror.js';
export type { CutMode, Packet, PacketCopy } from './kernel/network.js';
export { Network } from './kernel/network.js';
export type { WorldProfile } from './kernel/profile.js';
export { CALM_PROFILE } from './kernel/profile.js';
export { RandomStream } from './kernel/random.js';
export type { SimulatedContent } from './kernel/simulated-store.js';
export { SimulatedStore } from './kernel/simulated-store.js';
export type { TimedSource } from './kernel/timeline.js';
export { runUntil } from './kernel/timeline.js';
export { Trace } from './kernel/trace.js';
export type { WorldOptions } from './kernel/world.js';
export { World } from './kernel/world.js';
export type {
  ClientCommand,
  ClientPool,
  ClientTarget,
  PoolDependencies,
  FaultKind,
  CreateClientPool,
  Landed,
  LastingBreakage,
  Listeners,
  LivenessPlan,
  NodeListener,
  NodeTarget,
  StormCommand,
  StormEvent,
  StormFailure,
  StormObserver,
  StormOptions,
  StormPlan,
  StormProbe,
  StormProfile,
  StormResult,
  TimedCommand,
} from './harnesses/storm/index.js';
export { FAULT_KINDS, planStorm, runStorm, SOMETIMES } from './harnesses/storm/index.js';
