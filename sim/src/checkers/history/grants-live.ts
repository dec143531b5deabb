import type { EntryReader } from './canonical-log.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import type { GrantState } from './election-table.js';

/** Checks invariant C1: the lease of every current holder of a leadership or lock still exists. */
export function grantsLive({ log, broken }: HistoryContext): StormChecker & EntryReader {
  const check = (index: number, { election, campaignId, token, lease }: GrantState): void => {
    if (log.leases.get(lease) !== undefined) return;
    const ended = log.leases.ended(lease);
    const why =
      ended === undefined ? 'was never granted' : `${ended.reason} at entry ${ended.index}`;
    const who = `${campaignId} holds ${election} with token ${token}`;
    broken('C1', `after entry ${index} ${who}, but its lease ${lease} ${why}`);
  };

  return {
    ids: ['C1'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onSettled: ({ index, changes }) => {
      if (changes === undefined && log.leases.endedNow.length === 0) return;
      for (const { grants } of log.elections.all()) {
        for (const grant of grants.values()) check(index, grant);
      }
    },
  };
}
