import protobuf from 'protobufjs';
import { ETCD_SHAPE } from '../input-limits.js';
import { EtcdError } from './errors.js';

const HEADER = 'ResponseHeader header';

/**
 * The protobuf messages that the gateway serves. Each field is written as `TYPE NAME` or
 * `TYPE NAME NUMBER`. The number defaults to the field's position, counted from 1. `TYPE[]` marks a
 * repeated field, and `TYPE?` marks a member of the message's oneof.
 */
const MESSAGES: Readonly<Record<string, readonly string[]>> = {
  Empty: [],
  HeaderOnly: [HEADER],
  ResponseHeader: ['uint64 cluster_id', 'uint64 member_id', 'int64 revision', 'uint64 raft_term'],
  KeyValue: [
    'bytes key',
    'int64 create_revision',
    'int64 mod_revision',
    'int64 version',
    'bytes value',
    'int64 lease',
  ],
  RangeRequest: [
    'bytes key',
    'bytes range_end',
    'int64 limit',
    'int64 revision',
    'SortOrder sort_order',
    'SortTarget sort_target',
    'bool serializable',
    'bool keys_only',
    'bool count_only',
    'int64 min_mod_revision',
    'int64 max_mod_revision',
    'int64 min_create_revision',
    'int64 max_create_revision',
  ],
  RangeResponse: [HEADER, 'KeyValue[] kvs', 'bool more', 'int64 count'],
  PutRequest: [
    'bytes key',
    'bytes value',
    'int64 lease',
    'bool prev_kv',
    'bool ignore_value',
    'bool ignore_lease',
  ],
  PutResponse: [HEADER, 'KeyValue prev_kv'],
  DeleteRangeRequest: ['bytes key', 'bytes range_end', 'bool prev_kv'],
  DeleteRangeResponse: [HEADER, 'int64 deleted', 'KeyValue[] prev_kvs'],
  RequestOp: [
    'RangeRequest? request_range',
    'PutRequest? request_put',
    'DeleteRangeRequest? request_delete_range',
    'TxnRequest? request_txn',
  ],
  ResponseOp: [
    'RangeResponse? response_range',
    'PutResponse? response_put',
    'DeleteRangeResponse? response_delete_range',
    'TxnResponse? response_txn',
  ],
  Compare: [
    'CompareResult result',
    'CompareTarget target',
    'bytes key',
    'int64? version',
    'int64? create_revision',
    'int64? mod_revision',
    'bytes? value',
    'int64? lease',
    'bytes range_end 64',
  ],
  TxnRequest: ['Compare[] compare', 'RequestOp[] success', 'RequestOp[] failure'],
  TxnResponse: [HEADER, 'bool succeeded', 'ResponseOp[] responses'],
  CompactionRequest: ['int64 revision', 'bool physical'],
  WatchRequest: [
    'WatchCreateRequest? create_request',
    'WatchCancelRequest? cancel_request',
    'Empty? progress_request',
  ],
  WatchCreateRequest: [
    'bytes key',
    'bytes range_end',
    'int64 start_revision',
    'bool progress_notify',
    'FilterType[] filters',
    'bool prev_kv',
    'int64 watch_id',
    'bool fragment',
  ],
  WatchCancelRequest: ['int64 watch_id'],
  WatchResponse: [
    HEADER,
    'int64 watch_id',
    'bool created',
    'bool canceled',
    'int64 compact_revision',
    'string cancel_reason',
    'bool fragment',
    'Event[] events 11',
  ],
  Event: ['EventType type', 'KeyValue kv', 'KeyValue prev_kv'],
  LeaseId: ['int64 ID'],
  LeaseGrantRequest: ['int64 TTL', 'int64 ID'],
  LeaseResponse: [HEADER, 'int64 ID', 'int64 TTL'],
  LeaseTimeToLiveRequest: ['int64 ID', 'bool keys'],
  LeaseTimeToLiveResponse: [HEADER, 'int64 ID', 'int64 TTL', 'int64 grantedTTL', 'bytes[] keys'],
  LeaseLeasesResponse: [HEADER, 'LeaseId[] leases'],
  Member: [
    'uint64 ID',
    'string name',
    'string[] peerURLs',
    'string[] clientURLs',
    'bool isLearner',
  ],
  MemberListRequest: ['bool linearizable'],
  MemberListResponse: [HEADER, 'Member[] members'],
  StatusResponse: [
    HEADER,
    'string version',
    'int64 dbSize',
    'uint64 leader',
    'uint64 raftIndex',
    'uint64 raftTerm',
    'uint64 raftAppliedIndex',
    'string[] errors',
    'int64 dbSizeInUse',
    'bool isLearner',
  ],
  AlarmRequest: ['AlarmAction action', 'uint64 memberID', 'AlarmType alarm'],
  AlarmMember: ['uint64 memberID', 'AlarmType alarm'],
  AlarmResponse: [HEADER, 'AlarmMember[] alarms'],
  AuthenticateRequest: ['string name', 'string password'],
  AuthenticateResponse: [HEADER, 'string token'],
  AuthStatusResponse: [HEADER, 'bool enabled'],
  UserAddRequest: ['string name', 'string password', 'UserAddOptions options'],
  UserAddOptions: ['bool no_password'],
  PasswordRequest: ['string name', 'string password', 'string hashedPassword'],
  UserGetRequest: ['string name'],
  UserGetResponse: [HEADER, 'string[] roles'],
  UserListRequest: [],
  UserListResponse: [HEADER, 'string[] users'],
  UserGrantRoleRequest: ['string user', 'string role'],
  UserRevokeRoleRequest: ['string name', 'string role'],
  RoleAddRequest: ['string name'],
  RoleGetRequest: ['string role'],
  RoleGetResponse: [HEADER, 'Permission[] perm'],
  RoleListRequest: [],
  RoleListResponse: [HEADER, 'string[] roles'],
  RoleGrantRequest: ['string name', 'Permission perm'],
  RoleRevokeRequest: ['string role', 'bytes key', 'bytes range_end'],
  Permission: ['PermissionType permType', 'bytes key', 'bytes range_end'],
  HashKVRequest: ['int64 revision'],
  HashKVResponse: [HEADER, 'uint32 hash', 'int64 compact_revision', 'int64 hash_revision'],
  SnapshotResponse: [HEADER, 'uint64 remaining_bytes', 'bytes blob'],
  MoveLeaderRequest: ['uint64 targetID'],
  HealthRequest: ['string service'],
  HealthResponse: ['ServingStatus status'],
  CampaignRequest: ['bytes name', 'int64 lease', 'bytes value'],
  CampaignResponse: [HEADER, 'LeaderKey leader'],
  LeaderKey: ['bytes name', 'bytes key', 'int64 rev', 'int64 lease'],
  LeaderRequest: ['bytes name'],
  LeaderResponse: [HEADER, 'KeyValue kv'],
  ProclaimRequest: ['LeaderKey leader', 'bytes value'],
  ResignRequest: ['LeaderKey leader'],
  LockRequest: ['bytes name', 'int64 lease'],
  LockResponse: [HEADER, 'bytes key'],
  UnlockRequest: ['bytes key'],
};

