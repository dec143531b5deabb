export type { History, Invariant, InvariantId } from './checkers/invariants/invariant.js';
export { emptyHistory, InvariantBroken } from './checkers/invariants/invariant.js';
export type { Bounds } from './checkers/invariants/bounded.js';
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
export { TrueClock } from './kernel/clock.js';
export { ProcessClock } from './kernel/process-clock.js';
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
export type { TimedSource } from './kernel/timeline.js';
export { runUntil } from './kernel/timeline.js';
export type { WorldOptions } from './kernel/world.js';
export { World } from './kernel/world.js';
export type {
  ClientCommand,
  ClientTarget,
  PoolDependencies,
  FaultKind,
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
