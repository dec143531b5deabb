import { invalidArgument, refused } from '../commands/refusals.js';
import type { CommandResult, Refusal } from '../commands/results.js';
import { APPS_FROM_LEVEL, AUTH_BYTES_MAX, REMOVALS_FROM_LEVEL, REMOVALS_MAX } from '../settings.js';
import type { Entry } from '../state/entry.js';
import type { State } from '../state/state.js';
import { ADMIN_ROLE, authBytes, AuthTable } from './auth-table.js';
import { disownLeases } from './ownership.js';
import type { AuthChange, AuthRecord, Permission, RoleRecord, UserRecord } from './records.js';

/**
 * The pattern for user and role names. It allows only names that are usable as a certificate's
 * common name and in HTTP Basic credentials.
 */
const NAME = /^[A-Za-z0-9_][\w.@+-]{0,63}$/;
const NAME_RULE = 'must be 1 to 64 letters, digits or _.@+-, and must not start with .@+-';

export function isAuthName(name: string): boolean {
  return NAME.test(name);
}

/**
 * Applies a change of users, roles or the authentication switch. Refuses a change that would leave
 * authentication on without an administrator.
 */
export function onAuthChange(state: State, entry: Entry, change: AuthChange): CommandResult {
  const isDated = change.secret?.kind === 'token' && state.featureLevel >= APPS_FROM_LEVEL;
  const nowMs = Math.max(0, Math.floor(entry.timeMs + state.wallOffsetMs));
  const secret = isDated ? { ...change.secret, createdAtMs: nowMs } : change.secret;
  const changed = changeOf(state.auth, entry.user, { ...change, secret });
  if ('code' in changed) return refused(changed);
  const isRecorded = change.action === 'user-remove' && state.featureLevel >= REMOVALS_FROM_LEVEL;
  const recorded = isRecorded && recordRemoval(state.auth, change.name, nowMs);
  const table = new AuthTable({ ...state.auth.record, ...changed, ...recorded });
  // The removals have a limit of their own, because nobody can delete them to make room.
  if (authBytes({ ...table.record, removals: [] }) > AUTH_BYTES_MAX) {
    return refused({ code: 'LIMIT_EXCEEDED', field: 'users and roles', limit: AUTH_BYTES_MAX });
  }
  const isAdmin = ({ name }: UserRecord): boolean =>
    table.rightsOf({ user: name, secret: undefined })?.isAdmin === true;
  if (table.record.enabled && !table.record.users.some(isAdmin)) {
    return refused(
      invalidArgument('authentication', 'needs at least one user with the admin role'),
    );
  }
  state.auth = table;
  if (change.action === 'user-remove') disownLeases(state, change.name);
  return { type: 'done' };
}

function recordRemoval(table: AuthTable, name: string, nowMs: number): Partial<AuthRecord> {
  const others = table.record.removals?.filter((it) => it.name !== name) ?? [];
  // A clock that was set back must not make a revoked certificate valid again.
  const atMs = Math.max(nowMs, table.removedAtMs(name) ?? 0);
  return { removals: [...others, { name, atMs }].slice(-REMOVALS_MAX) };
}

/** The fields of the `AuthRecord` that a change replaces, or the reason why it is refused. */
type Changed = Partial<AuthRecord> | Refusal;

function changeOf(table: AuthTable, sender: string | undefined, change: AuthChange): Changed {
  switch (change.action) {
    case 'auth-enable':
      return enable(table, sender);
    case 'auth-enable-root':
      return enableWith(table, change.name);
    case 'auth-disable':
      return { enabled: false };
    case 'user-add':
    case 'user-remove':
    case 'user-grant':
    case 'user-revoke':
    case 'secret-add':
    case 'secret-remove':
      return changeUser(table, change);
    case 'role-add':
    case 'role-remove':
    case 'role-grant':
    case 'role-revoke':
    case 'role-set-keys':
    case 'role-unset-keys':
      return changeRole(table, change);
    case 'app-add': {
      const role = changeRole(table, { ...change, action: 'role-add' });
      if ('code' in role) return role;
      const withRole = new AuthTable({ ...table.record, ...role });
      const user = changeUser(withRole, { ...change, action: 'user-add', roles: [change.name] });
      return 'code' in user ? user : { ...role, ...user };
    }
  }
}

/**
 * Enables authentication. If the sender's certificate names an unknown user, that user is created
 * as an administrator.
 */
function enable(table: AuthTable, sender: string | undefined): Changed {
  if (sender === undefined || table.users.has(sender)) return { enabled: true };
  const admin = { name: sender, roles: [ADMIN_ROLE.name], secrets: [] };
  return { enabled: true, users: [...table.record.users, admin] };
}