/** The protobuf enums. Each enum's values are numbered from 0 in the order listed. */
const ENUMS: Readonly<Record<string, readonly string[]>> = {
  SortOrder: ['NONE', 'ASCEND', 'DESCEND'],
  SortTarget: ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'],
  CompareResult: ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'],
  CompareTarget: ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'],
  FilterType: ['NOPUT', 'NODELETE'],
  EventType: ['PUT', 'DELETE'],
  PermissionType: ['READ', 'WRITE', 'READWRITE'],
  ServingStatus: ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'],
  AlarmAction: ['GET', 'ACTIVATE', 'DEACTIVATE'],
  AlarmType: ['NONE', 'NOSPACE', 'CORRUPT'],
};

function buildType(name: string, fields: readonly string[]): protobuf.Type {
  const message = new protobuf.Type(name);
  const choices: string[] = [];
  for (const [at, text] of fields.entries()) {
    const [type = '', field = '', id = at + 1] = text.split(' ');
    const rule = type.endsWith('[]') ? 'repeated' : undefined;
    message.add(new protobuf.Field(field, Number(id), type.replace(/\W+$/, ''), rule));
    if (type.endsWith('?')) choices.push(field);
  }
  return choices.length === 0 ? message : message.add(new protobuf.OneOf('choice', choices));
}

