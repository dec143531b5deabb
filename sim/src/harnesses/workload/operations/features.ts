import { command, controlCommand, coreOf, query } from '@raftd/client/internal';
import {
  type Access,
  type AuthChange,
  byteString,
  type ByteString,
  type EtcdOperation,
  type KeyRecord,
} from '@raftd/protocol';
import type { Answer, SeenRecord } from '../../storm/events.js';
import type { ClientOperation } from '../../storm/plan.js';
import {
  PLAIN_KEYS,
  keyName,
  keysBetween,
  namedLease,
  type NamedRange,
  UPLOAD_BYTES,
  UPLOAD_KEY,
} from '../names.js';
import { callOptions, EMPTY_ANSWER, sawRevision, type Worker } from '../worker.js';
import { getNamed, putNamed, recordPut } from './keys.js';

type Of<T extends ClientOperation['type']> = Extract<ClientOperation, { readonly type: T }>;

async function enableEtcd({ callLog, client }: Worker): Promise<number | undefined> {
  const asked = controlCommand({ type: 'etcd-enable' });
  const { requests } = coreOf(client);
  const done = await callLog.other('etcd-enable', () =>
    command(requests, 'etcd-result', asked, {}),
  );
  return done.ok ? done.value.revision : undefined;
}

const UNFILTERED = { skip: 0, limit: 0, minMod: 0, maxMod: 0, minCreate: 0, maxCreate: 0 };

function etcdRange({ start, end }: NamedRange, revision = 0): EtcdOperation {
  const order = { sortBy: 'key', descending: false, returns: 'records' } as const;
  const keys = { start: start as ByteString, end: end as ByteString };
  return { type: 'range', ...keys, revision, ...order, ...UNFILTERED };
}

function seen(record: KeyRecord): SeenRecord {
  const { key, value, version, createRevision, modRevision, lease } = record;
  return { key, value: byteString(value), version, createRevision, modRevision, lease };
}

const only = (key: string): { start: ByteString; end: ByteString } => ({
  start: key as ByteString,
  end: `${key}\0` as ByteString,
});

/** Reads a key, then runs an etcd transaction that requires the key's version to be unchanged. */
export async function etcdTransact(worker: Worker, asked: Of<'etcd-transact'>): Promise<void> {
  const [reads, writes] = [asked.reads.map(keyName), [...new Set(asked.writes)].map(keyName)];
  const [key = keyName(0)] = reads;
  const read = await getNamed(worker, key, false);
  if (!read.ok || (await enableEtcd(worker)) === undefined) return;
  const version = read.value?.version ?? 0;
  await worker.callLog.record(
    (operation) => ({
      type: 'transact',
      compares: [{ key, version }],
      reads,
      writes: writes.map((name) => ({ key: name, value: String(operation) })),
    }),
    (operation) => {
      const fields = { value: Buffer.from(String(operation)), keepLease: false, previous: false };
      const puts = writes.map(
        (name): EtcdOperation => ({
          type: 'put',
          key: name as ByteString,
          lease: undefined,
          ...fields,
        }),
      );
      const compares = [
        { ...only(key), target: 'version', operator: '=', operand: version },
      ] as const;
      const success = [...reads.map((name) => etcdRange(only(name))), ...puts];
      const body = controlCommand({
        type: 'etcd-txn',
        txn: { type: 'txn', compares, success, failure: [] },
      });
      return command(coreOf(worker.client).requests, 'etcd-result', body, callOptions(worker));
    },
    ({ revision, branches, outputs }): Answer => {
      sawRevision(worker, revision);
      const found = outputs.slice(0, reads.length).map(({ records }) => records.map(seen)[0]);
      return { type: 'transacted', revision, succeeded: branches[0] === true, records: found };
    },
  );
}

const PAST_KEYS = [0, 1, 2, 3, 4, 5];

/** Reads several keys through the etcd API as they were `back` revisions ago. */
export async function readPastRevision(worker: Worker, { back }: Of<'read-past'>): Promise<void> {
  const revision = ((await enableEtcd(worker)) ?? 0) - back;
  if (revision < 1) return;
  const read = (keys: NamedRange): Promise<unknown> => {
    const txn = {
      type: 'txn',
      compares: [],
      success: [etcdRange(keys, revision)],
      failure: [],
    } as const;
    return worker.callLog.record(
      () => ({ type: 'past-range', ...keys, revision }),
      () => query(coreOf(worker.client).requests, 'etcd-result', { type: 'etcd-read', txn }, {}),
      ({ outputs }) => ({
        type: 'page',
        revision,
        records: outputs.flatMap(({ records }) => records.map(seen)),
      }),
    );
  };
  const reads = Promise.all(PAST_KEYS.map((key) => read(keysBetween(key, key))));
  // While the reads wait for the disk, these writes push the revision that they ask for out of the
  // history.
  for (const key of PAST_KEYS) await putNamed(worker, keyName(key));
  await reads;
}