function enableWith(table: AuthTable, name: string): Changed {
  if (table.record.enabled) return {};
  const rights = table.rightsOf({ user: name, secret: undefined });
  if (rights === undefined) return invalidArgument('user', `${name} does not exist`);
  if (rights.isAdmin) return { enabled: true };
  return invalidArgument('role', `${ADMIN_ROLE.name} is not granted to ${name}`);
}

function changeUser(table: AuthTable, change: AuthChange): Changed {
  const { action, name, roles } = change;
  const refusal = nameRefusal('user', name, table.users.has(name), action === 'user-add');
  if (refusal !== undefined) return refusal;
  const unknown = roles.find((role) => !table.roles.has(role));
  if (unknown !== undefined) return invalidArgument('role', `${unknown} does not exist`);
  const others = table.record.users.filter((user) => user.name !== name);
  if (action === 'user-remove') return { users: others };
  const before = table.users.get(name) ?? { name, roles: [], secrets: [] };
  const isRemoval = action === 'user-revoke' || action === 'secret-remove';
  const after = isRemoval ? takeFromUser(before, change) : giveToUser(table, before, change);
  return 'code' in after ? after : { users: [...others, after] };
}

function giveToUser(table: AuthTable, user: UserRecord, change: AuthChange): UserRecord | Refusal {
  const { secret } = change;
  const roles = [...new Set([...user.roles, ...change.roles])];
  if (secret === undefined) return { ...user, roles };
  if (table.secrets.has(secret.id)) return invalidArgument('token', 'id is already in use');
  // A new password replaces the old one.
  const kept = user.secrets.filter(({ kind }) => kind === 'token' || secret.kind === 'token');
  return { ...user, roles, secrets: [...kept, secret] };
}

/**
 * Removes roles or a secret from a user. Revoking what was not granted is an error, so that a typo
 * cannot leave access in place.
 */
function takeFromUser(user: UserRecord, change: AuthChange): UserRecord | Refusal {
  const missing = change.roles.find((role) => !user.roles.includes(role));
  if (missing !== undefined) {
    return invalidArgument('role', `${missing} is not granted to ${user.name}`);
  }
  const secrets = user.secrets.filter(({ id }) => id !== change.secret?.id);
  if (change.secret !== undefined && secrets.length === user.secrets.length) {
    return invalidArgument('token', `id does not belong to ${user.name}`);
  }
  return { ...user, roles: user.roles.filter((role) => !change.roles.includes(role)), secrets };
}

function changeRole(table: AuthTable, { action, name, permissions }: AuthChange): Changed {
  if (name === ADMIN_ROLE.name) return invalidArgument('role', `${name} is built in`);
  const refusal = nameRefusal('role', name, table.roles.has(name), action === 'role-add');
  if (refusal !== undefined) return refusal;
  const others = table.record.roles.filter((role) => role.name !== name);
  if (action === 'role-remove') {
    const users = table.record.users.map((user) => ({
      ...user,
      roles: user.roles.filter((role) => role !== name),
    }));
    return { users, roles: others };
  }
  const granted = byText(table.roles.get(name)?.permissions ?? []);
  if (action === 'role-set-keys' || action === 'role-unset-keys') {
    const { size } = granted;
    for (const one of permissions)
      for (const access of ['read', 'write'] as const) granted.delete(textOf({ ...one, access }));
    if (action === 'role-unset-keys' && granted.size === size)
      return invalidArgument('role', `${name} has no such key permission`);
  }
  for (const [text, permission] of byText(action === 'role-unset-keys' ? [] : permissions)) {
    if (action !== 'role-revoke') granted.set(text, permission);
    else if (!granted.delete(text)) {
      return invalidArgument('role', `${name} has no such ${permission.access} permission`);
    }
  }
  const role: RoleRecord = { name, permissions: [...granted.values()] };
  return { roles: [...others, role] };
}

function byText(permissions: readonly Permission[]): Map<string, Permission> {
  return new Map(permissions.map((one) => [textOf(one), one]));
}

function textOf({ access, prefix, end }: Permission): string {
  return JSON.stringify([access, prefix, end]);
}

function nameRefusal(
  field: string,
  name: string,
  exists: boolean,
  isNew: boolean,
): Refusal | undefined {
  if (!isNew) return exists ? undefined : invalidArgument(field, `${name} does not exist`);
  if (exists) return invalidArgument(field, `${name} already exists`);
  return isAuthName(name) ? undefined : invalidArgument(field, NAME_RULE);
}
