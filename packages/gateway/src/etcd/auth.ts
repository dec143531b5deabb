import { randomBytes } from 'node:crypto';
import { checkCredential, passwordSecret } from '@raftd/client/internal';
import type { AuthAction, AuthChange, AuthRecord, Secret } from '@raftd/coordinator';
import { hashes } from '@raftd/transport';
import { type Backend, hasCode } from '../backend.js';
import type { Call } from '../call.js';
import { EtcdError, etcdError, type KnownError } from './errors.js';
import type { EtcdPermission, Keys } from './messages.js';
import { header } from './responses.js';
import { etcdPermissions, etcdRole, nativePermissions, nativeRole, ROOT } from './roles.js';

// etcd's Auth service, on raftd's users and roles.

interface Named {
  readonly name: string;
}

interface OfRole {
  readonly role: string;
}

/** The etcd errors for the state machine's refusals, by their field and a part of their reason. */
type Errors = Readonly<Record<string, KnownError>>;

const ERRORS: Errors = {
  'user already exists': 'userExists',
  'user does not exist': 'userNotFound',
  'role already exists': 'roleExists',
  'role does not exist': 'roleNotFound',
  'role is not granted': 'roleNotGranted',
  'role has no such': 'permissionNotGranted',
  'role is built in': 'invalidAuthChange',
  'authentication needs at least': 'invalidAuthChange',
};

/** The errors of a revocation after another call has revoked the role or deleted the user. */
const ALREADY_REVOKED = [etcdError('roleNotGranted').message, etcdError('userNotFound').message];

/** Sent in place of an empty role name, which the state machine refuses. No role can have it. */
const NO_ROLE = '(none)';

/** Handles etcd's AuthEnable call, which requires a user `root` with the role `root`. */
export async function enable({ backend }: Call): Promise<object> {
  const response = await change(
    backend,
    'auth-enable-root',
    { name: ROOT },
    {
      'user does not exist': 'noRootUser',
      'role is not granted': 'noRootRole',
    },
  );
  // Wait here too, because `change` cannot wait for this node if the caller has just lost access.
  await backend.node.until(() => backend.node.options.isAuthEnabled());
  return response;
}

export function disable({ backend }: Call): Promise<object> {
  return change(backend, 'auth-disable', {});
}

/** Handles etcd's AuthStatus call, which reports whether authentication is on. */
export async function status({ backend }: Call): Promise<object> {
  const { enabled } = await show(backend);
  return { header: header(backend.node), enabled };
}

export async function addUser(
  { backend }: Call,
  request: Named & { readonly password: string; readonly options: { no_password: boolean } | null },
): Promise<object> {
  const { name, password, options } = request;
  requireAdmin(await show(backend));
  if (name === '') throw etcdError('noUser');
  const secret = password === '' || options?.no_password ? undefined : await hash(password);
  return change(backend, 'user-add', { name, secret });
}

export async function changePassword(
  { backend }: Call,
  request: Named & { readonly password: string; readonly hashedPassword: string },
): Promise<object> {
  const { name, password, hashedPassword } = request;
  const { users } = requireAdmin(await show(backend));
  if (hashedPassword !== '')
    throw new EtcdError(
      'InvalidArgument',
      'raftd: bcrypt hashes cannot be used; send the password',
    );
  // Do nothing if the password is unchanged, because a new salt would end the user's logins.
  const { secrets = [] } = users.find((user) => user.name === name) ?? {};
  const salt = secrets.find(({ kind }) => kind === 'password')?.id;
  if (salt && password && backend.node.options.hasSecret(await hash(password, salt)))
    return { header: header(backend.node) };
  // Nobody can log in with an empty password, so a random one has the same effect.
  return change(backend, 'secret-add', { name, secret: await hash(password || randomId()) });
}

export async function deleteUser({ backend }: Call, { name }: Named): Promise<object> {
  if (name === ROOT) await refuseWhileEnabled(backend);
  return change(backend, 'user-remove', { name });
}

export async function getUser({ backend }: Call, { name }: Named): Promise<object> {
  const shown = await show(backend);
  const user = shown.users.find((one) => one.name === name);
  if (user !== undefined)
    return { header: header(backend.node), roles: user.roles.map(etcdRole).sort() };
  requireAdmin(shown);
  throw etcdError('userNotFound');
}

export async function listUsers({ backend }: Call): Promise<object> {
  const { users } = requireAdmin(await show(backend));
  return { header: header(backend.node), users: users.map(({ name }) => name).sort() };
}

export function grantRole(
  { backend }: Call,
  { user, role }: OfRole & { readonly user: string },
): Promise<object> {
  return change(backend, 'user-grant', { name: user, roles: [nativeRole(role) || NO_ROLE] });
}

export async function revokeRole(
  { backend }: Call,
  { name, role }: Named & OfRole,
): Promise<object> {
  if (name === ROOT && role === ROOT) await refuseWhileEnabled(backend);
  const fields = { name, roles: [nativeRole(role) || NO_ROLE] };
  return change(backend, 'user-revoke', fields, { 'role does not exist': 'roleNotGranted' });
}

export async function addRole({ backend }: Call, { name }: Named): Promise<object> {
  if (name !== '' && name !== ROOT) return change(backend, 'role-add', { name: nativeRole(name) });
  requireAdmin(await show(backend));
  if (name === '') throw etcdError('roleEmpty');
  // The role `root` always exists, but scripts and `etcdctl auth enable` add it.
  return { header: header(backend.node) };
}

