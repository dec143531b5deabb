import type protobuf from 'protobufjs';
import type { Call, StreamCall } from '../call.js';
import * as cluster from './cluster.js';
import * as elections from './elections.js';
import { EtcdError } from './errors.js';
import * as kv from './kv.js';
import * as leases from './leases.js';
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
  /** The only call that needs no credentials. */
  | { readonly kind: 'login' };

export type Method = Handler & {
  readonly grpcPath: string;
  /** The JSON route, without `/v3/`. */
  readonly route: string;
  readonly request: protobuf.Type;
  readonly response: protobuf.Type;
};

const PACKAGES: Readonly<Record<string, string>> = { Election: 'v3electionpb', Lock: 'v3lockpb' };

/**
 * Defines a method from a signature of the form `SERVICE/METHOD ROUTE [REQUEST RESPONSE]`. The two
 * message types are optional, and default to the method name plus `Request` and `Response`.
 */
function method(signature: string, handler: Handler): Method {
  const [name = '', route = '', request, response] = signature.split(' ');
  const [service = '', short] = name.split('/');
  return {
    ...handler,
    grpcPath: `/${PACKAGES[service] ?? 'etcdserverpb'}.${name}`,
    route,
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
  'Maintenance/Hash maintenance/hash': 'check',
  'Maintenance/HashKV maintenance/hashkv': 'check',
  'Maintenance/Snapshot maintenance/snapshot': 'snapshot save',
  'Maintenance/MoveLeader maintenance/transfer-leadership': 'leader transfer',
  'Auth/AuthEnable auth/enable': 'auth enable',
  'Auth/AuthDisable auth/disable': 'auth disable',
  'Auth/AuthStatus auth/status': 'auth status',
  'Auth/UserAdd auth/user/add': 'user',
  'Auth/UserGet auth/user/get': 'user',
  'Auth/UserList auth/user/list': 'user',
  'Auth/UserDelete auth/user/delete': 'user',
  'Auth/UserChangePassword auth/user/changepw': 'user',
  'Auth/UserGrantRole auth/user/grant': 'user',
  'Auth/UserRevokeRole auth/user/revoke': 'user',
  'Auth/RoleAdd auth/role/add': 'role',
  'Auth/RoleGet auth/role/get': 'role',
  'Auth/RoleList auth/role/list': 'role',
  'Auth/RoleDelete auth/role/delete': 'role',
  'Auth/RoleGrantPermission auth/role/grant': 'role',
  'Auth/RoleRevokePermission auth/role/revoke': 'role',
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
  info('Cluster/MemberList cluster/member/list Empty MemberListResponse', cluster.memberList),
  info('Maintenance/Status maintenance/status Empty StatusResponse', cluster.status),
  info('Maintenance/Alarm maintenance/alarm AlarmRequest HeaderOnly', cluster.alarm),
  info('Maintenance/Defragment maintenance/defragment Empty HeaderOnly', cluster.defragment),
  method('Auth/Authenticate auth/authenticate', { kind: 'login' }),
  ...Object.entries(UNIMPLEMENTED).map(([signature, command]) =>
    info(`${signature} Empty Empty`, () => {
      throw new EtcdError(
        'Unimplemented',
        `raftd does not support this etcd call; use \`raftctl ${command}\``,
      );
    }),
  ),
];
