import type protobuf from 'protobufjs';
import type { BackendPool } from '../backend-pool.js';
import type { Call, Incoming, StreamCall } from '../call.js';
import * as auth from './auth.js';
import * as cluster from './cluster.js';
import * as elections from './elections.js';
import { EtcdError } from './errors.js';
import * as health from './health.js';
import * as kv from './kv.js';
import * as leases from './leases.js';
import * as maintenance from './maintenance.js';
import { messageType } from './schema.js';
import { watch } from './watch.js';

type Handler =
  /** `info` calls do not use the store, so they work without a leader. */
  | {
      readonly kind: 'unary' | 'info';
      readonly run: (call: Call, request: never) => Promise<object>;
    }
  | {
      readonly kind: 'stream';
      readonly run: (call: StreamCall, requests: AsyncIterable<never>) => Promise<void>;
    }
  /** `open` calls need no credentials. */
  | {
      readonly kind: 'open';
      readonly run: (
        incoming: Incoming,
        pool: BackendPool,
        address: string,
      ) => Promise<object | undefined>;
    };

/** One method of the etcd API: its handler, its paths and its message types. */
export type Method = Handler & {
  readonly grpcPath: string;
  /** The JSON route, without `/v3/`. It is empty if there is none. */
  readonly route: string;
  /** Whether the call can stay open for any length of time. */
  readonly isLasting: boolean;
  readonly request: protobuf.Type;
  readonly response: protobuf.Type;
};

const PACKAGES: Readonly<Record<string, string>> = {
  Election: 'v3electionpb',
  Lock: 'v3lockpb',
  Health: 'grpc.health.v1',
};

const WAITING = ['Election/Campaign', 'Lock/Lock', 'Health/Watch'];

/**
 * Defines a method from a signature of the form `SERVICE/METHOD ROUTE [REQUEST RESPONSE]`. The two
 * message types are optional, and default to the method name plus `Request` and `Response`. The
 * route is `-` if there is none.
 */
function method(signature: string, handler: Handler): Method {
  const [name = '', route = '', request, response] = signature.split(' ');
  const [service = '', short] = name.split('/');
  return {
    ...handler,
    grpcPath: `/${PACKAGES[service] ?? 'etcdserverpb'}.${name}`,
    route: route === '-' ? '' : route,
    isLasting: handler.kind === 'stream' || WAITING.includes(name),
    request: messageType(request ?? `${short}Request`),
    response: messageType(response ?? `${short}Response`),
  };
}

type Run = (call: Call, request: never) => Promise<object>;
const unary = (signature: string, run: Run): Method => method(signature, { kind: 'unary', run });
const info = (signature: string, run: Run): Method => method(signature, { kind: 'info', run });

/** The etcd calls that raftd does not support, each with the raftctl command to use instead. */
const UNIMPLEMENTED: Readonly<Record<string, string>> = {
  'Cluster/MemberAdd cluster/member/add': 'member add',
  'Cluster/MemberRemove cluster/member/remove': 'member remove',
  'Cluster/MemberUpdate cluster/member/update': 'member replace',
  'Cluster/MemberPromote cluster/member/promote': 'member promote',
};

