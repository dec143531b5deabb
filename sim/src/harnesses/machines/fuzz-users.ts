import type {
  Access,
  AuthAction,
  AuthChange,
  ByteString,
  ClientCommand,
  LeaseId,
  LoggedCommand,
  Permission,
  Principal,
  Query,
  SessionId,
} from '@raftd/coordinator';
import type { Rng } from '../../kernel/random.js';
import { FuzzEtcd, FUZZED_LEASES } from './fuzz-etcd.js';

/** An application is a user and a role of the same name. */
const APP = 'u3';
const USERS = ['u1', 'u2', APP] as const;
const ROLES = ['r1', 'r2'] as const;
const ETCD_LEASE = FUZZED_LEASES[0] as LeaseId;
const SECRETS = ['token1', 'token2', 'password1', 'password2'] as const;
const PREFIXES: Readonly<Record<Exclude<Access, 'admin' | 'backup'>, readonly string[]>> = {
  read: ['', 'a', 'b'],
  write: ['', 'a', 'b'],
  observe: ['e2'],
  campaign: ['e', 'e1'],
  operate: ['e1', 'e3'],
  monitor: [''],
};
/** Permissions for one election. No election is named `e`, so those for it must allow nothing. */
const ONE_ELECTION = (['observe', 'campaign', 'operate'] as const).flatMap((access) =>
  ['e', 'e2'].map((prefix): Permission => ({ access, prefix, end: '' })),
);
const PERMISSIONS = Object.entries(PREFIXES)
  .flatMap(([access, prefixes]) =>
    prefixes.map((prefix): Permission => ({ access: access as Access, prefix })),
  )
  .concat(ONE_ELECTION);

/** One key, a range with an end, and a range without one. */
const RANGES = [
  ['a', ''],
  ['ab', 'b'],
  ['b', '\0'],
] as const;

/**
 * Generates random changes to users and roles. It also picks the user who sends each command, and
 * that user often lacks the required permission.
 */
