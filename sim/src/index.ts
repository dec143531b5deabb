export type { History, Invariant, InvariantId } from './checkers/invariants/invariant.js';
export { emptyHistory, InvariantBroken } from './checkers/invariants/invariant.js';
export type { Bounds } from './checkers/invariants/bounded.js';
export { allInvariants, Checkers, dispatchEvent } from './checkers/invariants/checkers.js';
export type { Command, Schedule, Target, WantedMember } from './harnesses/schedule/schedule.js';
export type { PermanentFault, Converged, ConvergeOptions } from './harnesses/schedule/converge.js';
export { converge, Stalled } from './harnesses/schedule/converge.js';
export { drawPermanentFaults, drawSchedule } from './harnesses/schedule/draw-schedule.js';
export {
  perform,
  recover,
  traceSchedule,
  type RunOptions,
  runSchedule,
  type TracedRun,
} from './harnesses/schedule/run.js';
export { ProcessClock, TrueClock } from './kernel/clock.js';
export type { ClusterProbe, DiskProbe, NodeProbe } from './kernel/cluster-probe.js';
export type { CoreSnapshot, CoreView, ProgressView } from './kernel/core-view.js';
export { snapshotOf } from './kernel/core-view.js';
export { type DiskWrite, type DriverFault, type Durable, SimulatedDisk } from './kernel/disk.js';
export { EventQueue } from './kernel/event-queue.js';
export type { ReadKind, WorldEvent, WorldObserver } from './kernel/events.js';
export {
  type ChainHash,
  CommittedLog,
  type ConfigurationAt,
  EMPTY_CHAIN,
  extendChain,
  type LogChange,
  LogMirror,
} from './kernel/log-mirror.js';
export type { CutMode, Packet, PacketCopy } from './kernel/network.js';
export { Network } from './kernel/network.js';
export type { WorldProfile } from './kernel/profile.js';
export { CALM_PROFILE } from './kernel/profile.js';
export { RandomStream } from './kernel/random.js';
export { runUntil, type TimedSource, World, type WorldOptions } from './kernel/world.js';
export type { ClientCommand, PoolDependencies } from './harnesses/workload/client-host.js';
export {
  type ClientTarget,
  FAULT_KINDS,
  type FaultKind,
  type PersistedPart,
  type LastingFault,
  type LivenessPlan,
  type NodeTarget,
  type StormCommand,
  type StormPlan,
  type StormProfile,
  type TimedCommand,
} from './harnesses/storm/plan.js';
export type { Listeners, NodeListener } from './harnesses/storm/net/connection-ends.js';
export type { StormEvent, StormObserver } from './harnesses/storm/events.js';
export type { StormFailure, StormResult } from './harnesses/storm/recorder.js';
export type { StormOptions } from './harnesses/storm/run.js';
export type { StormProbe } from './harnesses/storm/cluster.js';
export { checksum, SnapshotFiles } from './harnesses/storm/node/snapshot-files.js';
export { StormDisk } from './harnesses/storm/node/storm-disk.js';
export { planStorm } from './harnesses/storm/planner/plan-storm.js';
export { runStorm } from './harnesses/storm/run.js';
export { SOMETIMES } from './harnesses/storm/sometimes/sometimes.js';
