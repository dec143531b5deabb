import { OVERHEAD_BYTES } from '../state/sizes.js';
import type { AuthRecord, Principal, RoleRecord, Secret, UserRecord } from './records.js';
import { Rights } from './rights.js';
import { isForOneElection } from './records.js';

export const ADMIN_ROLE: RoleRecord = {
  name: 'admin',
  permissions: [{ access: 'admin', prefix: '' }],
};

/** Users and roles with their indexes. It is immutable: each change creates a new table. */
export class AuthTable {
  readonly record: AuthRecord;
  readonly users: ReadonlyMap<string, UserRecord>;
  readonly roles: ReadonlyMap<string, RoleRecord>;
  /** Keyed by the id of the password or API token. */
  readonly secrets: ReadonlyMap<string, Secret & { readonly user: string }>;
  /** The approximate size of the users and roles in a snapshot. */
  readonly bytes: number;
  /** Caches the result of `rightsOf` by user name. */
  readonly #rights = new Map<string, Rights>();
  #removals: ReadonlyMap<string, number> | undefined;

  constructor(record: AuthRecord) {
    const { users, roles } = record;
    this.record = record;
    this.users = new Map(users.map((user) => [user.name, user]));
    this.roles = new Map([ADMIN_ROLE, ...roles].map((role) => [role.name, role]));
    this.secrets = new Map(
      users.flatMap(({ name, secrets }) => secrets.map((one) => [one.id, { ...one, user: name }])),
    );
    this.bytes = authBytes(record);
  }

  /**
   * The permissions of the user who sent a request. Undefined if the request is anonymous, if the
   * user was deleted, or if the password or API token that it presented was removed.
   */
  rightsOf(principal: Principal | undefined): Rights | undefined {
    const user = principal && this.users.get(principal.user);
    if (principal === undefined || user === undefined) return undefined;
    const { secret } = principal;
    if (secret !== undefined && this.secrets.get(secret)?.user !== user.name) return undefined;
    let rights = this.#rights.get(user.name);
    if (rights === undefined) {
      const permissions = this.#rolesOf(user).flatMap((role) => role.permissions);
      rights = new Rights(user.name, permissions);
      this.#rights.set(user.name, rights);
    }
    return rights;
  }

  /** When a user of this name was last removed, in Unix milliseconds. */
  removedAtMs(user: string): number | undefined {
    this.#removals ??= new Map(this.record.removals?.map(({ name, atMs }) => [name, atMs]));
    return this.#removals.get(user);
  }

  /**
   * Whether a removal has ended a login. For a certificate that was issued before the removal, that
   * holds also after the name is added again. One without a time counts as old.
   */
  isRemoved(principal: Principal | undefined, issuedMs = 0): boolean {
    const atMs = principal && this.removedAtMs(principal.user);
    if (principal === undefined || atMs === undefined) return false;
    return !this.users.has(principal.user) || (principal.secret === undefined && issuedMs <= atMs);
  }

  /**
   * The users and roles visible to a caller, without secret hashes. A non-administrator sees only
   * its own user and roles. Without `details`, it omits what a client of 2.0.0 cannot decode.
   */
  shownTo(rights: Rights | undefined, details = false): AuthRecord {
    const hidden = { digest: '', ...(!details && { label: undefined, createdAtMs: undefined }) };
    const seesAll = rights === undefined || rights.isAdmin;
    const users = this.record.users
      .filter(({ name }) => seesAll || name === rights.user)
      .map((user) => ({ ...user, secrets: user.secrets.map((one) => ({ ...one, ...hidden })) }));
    const roles = seesAll ? [...this.roles.values()] : users.flatMap((user) => this.#rolesOf(user));
    const shown = roles.map(({ name, permissions }) => ({
      name,
      permissions: permissions.filter((it) => details || !isForOneElection(it)),
    }));
    return { enabled: this.record.enabled, users, roles: shown };
  }

  #rolesOf(user: UserRecord): readonly RoleRecord[] {
    return user.roles.map((name) => this.roles.get(name)).filter((role) => role !== undefined);
  }
}

/** The approximate size in a snapshot. It is 0 only if there are no users, roles or removals. */
export function authBytes({ users, roles, removals = [] }: AuthRecord): number {
  const texts = [
    ...removals.map(({ name }) => name),
    ...users.flatMap((user) => [user.name, ...user.roles]),
    ...users.flatMap((user) =>
      user.secrets.map(({ id, digest, label = '' }) => id + digest + label),
    ),
    ...roles.flatMap((role) => [
      role.name,
      ...role.permissions.map(({ prefix, end = '' }) => prefix + end),
    ]),
  ];
  return texts.reduce((sum, text) => sum + OVERHEAD_BYTES + text.length, 0);
}

export const NO_AUTH: AuthTable = new AuthTable({ enabled: false, users: [], roles: [] });
