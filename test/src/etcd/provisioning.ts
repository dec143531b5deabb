import { base64, type Message } from './clients.js';

/** Makes a call with a login token, or with the script's own, and returns the response. */
export type Send = (method: string, request?: Message, token?: string) => Promise<Message>;

/** The steps of a script, each with its method and its error or `ok`. */
type Steps = readonly string[];

async function runAll(send: Send, calls: readonly [string, Message][]): Promise<Steps> {
  const steps: string[] = [];
  for (const [method, request] of calls)
    steps.push(`${method} ${String((await send(method, request))['message'] ?? 'ok')}`);
  return steps;
}

/** Adds a user with a role for its own prefix. As scripts do, it continues after errors. */
export function addTenant(send: Send, name: string): Promise<Steps> {
  const perm = { permType: 2, key: base64(`${name}/`), range_end: base64(`${name}0`) };
  return runAll(send, [
    ['RoleAdd', { name }],
    ['RoleGrantPermission', { name, perm }],
    ['UserAdd', { name, password: `${name} secret` }],
    ['UserGrantRole', { user: name, role: name }],
  ]);
}

/** Logs in, and then writes inside and outside the user's prefix. */
export async function useTenant(send: Send, name: string): Promise<Steps> {
  const { token, message } = await send('Authenticate', { name, password: `${name} secret` });
  if (typeof token !== 'string') return [String(message)];
  return runAll(
    (method, request) => send(method, request, token),
    [`${name}/key`, 'outside'].map((key) => ['Put', { key: base64(key) }]),
  );
}

/** Lists all users and roles and deletes each, as test fixtures do. */
export async function removeAll(send: Send): Promise<Steps> {
  const { roles } = (await send('RoleList')) as { roles: string[] };
  const { users } = (await send('UserList')) as { users: string[] };
  return runAll(send, [
    ...roles.map((role): [string, Message] => ['RoleDelete', { role }]),
    ...users.map((name): [string, Message] => ['UserDelete', { name }]),
  ]);
}