export class FuzzUsers {
  readonly #rng: Rng;
  /** Every command generated so far, except repeats. */
  readonly #sent: LoggedCommand[] = [];

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  /** Returns the initial commands. Each user opens a session that is named after the user. */
  setUp(): readonly LoggedCommand[] {
    const rng = this.#rng;
    const changes = [
      ...ROLES.map((role) =>
        change('role-add', role, { permissions: PERMISSIONS.filter(() => rng.percent(45)) }),
      ),
      ...USERS.map((user) =>
        user === APP
          ? change('app-add', user, { permissions: ONE_ELECTION.filter(() => rng.percent(60)) })
          : change('user-add', user, { roles: [rng.pick(ROLES)] }),
      ),
      // A range that ends at the empty key must allow nothing, although an empty prefix would allow
      // everything.
      change('role-set-keys', 'r1', { permissions: [{ access: 'write', prefix: '', end: '' }] }),
      // The second of these changes replaces the `write` permission with `read`.
      ...(['write', 'read'] as const).map((access) =>
        change('role-set-keys', 'r2', { permissions: [{ access, prefix: 'ab', end: 'b' }] }),
      ),
      change('auth-enable', ''),
    ];
    return [
      this.#log({ type: 'etcd-enable' }, undefined),
      this.#log({ type: 'lease-grant', lease: 'l1' as LeaseId, ttlMs: 2_000 }, undefined),
      ...USERS.map((user) => this.#log({ type: 'session-touch' }, { user, secret: undefined })),
      ...changes.map((one) => this.#log(one, ROOT)),
    ];
  }

  /**
   * Returns the next command to log: either `command` from a random user, or in its place a
   * permission change, an etcd call, a transaction or a repeat of an earlier request.
   */
  next(command: ClientCommand): LoggedCommand {
    const rng = this.#rng;
    if (rng.percent(15)) return this.#log(this.#change(), rng.percent(85) ? ROOT : this.sender());
    if (rng.percent(15))
      return this.#log({ type: 'etcd-txn', txn: new FuzzEtcd(rng, 0).txn(60) }, this.sender());
    if (rng.percent(15)) return this.#etcdLeaseCommand();
    if (rng.percent(15)) return this.#log(rng.pick([READ, READ, SWAP]), this.sender());
    if (rng.percent(80)) return this.#log(command, this.sender());
    const reads = this.#sent.filter((one) => one.command.type.endsWith('txn'));
    const earlier = rng.pick(reads.length > 0 && rng.percent(60) ? reads : this.#sent);
    return earlier.stamp && rng.percent(25) ? { ...earlier, principal: this.sender() } : earlier;
  }

  /** Picks the user who sends a request. Undefined means that it has no credentials. */
  sender(): Principal | undefined {
    const rng = this.#rng;
    if (rng.percent(10)) return rng.percent(70) ? ROOT : undefined;
    return { user: rng.pick(USERS), secret: rng.percent(8) ? rng.pick(SECRETS) : undefined };
  }

  query(): Query {
    const rng = this.#rng;
    const key = rng.pick(['a', 'ab', 'b', 'c']) as ByteString;
    const lease = rng.percent(20) ? ETCD_LEASE : (`l${rng.whole(1, 5)}` as LeaseId);
    return rng.pick<Query>([
      { type: 'get', key },
      {
        type: 'range',
        start: key,
        end: rng.percent(30) ? undefined : (rng.pick(['b', 'd']) as ByteString),
        limit: 9,
        others: rng.percent(30) ? [{ start: 'c' as ByteString, end: 'e' as ByteString }] : [],
      },
      { type: 'range-next', cursor: `1.9.${key.length}.${key}` },
      { type: 'lease-show', lease },
      { type: 'lease-list', limit: 9 },
      { type: 'etcd-lease-keys', lease, after: key },
      { type: 'election-list', prefix: rng.pick(['', 'e2']), limit: 9 },
      { type: 'election-history', election: `e${rng.whole(1, 3)}`, limit: 9 },
      { type: 'auth-show', details: rng.percent(50) },
    ]);
  }

  /**
   * Generates a command for a shared etcd lease. Puts come from `root`, so the lease can have keys
   * that its other users are not allowed to write.
   */
  #etcdLeaseCommand(): LoggedCommand {
    const rng = this.#rng;
    const lease = ETCD_LEASE;
    const key = rng.pick(['a', 'b', 'c']) as ByteString;
    const command = rng.pick<ClientCommand>([
      { type: 'lease-grant', lease, ttlMs: 2_000 },
      { type: 'put', key, value: Uint8Array.of(1), lease, guards: [] },
      { type: 'lease-renew', renewals: [{ lease, attempt: this.#sent.length }] },
      { type: 'lease-revoke', lease },
    ]);
    return this.#log(command, command.type === 'put' ? ROOT : this.sender());
  }

  #change(): AuthChange {
    const rng = this.#rng;
    const user = rng.percent(95) ? rng.pick(USERS) : rng.pick(['root', 'not a name']);
    const role = rng.percent(97) ? rng.pick([...ROLES, APP]) : 'admin';
    const permissions = [rng.pick(PERMISSIONS)];
    const id = rng.pick(SECRETS);
    const secret = { id, kind: id.startsWith('token') ? 'token' : 'password', digest: id } as const;
    const [prefix, end] = rng.pick(RANGES);
    const range = { permissions: [{ access: rng.pick<Access>(['read', 'write']), prefix, end }] };
    return rng.weighted<AuthChange>([
      [4, change('role-set-keys', role, range)],
      [2, change('role-unset-keys', role, range)],
      [6, change('auth-enable', '')],
      [3, change('auth-enable-root', rng.pick(['root', user]))],
      [0.5, change('auth-disable', '')],
      [5, change('user-add', user, { roles: [role] })],
      [3, change('app-add', user, { permissions })],
      [1, change('user-remove', user)],
      [6, change('user-grant', user, { roles: [role] })],
      [4, change('user-revoke', user, { roles: [role] })],
      [5, change('secret-add', user, { secret })],
      [3, change('secret-remove', user, { secret })],
      [5, change('role-add', role, { permissions })],
      [0.5, change('role-remove', role)],
      [8, change('role-grant', role, { permissions })],
      [8, change('role-revoke', role, { permissions })],
    ]);
  }

  #log(command: ClientCommand, principal: Principal | undefined): LoggedCommand {
    const session = (principal?.user ?? 'anonymous') as SessionId;
    const stamp = { session, openedAtMs: 0, sequence: this.#sent.length + 1, mark: 1 };
    this.#sent.push({ stamp, command, principal });
    return { stamp, command, principal };
  }
}

/**
 * A transaction that only reads. Its cached reply contains values, which a retry must not reveal
 * after the user has lost the permission.
 */
const READ: ClientCommand = {
  type: 'txn',
  compares: [],
  success: (['a', 'b'] as ByteString[]).map((key) => ({ type: 'get', key })),
  failure: [],
  guards: [],
};

/** A write that needs the `read` permission too. */
const SWAP: ClientCommand = {
  type: 'etcd-txn',
  txn: {
    type: 'txn',
    compares: [],
    success: [
      {
        type: 'put',
        key: 'a' as ByteString,
        value: Uint8Array.of(1),
        lease: undefined,
        keepLease: false,
        previous: true,
      },
    ],
    failure: [],
  },
};

const ROOT: Principal = { user: 'root', secret: undefined };

function change(action: AuthAction, name: string, fields: Partial<AuthChange> = {}): AuthChange {
  return {
    type: 'auth-change',
    action,
    name,
    roles: [],
    permissions: [],
    secret: undefined,
    ...fields,
  };
}