export async function deleteRole({ backend }: Call, { role }: OfRole): Promise<object> {
  if (role !== ROOT) return change(backend, 'role-remove', { name: nativeRole(role) });
  // The role `root` is built in, so it is only taken from its users.
  for (const name of rootUsers(await refuseWhileEnabled(backend))) {
    await change(backend, 'user-revoke', { name, roles: [nativeRole(ROOT)] }).catch(
      (error: unknown) => {
        if (!(error instanceof EtcdError && ALREADY_REVOKED.includes(error.message))) throw error;
      },
    );
  }
  return { header: header(backend.node) };
}

function rootUsers({ users }: AuthRecord): readonly string[] {
  return users.filter(({ roles }) => roles.includes(nativeRole(ROOT))).map(({ name }) => name);
}

export async function getRole({ backend }: Call, { role }: OfRole): Promise<object> {
  const shown = await show(backend);
  const found = shown.roles.find(({ name }) => name === nativeRole(role));
  if (found !== undefined)
    return { header: header(backend.node), perm: etcdPermissions(found.permissions) };
  requireAdmin(shown);
  throw etcdError('roleNotFound');
}

export async function listRoles({ backend }: Call): Promise<object> {
  const shown = requireAdmin(await show(backend));
  // `root` is listed only while a user has it, so that a new or emptied cluster has no roles.
  const roles = shown.roles
    .map(({ name }) => etcdRole(name))
    .filter((name) => name !== ROOT || rootUsers(shown).length > 0);
  return { header: header(backend.node), roles: roles.sort() };
}

export async function grantPermission(
  { backend }: Call,
  { name, perm }: Named & { readonly perm: EtcdPermission | null },
): Promise<object> {
  const permissions = perm === null ? [] : nativePermissions(perm);
  if (permissions.length > 0 && name !== ROOT)
    return change(backend, 'role-set-keys', { name: nativeRole(name), permissions });
  requireAdmin(await show(backend));
  if (permissions.length === 0) throw etcdError(perm ? 'invalidAuthChange' : 'noPermission');
  // The role `root` already allows everything.
  return { header: header(backend.node) };
}

export async function revokePermission({ backend }: Call, request: OfRole & Keys): Promise<object> {
  if (request.role === ROOT) {
    // `root` is built in, so revoking its permissions does nothing, like granting them.
    requireAdmin(await show(backend));
    return { header: header(backend.node) };
  }
  const permissions = nativePermissions({ ...request, permType: 0 });
  return change(backend, 'role-unset-keys', { name: nativeRole(request.role), permissions });
}

/**
 * Throws unless authentication is off or the caller is an administrator. It reads this node's local
 * state, so it needs no quorum.
 */
export async function requireLocalAdmin(backend: Backend): Promise<void> {
  requireAdmin((await backend.queryLocally('auth-show', { type: 'auth-show' })).auth);
}

/** The users and roles that the caller may see. */
async function show(backend: Backend): Promise<AuthRecord> {
  return (await backend.query('auth-show', { type: 'auth-show' })).auth;
}

/**
 * Throws unless the caller is an administrator or authentication is off. Only an administrator is
 * shown a role with the `admin` permission.
 */
function requireAdmin(shown: AuthRecord): AuthRecord {
  const permissions = shown.roles.flatMap((role) => role.permissions);
  if (!shown.enabled || permissions.some(({ access }) => access === 'admin')) return shown;
  throw etcdError('permissionDenied');
}

/** Throws unless authentication is off. Returns the users and roles. */
async function refuseWhileEnabled(backend: Backend): Promise<AuthRecord> {
  const shown = requireAdmin(await show(backend));
  if (shown.enabled) throw etcdError('invalidAuthChange');
  return shown;
}

/**
 * Applies a change of users or roles. As in etcd, the change is in effect on this node when the
 * call returns. `errors` adds to or overrides the translations in `ERRORS`.
 */
async function change(
  backend: Backend,
  action: AuthAction,
  fields: Partial<AuthChange>,
  errors: Errors = {},
): Promise<object> {
  const empty = { name: '', roles: [], permissions: [], secret: undefined };
  try {
    await backend.command('done', { type: 'auth-change', action, ...empty, ...fields });
  } catch (error) {
    if (!hasCode(error, 'INVALID_ARGUMENT')) throw error;
    const { field, reason } = error.details;
    const known = Object.entries({ ...ERRORS, ...errors }).find(
      ([text]) => text.startsWith(`${field} `) && `${reason}`.includes(text.replace(/^\S+ /, '')),
    );
    throw known === undefined ? error : etcdError(known[1]);
  }
  await backend.catchUp();
  return { header: header(backend.node) };
}

let hashing: Promise<unknown> = Promise.resolve();

/** Hashes one password at a time, because hashing shares a thread pool with Raft log writes. */
function hash(password: string, salt: string = randomId()): Promise<Secret> {
  checkCredential('password', password);
  const hashed = hashing.then(() => passwordSecret(hashes, salt, password));
  hashing = hashed.catch(() => undefined);
  return hashed;
}

function randomId(): string {
  return randomBytes(16).toString('hex');
}