const root = new protobuf.Root();
for (const [name, values] of Object.entries(ENUMS)) {
  root.add(new protobuf.Enum(name, Object.fromEntries(values.map((value, at) => [value, at]))));
}
for (const [name, fields] of Object.entries(MESSAGES)) root.add(buildType(name, fields));
root.resolveAll();

export function messageType(name: string): protobuf.Type {
  return root.lookupType(name);
}

export function encode(type: protobuf.Type, message: object): Buffer {
  return type.encode(message).finish() as Buffer;
}

/**
 * Decodes a protobuf message, or throws `EtcdError` if it is malformed. The TypeScript types of the
 * results are in `messages.ts`.
 */
export function decode(type: protobuf.Type, bytes: Uint8Array): object {
  try {
    const budget = { fields: ETCD_SHAPE.itemsMax, levels: ETCD_SHAPE.depthMax };
    checkWireTypes(type, protobuf.Reader.create(bytes), bytes.length, budget);
    return type.toObject(type.decode(bytes), { longs: String, defaults: true });
  } catch (error) {
    const text = `not a valid ${type.name}: ${(error as Error).message}`;
    throw new EtcdError('Internal', `grpc: error unmarshalling request: ${text}`);
  }
}

const VARINT = 0;
const DELIMITED = 2;
const START_GROUP = 3;

const TOO_MANY_FIELDS = `too many fields (limit ${ETCD_SHAPE.itemsMax})`;

/** What follows a tag: a single value, a packed list of numbers or a nested message. */
type Content = 'value' | 'packed' | protobuf.Type;

/** The results of `contentOf` by message type and tag. */
const CONTENTS = new Map<protobuf.Type, Content[]>();
const CACHED_TAGS = 1_024;

function contentOf(type: protobuf.Type, tag: number): Content {
  const wireType = tag & 7;
  // Skipping a group would bypass both limits, and proto3 has no groups.
  if (wireType === START_GROUP) throw new TypeError('groups are not supported');
  const field = type.fieldsById[tag >>> 3];
  if (field === undefined) return 'value';
  const nested = field.resolvedType instanceof protobuf.Type ? field.resolvedType : undefined;
  const expected = nested || field.bytes || field.type === 'string' ? DELIMITED : VARINT;
  if (wireType === expected) return nested ?? 'value';
  if (field.repeated && wireType === DELIMITED) return 'packed';
  throw new TypeError(`${field.name} has the wrong wire type`);
}

/**
 * Throws if a field has the wrong wire type, or there are too many fields or levels. protobufjs
 * does not check wire types: it decodes every known field as its declared type.
 */
function checkWireTypes(
  type: protobuf.Type,
  reader: protobuf.Reader,
  end: number,
  budget: { fields: number; levels: number },
): void {
  budget.levels -= 1;
  if (budget.levels < 0) throw new RangeError(`too many levels (limit ${ETCD_SHAPE.depthMax})`);
  const contents = CONTENTS.get(type) ?? [];
  CONTENTS.set(type, contents);
  while (reader.pos < end) {
    budget.fields -= 1;
    if (budget.fields < 0) throw new RangeError(TOO_MANY_FIELDS);
    const tag = reader.uint32();
    const content = contents[tag] ?? contentOf(type, tag);
    if (content === 'value') reader.skipType(tag & 7);
    else if (content === 'packed') {
      // Count each byte of a packed list as one field, because an element can be as short as one
      // byte.
      budget.fields -= reader.bytes().length;
      if (budget.fields < 0) throw new RangeError(TOO_MANY_FIELDS);
    } else checkWireTypes(content, reader, reader.uint32() + reader.pos, budget);
    if (tag < CACHED_TAGS) contents[tag] = content;
  }
  if (reader.pos > end) throw new RangeError(`a field exceeds its ${type.name}`);
  budget.levels += 1;
}
