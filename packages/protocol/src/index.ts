export type {
  ByteString,
  CampaignId,
  CampaignState,
  Carried,
  CarriedLease,
  ChangeEvent,
  Changes,
  ClientCommand,
  CommandCodec,
  CommandResult,
  Compare,
  CompareOperator,
  ElectionHistory,
  ElectionRecord,
  ElectionSettings,
  EndReason,
  FencingToken,
  Guard,
  HandOver,
  HandOverCause,
  HolderRecord,
  KeyRecord,
  LeaderRecord,
  LeaseId,
  LeaseRecord,
  LiveGrant,
  LoggedCommand,
  NumericSetting,
  Operation,
  OperationResult,
  PastLeader,
  Pause,
  Query,
  QueryResult,
  QueuedCandidate,
  Refusal,
  RefusalCode,
  Renewal,
  RenewalResult,
  Revision,
  SessionId,
  Settings,
  SnapshotCodec,
  SnapshotPart,
  SnapshotRecord,
  Stamp,
  SystemCommand,
} from '@raftd/coordinator';
export type {
  ClusterIdentity,
  Configuration,
  ConfigurationMember,
  LogPosition,
  MemberRole,
  Snapshot,
} from '@raftd/raft';
export { byteString, bytesOf, prefixEnd, utf8ByteString } from './byte-string.js';
export type { DecodedClientFrame, DecodedRequests, PackedRequests } from './client-frames.js';
export {
  decodeClientFrame,
  decodeRequests,
  encodeClientFrame,
  openClientFrame,
} from './client-frames.js';
export {
  commandCodec,
  decodeCommand,
  encodeClientCommand,
  encodeCommand,
} from './command-codec.js';
export type { Decoded } from './decoded.js';
export { ERRORS, isErrorCode, isRefusalCode } from './error-table.js';
export type {
  ErrorBody,
  ErrorClass,
  ErrorCode,
  ErrorDetails,
  ErrorRow,
  SystemErrorCode,
} from './errors.js';
export { describeError, errorBody, refusalBody } from './errors.js';
export type {
  ClientHello,
  ClientRequest,
  ClientToServerFrame,
  Consistency,
  EventsFrame,
  Goodbye,
  LeaderHint,
  MemberAddress,
  PeerAddress,
  MemberChange,
  NodeStatus,
  RepliesFrame,
  Reply,
  ReplyBody,
  RequestsFrame,
  ServerToClientFrame,
  StateCheck,
  WatchEndedFrame,
  WatchTarget,
  WatchView,
  Welcome,
} from './frames.js';
export type {
  PeerFrame,
  PeerHello,
  PeerLane,
  PeerMessagesFrame,
  PeerReport,
  SnapshotEnd,
  SnapshotPartFrame,
  SnapshotRequest,
  SnapshotTaken,
} from './lanes.js';
export type { WireLimits } from './limits.js';
export { DEFAULT_WIRE_LIMITS } from './limits.js';
export { oversizeReply } from './oversize-reply.js';
export { decodePeerFrame, encodePeerFrame } from './peer-frames.js';
export { isReadableBy } from './peer-messages.js';
export type { RefusedRequest } from './requests.js';
export { decodeServerFrame, encodeServerFrame } from './server-frames.js';
export { decodeSnapshotPart, encodeSnapshotPart, snapshotCodec } from './snapshot-codec.js';
export type { ProtocolVersion } from './versions.js';
export { chooseSubprotocol, SUBPROTOCOLS, versionOf } from './versions.js';
export type { Growth, MemoryUse } from '@raftd/coordinator';
export type * from './ports.js';
