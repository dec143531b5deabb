// A change of the shard count moves work to other shards, whose tokens do not fence the work's old
// holders. So before any shard of the new count is granted, one worker takes a new fencing token
// and records it. Guards then store that token for every shard of the earlier counts.

import type { ElectionRecord } from '@raftd/protocol';
import { query } from '../calls/typed-calls.js';
import type { KeyValue } from '../keys/key-value.js';
import { OnceWarning } from '../warnings/warn-once.js';
import type { ShardWorker } from './shard-worker.js';
import type { Workers } from './worker-list.js';

/** The stored assignment and the fences of a change grow with the count. */
export const COUNT_MAX = 4_096;
const PAGE_ELECTIONS = 1_000;

/** The value of a set's count key, which outlives its workers. */
interface CountRecord {
  readonly count: number;
  /** The highest earlier count, or 0. */
  readonly earlier: number;
  /** The fencing token of the last change of the count for which one could be taken. */
  readonly token?: string | undefined;
}

const unfenced = new OnceWarning('RAFTD_SHARD_COUNT_CHANGED');

/** The names of the count's key and lock. They cannot collide with those of members or shards. */
const keyOf = ({ prefix }: ShardWorker): string => `${prefix}/count/`;
const lockOf = ({ name }: ShardWorker): string => `${name}//count`;

/**
 * Returns whether this count is recorded, so that the worker may campaign. If not, call it again
 * when the group's keys change.
 */
export async function settleCount(
  worker: ShardWorker,
  count: number,
  { otherKeys, isAgreed }: Workers,
  signal: AbortSignal,
): Promise<boolean> {
  const stored = otherKeys.find(({ keyText }) => keyText === keyOf(worker));
  const record = stored?.json<CountRecord>();
  if (record?.count !== count) {
    if (isAgreed) await recordCount(worker, count, stored, signal);
    return false;
  }
  if (record.token === undefined) return true;
  const shards = Array.from({ length: record.earlier }, (_, at) => `${worker.name}/${at}`);
  const holder = 'a change of the shard count';
  worker.countChange = { lock: lockOf(worker), token: BigInt(record.token), holder, shards };
  return true;
}

/** Stores this worker's count, if the key is unchanged and the worker is still a member. */
async function recordCount(
  worker: ShardWorker,
  count: number,
  stored: KeyValue | undefined,
  signal: AbortSignal,
): Promise<void> {
  const { host, name, prefix, membership } = worker;
  const [key, member] = [keyOf(worker), prefix + membership.id];
  const last = stored?.json<CountRecord>();
  // Releases before 0.5.0 stored no count, but their elections stay for a while.
  const seen = Math.max(-1, ...(await listShards(worker, signal)).keys()) + 1;
  const hasChanged = last !== undefined || (seen > 0 && seen !== count);
  const earlier = hasChanged ? Math.max(seen, last?.count ?? 0, last?.earlier ?? 0) : 0;
  const token = hasChanged ? await takeToken(worker, signal) : undefined;
  const record: CountRecord = { count, earlier, token: token ?? last?.token };
  const compare = [
    { key, target: 'mod-revision', operator: '=', operand: stored?.modRevision ?? 0 },
    { key: member, target: 'create-revision', operator: '=', operand: membership.joinedAt },
  ] as const;
  const then = [{ type: 'put', key, value: JSON.stringify(record) }] as const;
  const { succeeded } = await host.client.txn({ compare, then }, { signal });
  if (!succeeded || !hasChanged || token !== undefined) return;
  const message =
    `the count of shards ${JSON.stringify(name)} has changed to ${count} while a shard ` +
    'had a holder, so the earlier holders are not fenced; make sure that every process with ' +
    'an earlier count has exited';
  unfenced.emit(host.ports.log, name, { event: 'shard_count_unfenced', name }, message);
}

/**
 * Takes the fencing token for a change of the count. Returns undefined if a shard has a holder with
 * a lower token, which the change would fence although it holds its grant.
 */
async function takeToken(worker: ShardWorker, signal: AbortSignal): Promise<string | undefined> {
  const lock = worker.host.client.lock(lockOf(worker));
  const held = await lock.acquire({ shared: true, onLease: worker.membership.lease, signal });
  await held.release();
  const holders = [...(await listShards(worker, signal)).values()].flatMap((it) => it.holders);
  const isLate = holders.some(({ token, ending }) => !ending && token < held.token);
  return isLate ? undefined : String(held.token);
}

/** The elections of the set, by shard. */
async function listShards(
  { host, name }: ShardWorker,
  signal: AbortSignal,
): Promise<Map<number, ElectionRecord>> {
  const prefix = `${name}/`;
  const shards = new Map<number, ElectionRecord>();
  for (let after: string | undefined; ;) {
    const asked = { type: 'election-list', prefix, limit: PAGE_ELECTIONS, after } as const;
    const page = await query(host.requests, 'election-list', asked, { signal });
    for (const record of page.elections) {
      after = record.election;
      const shard = Number(/^(0|[1-9]\d*)$/.exec(after.slice(prefix.length))?.[0]);
      if (shard < COUNT_MAX) shards.set(shard, record);
    }
    if (!page.more) return shards;
  }
}
