import type { Client } from '@raftd/client';
import { command, controlCommand, coreOf, query } from '@raftd/client/internal';
import { type AuthChange, type AuthRecord, isAuthName, type Permission } from '@raftd/coordinator';
import { DEFAULT_WIRE_LIMITS } from '@raftd/protocol';
import { nativePermissions, nativeRole, ROOT } from '../etcd/roles.js';
import type { SourceAuth } from './source.js';

/** Which of etcd's roles and users an import copies, and which it skips. */
export interface CopiedAuth {
  /** The roles and users that are the same in raftd as in etcd, by their names in raftd. */
  readonly roles: string[];
  readonly users: string[];
  /** The copied users that have no password in raftd. etcd does not reveal passwords. */
  readonly needPassword: string[];
  readonly skipped: { readonly kind: 'role' | 'user'; name: string; reason: string }[];
}

/** The `changes` that copy etcd's roles and users, and the `result` to report for them. */
export interface AuthPlan {
  readonly result: CopiedAuth;
  readonly changes: AuthChange[];
}

const BAD_NAME = 'raftd does not allow this name';

/**
 * Plans the copy of etcd's roles and users. It never changes a user that raftd has, or a role that
 * such a user holds, because that would give more access to whoever has that user's credentials.
 */
export async function planAuth(client: Client, source: SourceAuth): Promise<AuthPlan> {
  const { auth } = await query(coreOf(client).requests, 'auth-show', { type: 'auth-show' }, {});
  const result = { roles: [], users: [], needPassword: [], skipped: [] };
  const plan: AuthPlan = { result, changes: [] };
  for (const [role, permissions] of source.roles)
    if (role !== ROOT)
      planRole(plan, auth, nativeRole(role), permissions.flatMap(nativePermissions));
  for (const [name, roles] of source.users) planUser(plan, auth, name, roles.map(nativeRole));
  return plan;
}

/** Applies the changes that `planAuth` has planned, in order. */
export async function copyAuth(client: Client, { changes }: AuthPlan): Promise<void> {
  for (const change of changes)
    await command(coreOf(client).requests, 'done', controlCommand(change), {});
}

function planRole(
  { result, changes }: AuthPlan,
  auth: AuthRecord,
  name: string,
  permissions: readonly Permission[],
): void {
  const skip = (reason: string): void => void result.skipped.push({ kind: 'role', name, reason });
  if (!isAuthName(name)) return skip(BAD_NAME);
  const textOf = ({ access, prefix, end }: Permission): string =>
    JSON.stringify([access, prefix, end]);
  const existing = auth.roles.find((role) => role.name === name);
  const [has, wanted] = [existing?.permissions ?? [], permissions].map(
    (all) => new Set(all.map(textOf)),
  ) as [Set<string>, Set<string>];
  const missing = permissions.filter((one) => !has.has(textOf(one)));
  const isHeld = auth.users.some(({ roles }) => roles.includes(name));
  if ([...has].some((text) => !wanted.has(text)) || (isHeld && missing.length > 0))
    return skip('raftd has it with other permissions');
  if (existing === undefined) changes.push(changeOf('role-add', name, {}));
  for (const part of inParts(missing))
    changes.push(changeOf('role-grant', name, { permissions: part }));
  result.roles.push(name);
}

function planUser(
  { result, changes }: AuthPlan,
  auth: AuthRecord,
  name: string,
  roles: readonly string[],
): void {
  const skip = (reason: string): void => void result.skipped.push({ kind: 'user', name, reason });
  if (!isAuthName(name)) return skip(BAD_NAME);
  const lacking = roles.find((role) => role !== nativeRole(ROOT) && !result.roles.includes(role));
  if (lacking !== undefined) return skip(`its role ${lacking} was skipped`);
  const existing = auth.users.find((user) => user.name === name);
  if (existing === undefined) {
    const [first = [], ...rest] = inParts(roles);
    changes.push(changeOf('user-add', name, { roles: first }));
    for (const part of rest) changes.push(changeOf('user-grant', name, { roles: part }));
  } else if (`${[...existing.roles].sort()}` !== `${[...roles].sort()}`)
    return skip('raftd has it with other roles');
  result.users.push(name);
  if (!existing?.secrets.some(({ kind }) => kind === 'password')) result.needPassword.push(name);
}

/** Splits a list into parts that each fit in one command, even if their keys are the longest. */
function inParts<T>(items: readonly T[]): readonly (readonly T[])[] {
  const size = DEFAULT_WIRE_LIMITS.txnOperationsMax / 8;
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );
}

function changeOf(
  action: AuthChange['action'],
  name: string,
  fields: Partial<AuthChange>,
): AuthChange {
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
