// A node names only the first permission that one request lacks. This names all that a call lacks.

import { jobPermissions, shellWord } from '@raftd/jobs';
import {
  type ByteString,
  type ClientCommand,
  type Permission,
  prefixEnd,
  utf8ByteString,
} from '@raftd/protocol';
import { RaftdError } from '../base/errors.js';
import type { CoreOptions } from '../core/core-options.js';
import type { Call } from './call.js';
import { type CallSender, showAuth } from './typed-calls.js';
import type { ByteRange } from '../keys/keys.js';
import { fullRanges } from '../namespace/names.js';

/** A permission for the cluster's names. With `job`, it is one of those that `--job` grants. */
type Need = Permission & { readonly job?: string };

/** What each denial has been found to need so far. An outer call adds its own needs. */
const known = new WeakMap<RaftdError, { message: string; needs: readonly Need[] }>();

/** What a call uses, by the client's names. */
export interface Uses {
  readonly job?: string;
  /** Prefixes of elections that it campaigns in. */
  readonly campaign?: readonly string[];
  /** A prefix of keys that it reads and writes. */
  readonly keys?: string;
  readonly read?: readonly ByteRange[];
  readonly write?: readonly ByteRange[];
}

function needsOf(prefix: string, { job, campaign = [], keys, ...uses }: Uses): Need[] {
  const start = keys && utf8ByteString(keys);
  const both = start ? [{ start, end: prefixEnd(start) }] : [];
  const ranges = (access: 'read' | 'write'): Need[] =>
    [...both, ...(uses[access] ?? [])]
      .flatMap((it): ByteRange[] => (prefix ? fullRanges(prefix, it) : [it]))
      .map((it) => keysNeed(access, it));
  const full = job && prefix + job;
  return [
    ...(full ? jobPermissions(full).map((it) => ({ ...it, job: full })) : []),
    ...campaign.map((name) => ({ access: 'campaign', prefix: prefix + name }) as const),
    ...ranges('read'),
    ...ranges('write'),
  ];
}

/** The access to the longest prefix that covers a key or range. */
function keysNeed(access: 'read' | 'write', keys: ByteRange | { key: string }): Need {
  if ('key' in keys) return { access, prefix: keys.key, end: '' };
  if (keys.end === `${keys.start}\0`) return { access, prefix: keys.start, end: '' };
  const covers = (limit?: string): boolean => !limit || (!!keys.end && keys.end <= limit);
  let prefix = keys.start;
  while (!covers(prefixEnd(prefix))) prefix = prefix.slice(0, -1) as ByteString;
  return { access, prefix };
}

function commandNeeds(it: ClientCommand): Need[] {
  const steps = it.type === 'txn' ? [...it.success, ...it.failure] : [];
  const held = 'guards' in it ? it.guards : it.type === 'acquire-all' ? [it, ...it.others] : [];
  return [
    ...(it.type === 'txn' ? it.compares.map((one) => keysNeed('read', one)) : []),
    ...steps.map((one) => keysNeed(one.type === 'get' ? 'read' : 'write', one)),
    ...('key' in it || 'start' in it ? [keysNeed('write', it)] : []),
    ...(it.type === 'election-bind' ? [{ access: 'write', prefix: it.prefix } as const] : []),
    ...held.map(({ election }) => ({ access: 'campaign', prefix: election, end: '' }) as const),
  ];
}

function covers({ access, prefix, end }: Permission, need: Need): boolean {
  if (access !== need.access) return false;
  if (end === undefined) return need.prefix.startsWith(prefix);
  if (end === '') return need.end === '' && need.prefix === prefix;
  return need.prefix >= prefix && (end === '\0' || need.prefix < end);
}

function flagOf({ access, prefix, job }: Need): string {
  if (['monitor', 'backup', 'admin'].includes(access)) return `--${access}`;
  const isKey = access === 'read' || access === 'write';
  const name = job ?? (isKey ? Buffer.from(prefix, 'latin1').toString() : prefix);
  return `--${job === undefined ? access : 'job'}=${shellWord(name)}`;
}

type Options = Pick<CoreOptions, 'explainsDenials' | 'prefix'>;

/** Like `explainDenial`, for the error of one request. */
export function explainCall(
  requests: CallSender,
  options: Options,
  error: unknown,
  { request, body }: Call,
): Promise<never> {
  const read = body.type === 'query' && body.query.type === 'range' ? [body.query] : [];
  const command = request?.type === 'command' && (request.logged.command as ClientCommand);
  return explainDenial(requests, options, error, { read }, command ? commandNeeds(command) : []);
}

/** Throws `error`. To a denial, it first adds the command that grants what the user lacks. */
export async function explainDenial(
  requests: CallSender,
  { explainsDenials, prefix }: Options,
  error: unknown,
  uses: Uses,
  further: readonly Need[] = [],
): Promise<never> {
  if (!(error instanceof RaftdError) || error.code !== 'PERMISSION_DENIED') throw error;
  const { lacking, name } = error.details as Record<string, string>;
  if (!explainsDenials || ['lease', 'session', 'grant'].includes(String(lacking))) throw error;
  // An application must not be advised to become an administrator.
  if (prefix && lacking === 'admin') throw error;
  const { message, needs: earlier } = known.get(error) ?? { message: error.message, needs: [] };
  const needs = [...needsOf(prefix, uses), ...further, ...earlier];
  const denied = { access: lacking, prefix: name, end: '' } as Need;
  // A new lease is denied for the empty name, although any permission to campaign or write will do.
  const isLease = name === '' && lacking === 'campaign';
  if (!isLease && !needs.some((it) => covers(it, denied))) needs.push(denied);
  known.set(error, { message, needs });
  const shown = await showAuth(requests, { timeoutMs: 2_000 }).catch(() => Promise.reject(error));
  const {
    user,
    auth: { roles },
  } = shown;
  const held = roles.flatMap(({ permissions }) => permissions);
  const lacks = needs.filter((need) => !held.some((it) => covers(it, need)));
  const isCovered = (need: Need, at: number): boolean =>
    lacks.slice(0, at).some((it) => covers(it, need));
  const flags = [...new Set(lacks.filter((it, at) => !isCovered(it, at)).map(flagOf))].join(' ');
  if (flags === '') throw error;
  const role = (roles.find((it) => it.name === user) ?? roles[0])?.name;
  const grant = role
    ? `raftctl role grant ${role} ${flags}`
    : `raftctl role add ${user} ${flags} && raftctl user grant ${user} ${user}`;
  const text = `${message}; to grant all that the call lacks, an administrator runs: ${grant}`;
  throw Object.assign(error, {
    stack: error.stack?.replace(error.message, () => text),
    message: text,
  });
}
