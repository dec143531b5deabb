// Assigns a shard for each id of a list. Each worker stores the ids that it campaigns for, so that
// the others can take an id that is missing from its list.

import { pause } from '../time/waiting.js';
import { digestOf, IdChoice, type Outcome, type Peer } from './choose-ids.js';
import type { IdList } from './id-list.js';
import type { ShardId } from './options.js';
import type { OnWorkers, ShardWorker } from './shard-worker.js';
import type { Workers } from './worker-list.js';

/** A worker stores its ids in its own key plus this suffix. */
const CHOSEN = '/ids';
/** For each worker, the pause between two choices. Every write goes to all workers. */
const PAUSE_MS = 20;

/** The value of that key. */
interface Published {
  readonly digest: number;
  readonly chosen: readonly number[];
}

export function followIds(worker: ShardWorker, list: IdList): OnWorkers {
  const { host, membership, prefix } = worker;
  const key = `${prefix}${membership.id}${CHOSEN}`;
  let workers: Workers;
  let call: Outcome | undefined;
  let changed: AbortController | undefined;

  const choose = async (signal: AbortSignal): Promise<void> => {
    const own = workers.members.find(({ joinedAt }) => joinedAt === membership.joinedAt);
    const choice = new IdChoice(own?.rank as number);
    list.onCall = (outcome) => {
      call = outcome;
      changed?.abort();
    };
    while (!signal.aborted) {
      changed = new AbortController();
      const records = new Map(workers.otherKeys.map((record) => [record.keyText, record]));
      const ids = list.ids as Map<number, ShardId>;
      const digest = digestOf(ids);
      const peers = workers.members
        .filter(({ joinedAt }) => joinedAt !== membership.joinedAt)
        .map(({ key, rank }): Peer => {
          const its = records.get(key + CHOSEN)?.json<Published>() ?? { digest, chosen: [] };
          return { rank, chosen: its.chosen, hasSameList: its.digest === digest };
        });
      for (const gone of choice.update(ids, peers, call)) ids.delete(gone);
      if (call === 'fresh' && choice.differs)
        list.warn('the workers list different ids, so one of the lists is stale');
      call = undefined;
      const chosen = [...choice.chosen].sort((one, other) => one - other);
      const value = JSON.stringify({ digest: digestOf(ids), chosen } satisfies Published);
      // Write before the campaigns, which would delay it. A failed write is repeated later.
      const isStored = value === records.get(key)?.valueText;
      const writing = isStored || host.client.put(key, value, { lease: membership.lease, signal });
      worker.assign(choice.chosen.values().map((it) => ids.get(it) as ShardId));
      await Promise.allSettled([writing]);
      await pause(host.ports.timers, PAUSE_MS * workers.members.length, [signal]);
      await pause(host.ports.timers, 60_000, [signal, changed.signal]);
    }
  };

  return (latest, signal) => {
    workers = latest;
    if (changed === undefined) void choose(signal);
    else changed.abort();
  };
}
