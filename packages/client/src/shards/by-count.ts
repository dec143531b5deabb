// Assigns a fixed number of shards in equal shares.

import { rebalance } from './rebalance.js';
import { settleCount } from './shard-count.js';
import type { OnWorkers, ShardWorker } from './shard-worker.js';

export function followCount(worker: ShardWorker, count: number): OnWorkers {
  const { host, membership, prefix } = worker;
  const key = `${prefix}/plan/`;
  /** The last stored assignment, kept in case its key is deleted with another worker's lease. */
  let lastPlan: string | undefined;
  let isSettled = false;
  return async (group, signal) => {
    isSettled ||= await settleCount(worker, count, group, signal);
    if (!isSettled) return;
    const stored = group.otherKeys.find(({ keyText }) => keyText === key);
    lastPlan = stored?.valueText ?? lastPlan;
    const workers = group.members.map(({ joinedAt }) => joinedAt);
    const owners = rebalance(lastPlan?.split(',').map(Number) ?? [], workers, count);
    const value = owners.join(',');
    if (value !== stored?.valueText) {
      // If this write fails, the next rebalance may move more shards than necessary.
      const operand = stored?.modRevision ?? 0;
      const compare = [{ key, target: 'mod-revision', operator: '=', operand }] as const;
      const then = [
        { type: 'put', key, value, lease: membership.lease },
        // Releases before 0.3.0 left their assignment here.
        { type: 'delete', key: prefix },
      ] as const;
      host.client.txn({ compare, then }).catch((err: unknown) => {
        const message = 'could not store the shard assignment';
        host.ports.log.warn({ event: 'shard_plan_failed', err }, message);
      });
    }
    worker.assign(owners.keys().filter((shard) => owners[shard] === membership.joinedAt));
  };
}