export const METHODS: readonly Method[] = [
  unary('KV/Range kv/range', kv.range),
  unary('KV/Put kv/put', kv.put),
  unary('KV/DeleteRange kv/deleterange', kv.deleteRange),
  unary('KV/Txn kv/txn', kv.txn),
  unary('KV/Compact kv/compaction CompactionRequest HeaderOnly', kv.compact),
  method('Watch/Watch watch', { kind: 'stream', run: watch }),
  unary('Lease/LeaseGrant lease/grant LeaseGrantRequest LeaseResponse', leases.grant),
  unary('Lease/LeaseRevoke lease/revoke LeaseId HeaderOnly', leases.revoke),
  method('Lease/LeaseKeepAlive lease/keepalive LeaseId LeaseResponse', {
    kind: 'stream',
    run: leases.keepAlive,
  }),
  unary('Lease/LeaseTimeToLive lease/timetolive', leases.timeToLive),
  unary('Lease/LeaseLeases lease/leases Empty LeaseLeasesResponse', leases.list),
  unary('Election/Campaign election/campaign', elections.campaign),
  unary('Election/Proclaim election/proclaim ProclaimRequest HeaderOnly', elections.proclaim),
  unary('Election/Leader election/leader', elections.leader),
  method('Election/Observe election/observe LeaderRequest LeaderResponse', {
    kind: 'stream',
    run: elections.observe,
  }),
  unary('Election/Resign election/resign ResignRequest HeaderOnly', elections.resign),
  unary('Lock/Lock lock/lock', elections.lock),
  unary('Lock/Unlock lock/unlock UnlockRequest HeaderOnly', elections.unlock),
  info('Cluster/MemberList cluster/member/list', cluster.memberList),
  info('Maintenance/Status maintenance/status Empty StatusResponse', cluster.status),
  info('Maintenance/Alarm maintenance/alarm AlarmRequest AlarmResponse', cluster.alarm),
  info('Maintenance/Defragment maintenance/defragment Empty HeaderOnly', cluster.defragment),
  unary('Maintenance/Hash maintenance/hash HashKVRequest HashKVResponse', maintenance.hashKeys),
  unary('Maintenance/HashKV maintenance/hashkv', maintenance.hashKeys),
  method('Maintenance/Snapshot maintenance/snapshot Empty SnapshotResponse', {
    kind: 'stream',
    run: maintenance.snapshot,
  }),
  info(
    'Maintenance/MoveLeader maintenance/transfer-leadership MoveLeaderRequest HeaderOnly',
    maintenance.moveLeader,
  ),
  info('Maintenance/Downgrade maintenance/downgrade Empty Empty', () => {
    throw new EtcdError('Unimplemented', 'raftd cannot be downgraded; restore a backup instead');
  }),
  method('Health/Check - HealthRequest HealthResponse', { kind: 'open', run: health.check }),
  method('Health/Watch - HealthRequest HealthResponse', { kind: 'open', run: health.watch }),
  method('Auth/Authenticate auth/authenticate', { kind: 'open', run: cluster.authenticate }),
  unary('Auth/AuthEnable auth/enable Empty HeaderOnly', auth.enable),
  unary('Auth/AuthDisable auth/disable Empty HeaderOnly', auth.disable),
  unary('Auth/AuthStatus auth/status Empty AuthStatusResponse', auth.status),
  unary('Auth/UserAdd auth/user/add UserAddRequest HeaderOnly', auth.addUser),
  unary('Auth/UserGet auth/user/get', auth.getUser),
  unary('Auth/UserList auth/user/list', auth.listUsers),
  unary('Auth/UserDelete auth/user/delete UserGetRequest HeaderOnly', auth.deleteUser),
  unary(
    'Auth/UserChangePassword auth/user/changepw PasswordRequest HeaderOnly',
    auth.changePassword,
  ),
  unary('Auth/UserGrantRole auth/user/grant UserGrantRoleRequest HeaderOnly', auth.grantRole),
  unary('Auth/UserRevokeRole auth/user/revoke UserRevokeRoleRequest HeaderOnly', auth.revokeRole),
  unary('Auth/RoleAdd auth/role/add RoleAddRequest HeaderOnly', auth.addRole),
  unary('Auth/RoleGet auth/role/get', auth.getRole),
  unary('Auth/RoleList auth/role/list', auth.listRoles),
  unary('Auth/RoleDelete auth/role/delete RoleGetRequest HeaderOnly', auth.deleteRole),
  unary(
    'Auth/RoleGrantPermission auth/role/grant RoleGrantRequest HeaderOnly',
    auth.grantPermission,
  ),
  unary(
    'Auth/RoleRevokePermission auth/role/revoke RoleRevokeRequest HeaderOnly',
    auth.revokePermission,
  ),
  ...Object.entries(UNIMPLEMENTED).map(([signature, command]) =>
    info(`${signature} Empty Empty`, () => {
      throw new EtcdError(
        'Unimplemented',
        `raftd does not support this etcd call; use \`raftctl ${command}\``,
      );
    }),
  ),
];
