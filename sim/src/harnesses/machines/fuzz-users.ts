import type {
  Access,
  AuthAction,
  AuthChange,
  ByteString,
  ClientCommand,
  LeaseId,
  LoggedCommand,
  Principal,
  Query,
  SessionId,
} from '@raftd/coordinator';
import type { Rng } from '../storm/planner/rng.js';

const USERS = ['u1', 'u2', 'u3'] as const;
const ROLES = ['r1', 'r2'] as const;
const SECRETS = ['token1', 'token2', 'password1', 'password2'] as const;
const PREFIXES: Readonly<Record<Exclude<Access, 'admin'>, readonly string[]>> = {
  read: ['', 'a', 'b'],
  write: ['', 'a', 'b'],
  observe: ['e2'],
  campaign: ['e', 'e1'],
  operate: ['e1', 'e3'],
  monitor: [''],
};
const PERMISSIONS = Object.entries(PREFIXES).flatMap(([access, prefixes]) =>
  prefixes.map((prefix) => ({ access: access as Access, prefix })),
);

/** Generates changes to users and roles, and senders that often lack the required permission. */
export class FuzzUsers {
  readonly #dice: Rng;
  readonly #sent: LoggedCommand[] = [];

  constructor(dice: Rng) {
    this.#dice = dice;
  }

  /** Returns the initial commands. Each user opens a session that is named after the user. */
  setUp(): readonly LoggedCommand[] {
    const dice = this.#dice;
    const changes = [
      ...ROLES.map((role) =>
        change('role-add', role, { permissions: PERMISSIONS.filter(() => dice.percent(45)) }),
      ),
      ...USERS.map((user) => change('user-add', user, { roles: [dice.pick(ROLES)] })),
      change('auth-enable', ''),
    ];
    return [
      this.#log({ type: 'lease-grant', lease: 'l1' as LeaseId, ttlMs: 2_000 }, undefined),
      ...USERS.map((user) => this.#log({ type: 'session-touch' }, { user, secret: undefined })),
      ...changes.map((one) => this.#log(one, ROOT)),
    ];
  }

  /** Usually sends `command`. Otherwise changes a permission or repeats an earlier request. */
  next(command: ClientCommand): LoggedCommand {
    const dice = this.#dice;
    if (dice.percent(15)) return this.#log(this.#change(), dice.percent(85) ? ROOT : this.sender());
    if (dice.percent(85)) return this.#log(command, this.sender());
    const reads = this.#sent.filter((one) => one.command.type.endsWith('txn'));
    const earlier = dice.pick(reads.length > 0 && dice.percent(60) ? reads : this.#sent);
    return earlier.stamp && dice.percent(25) ? { ...earlier, principal: this.sender() } : earlier;
  }

  sender(): Principal | undefined {
    const dice = this.#dice;
    if (dice.percent(10)) return dice.percent(70) ? ROOT : undefined;
    return { user: dice.pick(USERS), secret: dice.percent(8) ? dice.pick(SECRETS) : undefined };
  }

  query(): Query {
    const dice = this.#dice;
    const key = dice.pick(['a', 'ab', 'b', 'c']) as ByteString;
    const lease = `l${dice.whole(1, 5)}` as LeaseId;
    return dice.pick<Query>([
      { type: 'get', key },
      {
        type: 'range',
        start: key,
        end: dice.percent(30) ? undefined : (dice.pick(['b', 'd']) as ByteString),
        limit: 9,
      },
      { type: 'range-next', cursor: `1.9.${key.length}.${key}` },
      { type: 'lease-show', lease },
      { type: 'lease-list', limit: 9 },
      { type: 'etcd-lease-keys', lease, after: key },
      { type: 'election-list', prefix: dice.pick(['', 'e2']), limit: 9 },
      { type: 'election-history', election: `e${dice.whole(1, 3)}`, limit: 9 },
      { type: 'auth-show' },
    ]);
  }

  #change(): AuthChange {
    const dice = this.#dice;
    const user = dice.percent(95) ? dice.pick(USERS) : dice.pick(['root', 'not a name']);
    const role = dice.percent(97) ? dice.pick(ROLES) : 'admin';
    const permissions = [dice.pick(PERMISSIONS)];
    const id = dice.pick(SECRETS);
    const secret = { id, kind: id.startsWith('token') ? 'token' : 'password', digest: id } as const;
    return dice.weighted<AuthChange>([
      [6, change('auth-enable', '')],
      [0.3, change('auth-disable', '')],
      [5, change('user-add', user, { roles: [role] })],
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