/** Holds a lease with a chosen id for `holdMs`, puts a key with the lease, and revokes it. */
export async function holdNamedLease(worker: Worker, operation: Of<'hold-named'>): Promise<void> {
  const { client, callLog } = worker;
  const { ttlMs, graceMs, holdMs, takesOver } = operation;
  const id = namedLease(operation.lease);
  if ((await enableEtcd(worker)) === undefined) return;
  if (takesOver) await callLog.other('lease-revoke', () => client.revokeLease(id));
  const granted = await callLog.other('named-lease', () => client.lease({ id, ttlMs, graceMs }));
  if (!granted.ok) return;
  const lease = granted.value;
  await worker.sleep(holdMs);
  if (lease.held) {
    await callLog.record(
      () => ({ type: 'rely-on-lease', lease: id, ttlMs }),
      () => Promise.resolve(),
      () => EMPTY_ANSWER,
    );
  }
  // Use the lease without checking whether it has ended, as a careless holder would.
  await recordPut(worker, { key: id, lease: id }, (value) => client.put(id, value, { lease }));
  await callLog.other('lease-revoke', () => lease.revoke());
}

const FILL_KEYS_MAX = 48;
/** The TTL of the lease to which `fill` attaches its keys. */
export const FILL_TTL_MS = 3_000;
const FILLING = '.'.repeat(2_500);

/** Puts large leased values to reach the state quota, and revokes the lease after `holdMs`. */
export async function fill(worker: Worker, { holdMs }: Of<'fill'>): Promise<void> {
  const { client, callLog } = worker;
  const granted = await callLog.other('lease', () => client.lease({ ttlMs: FILL_TTL_MS }));
  if (!granted.ok) return;
  const lease = granted.value;
  for (let count = 0; count < FILL_KEYS_MAX && !worker.isWindingDown; count += 1) {
    const put = (operation: number): Promise<unknown> =>
      client.put(`fill${operation}`, FILLING, { lease, timeoutMs: 500 });
    if (!(await callLog.other('fill', put)).ok) break;
  }
  await worker.sleep(holdMs);
  await callLog.other('lease-revoke', () => lease.revoke());
}

/** Starts `count` puts of `UPLOAD_BYTES` bytes at once, to put the cluster under load. */
export function upload(worker: Worker, { count }: Of<'upload'>): Promise<unknown> {
  const { client, callLog } = worker;
  const put = (operation: number): Promise<unknown> =>
    client.put(UPLOAD_KEY, String(operation).padEnd(UPLOAD_BYTES), callOptions(worker));
  const puts = Array.from({ length: count }, () => callLog.other('upload', put));
  const { requests, router } = coreOf(client);
  if (requests.waiting && router.leader() !== undefined)
    callLog.protectionUsed('write waits in its client');
  return Promise.all(puts);
}

/** The role of every client but the administrator. */
const WORKER = 'worker';

async function change(
  { callLog, client }: Worker,
  action: AuthChange['action'],
  fields: Partial<AuthChange>,
): Promise<boolean> {
  const unused = { name: WORKER, roles: [], permissions: [], secret: undefined };
  const asked = controlCommand({ type: 'auth-change', action, ...unused, ...fields });
  const { requests } = coreOf(client);
  return (await callLog.other('auth-change', () => command(requests, 'done', asked, {}))).ok;
}

/** The prefixes of all keys that clients use. */
const KEY_PREFIXES = ['k', 'l', 'x', 'named', 'fill', UPLOAD_KEY, 'checkpoint/'];

/** Creates a user for every client but the administrator, then enables authentication. */
export async function enableUsers(
  worker: Worker,
  { clientCount }: Of<'enable-users'>,
): Promise<void> {
  const to = (access: Access, prefix = ''): { access: Access; prefix: string } => ({
    access,
    prefix,
  });
  const keys = KEY_PREFIXES.flatMap((prefix) => [to('read', prefix), to('write', prefix)]);
  const permissions = [...keys, to('campaign'), to('operate'), to('monitor')];
  if (!(await change(worker, 'role-add', { permissions }))) return;
  for (let number = 2; number <= clientCount; number += 1) {
    if (!(await change(worker, 'user-add', { name: `c${number}`, roles: [WORKER] }))) return;
  }
  await change(worker, 'auth-enable', { name: '' });
}

/** Revokes the `WORKER` role's permission on the plain keys, and grants it again after `forMs`. */
export async function deny(worker: Worker, { access, forMs }: Of<'deny'>): Promise<void> {
  const permissions = [{ access, prefix: PLAIN_KEYS.start }];
  await change(worker, 'role-revoke', { permissions });
  await worker.sleep(forMs);
  await change(worker, 'role-grant', { permissions });
}
