/**
 * `read` and `write` apply to key prefixes. `observe`, `campaign` and `operate` apply to prefixes
 * of election names, and both `campaign` and `operate` include `observe`. `admin` includes
 * everything.
 */
export type Access =
  'read' | 'write' | 'observe' | 'campaign' | 'operate' | 'monitor' | 'admin' | 'backup';

export interface Permission {
  readonly access: Access;
  /** A key prefix (as a `ByteString`) or election name prefix. Empty for other accesses. */
  readonly prefix: string;
  /**
   * If set, `prefix` is instead the first key of a range that ends before this key. As in etcd,
   * `''` means only the first key, and `'\0'` means no upper bound. An election can have only `''`.
   */
  readonly end?: string;
}

export interface RoleRecord {
  readonly name: string;
  readonly permissions: readonly Permission[];
}

/** The stored hash of a password or an API token. */
export interface Secret {
  /** A random id. For a password, it is also the salt. */
  readonly id: string;
  readonly kind: 'password' | 'token';
  /** The hash of the password or token. It is empty in query results. */
  readonly digest: string;
  readonly label?: string | undefined;
  /** When a token was created, in Unix milliseconds. The state machine sets it. */
  readonly createdAtMs?: number | undefined;
}

export interface UserRecord {
  readonly name: string;
  readonly roles: readonly string[];
  readonly secrets: readonly Secret[];
}

/** The last removal of a user. It revokes the certificates that were issued for the name before. */
export interface Removal {
  readonly name: string;
  /** In Unix milliseconds. */
  readonly atMs: number;
}

export interface AuthRecord {
  readonly enabled: boolean;
  readonly users: readonly UserRecord[];
  /** All roles except the built-in `admin`. */
  readonly roles: readonly RoleRecord[];
  /** Oldest first. Absent if there are none, and in query results. */
  readonly removals?: readonly Removal[];
}

/** Who sent a request, as verified by the node that accepted the connection. */
export interface Principal {
  readonly user: string;
  /** The id of the password or API token that was presented, or undefined for a certificate. */
  readonly secret: string | undefined;
}

export type AuthAction =
  | 'auth-enable'
  | 'auth-disable'
  | 'user-add'
  | 'user-remove'
  | 'user-grant'
  | 'user-revoke'
  | 'secret-add'
  | 'secret-remove'
  | 'role-add'
  | 'role-remove'
  | 'role-grant'
  | 'role-revoke'
  /** Turns authentication on if the user `name` is an administrator. It creates no user. */
  | 'auth-enable-root'
  /** Replaces a role's `read` and `write` permissions for the same keys as the given ones. */
  | 'role-set-keys'
  /** Removes a role's `read` and `write` permissions for the same keys as the given ones. */
  | 'role-unset-keys'
  /** Adds a role, and a user of the same name who has it. */
  | 'app-add';

/** Changes a user or role, or turns authentication on or off. Unused fields are empty. */
export interface AuthChange {
  readonly type: 'auth-change';
  readonly action: AuthAction;
  /** The name of the user or role to change. */
  readonly name: string;
  readonly roles: readonly string[];
  readonly permissions: readonly Permission[];
  readonly secret: Secret | undefined;
}

/**
 * Why access was denied: the permission that the user lacks, or the kind of object that belongs to
 * another user.
 */
export type Lacking = Access | 'lease' | 'session' | 'grant';

/** Whether the permission is for exactly one election. */
export function isForOneElection({ access, end }: Permission): boolean {
  return end !== undefined && access !== 'read' && access !== 'write';
}
