export type {
  CampaignId,
  Compare,
  ConfigurationMember,
  ElectionHistory,
  ElectionRecord,
  ElectionSettings,
  ErrorClass,
  ErrorCode,
  FencingToken,
  HandOver,
  HandOverCause,
  HolderRecord,
  LeaderRecord,
  LeaseId,
  LeaseRecord,
  LiveGrant,
  MemberAddress,
  NodeStatus,
  PastLeader,
  Pause,
  QueuedCandidate,
  Revision,
} from '@raftd/protocol';
export type { EnterOptions } from './groups/barrier.js';
export { Barrier, Entered } from './groups/barrier.js';
export type { CallOptions } from './calls/call.js';
export type { CampaignOptions } from './elections/campaign.js';
export type { ListOptions } from './client.js';
export { Client } from './client.js';
export type { ConnectOptions, ConnectTarget } from './connect.js';
export { connect, connectWith } from './connect.js';
export { currentLeadership, currentToken } from './elections/context.js';
export { CLOCK_RATE_BOUND, holdMs, stopBudgetMs } from './leases/deadline.js';
export type { ElectionOptions } from './elections/configure.js';
export { Election } from './elections/election.js';
export type { NodeId } from './calls/endpoints.js';
export { parseEndpoints } from './calls/endpoints.js';
export type { Attempt, LossReason, RaftdErrorOptions } from './errors.js';
export { LeadershipLostError, LeaseLostError, RaftdError } from './errors.js';
export type { LeadershipState, SuspectPolicy } from './elections/grant.js';
export type { GroupMember, JoinOptions, JoinWaitOptions, MemberBody } from './groups/group.js';
export { Group, Membership } from './groups/group.js';
export type { LeaseListener } from './leases/held-lease.js';
export { HeldLease } from './leases/held-lease.js';
export type {
  EvictOptions,
  HistoryOptions,
  Intervened,
  InterventionOptions,
  MoveOptions,
} from './elections/interventions.js';
export type { HealthCheck, HealthOptions } from './leases/health.js';
export type { KeyValueJson } from './keys/key-value.js';
export { KeyValue } from './keys/key-value.js';
export type { KillSwitchOptions, StuckPolicy } from './elections/kill-switch.js';
export type { Guarded, GuardInput, WriteGuard } from './keys/guards.js';
export type { Bytes, KeyRange } from './keys/keys.js';
export type {
  DeleteRangeResult,
  DeleteResult,
  GetOptions,
  LeaseRef,
  PutOptions,
  PutResult,
  ReadOptions,
  WriteOptions,
} from './keys/kv.js';
export type { LeadershipEvents, LeadershipGuard } from './elections/leadership.js';
export { Leadership } from './elections/leadership.js';
export type { KeeperOrder, KeeperReport, KeeperTask } from './keeper/keeper.js';
export type { LeaseOptions } from './leases/lease.js';
export { Lease } from './leases/lease.js';
export type { GrantedLease, GrantOptions, RenewedLease } from './leases/lease-commands.js';
export type { LockBody, LockOptions, LockRunOptions } from './elections/lock.js';
export { HeldLock, Lock } from './elections/lock.js';
export type { JoiningNode, MemberList, NewMember } from './operators/members.js';
export { Members } from './operators/members.js';
export type { Metadata } from './elections/metadata.js';
export { decodeMetadata } from './elections/metadata.js';
export type {
  CampaignMetrics,
  ClientMetrics,
  LeadershipMetrics,
  RenewalMetrics,
} from './metrics.js';
export type { ElectionView, ObserveOptions } from './elections/observe.js';
export type { ObserveManyOptions } from './elections/observe-many.js';
export type {
  Cancel,
  ClientPorts,
  Clock,
  Dial,
  DialHandlers,
  DialOptions,
  KeeperThread,
  Logger,
  StartKeeper,
  Timers,
  Wire,
} from './ports.js';
export type { CheckpointOptions } from './elections/progress.js';
export { Progress } from './elections/progress.js';
export type { RangeOptions, RangePage } from './keys/range.js';
export type { RevokedLease, WithdrawResult } from './leases/release.js';
export type { RunBody, RunOptions } from './elections/run.js';
export type {
  SemaphoreAcquireOptions,
  SemaphoreOptions,
  SemaphoreRunOptions,
} from './elections/semaphore.js';
export { Semaphore } from './elections/semaphore.js';
export type { SnapshotPart, SnapshotSource } from './operators/snapshot.js';
export type { CheckedNode, ClusterCheck } from './operators/state-check.js';
export type {
  ClusterStatus,
  NodeReport,
  ReachableNode,
  UnreachableNode,
} from './operators/status.js';
export type { ConnectionState, StatesOptions } from './watches/connection-states.js';
export { Subscription } from './watches/subscription.js';
export type { CorePorts, Instant } from './timekeeper.js';
export { Timekeeper } from './timekeeper.js';
export type { TracedOperation } from './tracing.js';
export type { TransferOptions } from './operators/transfer.js';
export type {
  Txn,
  TxnCompare,
  TxnOperation,
  TxnOperationResult,
  TxnResult,
} from './keys/txn.js';
export type {
  WatchEvent,
  WatchOptions,
  WatchProgress,
  WatchProgressOptions,
  WatchScope,
} from './watches/watch.js';
export type { ReclaimOptions, WorkOptions } from './elections/work.js';
export type { Job, MissedPolicy, ScheduleOptions, Tick } from './recipes/schedule.js';
export type { ScheduleState } from './recipes/schedule-record.js';
export type { ShardBody, ShardOptions } from './recipes/shards.js';
