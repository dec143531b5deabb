import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/**
 * L13: a `reclaim` command gives the sender a higher token for a leadership or lock that it
 * currently holds. The command does this in one log entry, and affects no other holder.
 */
export function reclaimsOwn({ log, broken }: HistoryContext): StormChecker & EntryReader {
  const onReclaimed = (entry: CanonicalEntry): void => {
    const { logged, changes, index } = entry;
    if (logged?.command.type !== 'reclaim') return;
    const { election, token, campaignId } = logged.command;
    const what = `entry ${index} (${at(entry.appliedAtMs)}) reclaimed ${election}, token ${token}`;
    const former = log.elections.get(election)?.grants.get(token);
    const owner = former && log.leases.ever(former.lease)?.owner;
    if (former === undefined || former.isEnding || owner !== logged.stamp?.session) {
      const why =
        former === undefined ? 'was not current' : 'was ending or belonged to another client';
      broken('L13', `${what}, which ${why}`);
    }
    const events = changes?.events.filter(({ type }) => type === 'ended' || type === 'granted');
    const [ended, granted, ...others] = events ?? [];
    const isEnded = ended?.type === 'ended' && ended.token === token;
    const isGranted = granted?.type === 'granted' && granted.leader.holder === campaignId;
    if (!isEnded || !isGranted || granted.leader.token <= token || others.length > 0) {
      broken(
        'L13',
        `${what}; expected that grant to end and only ${campaignId} to get a higher token`,
      );
    }
  };

  return {
    ids: ['L13'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onEntry: (entry) => {
      if (entry.result.type === 'campaign' && !entry.isRepeat) onReclaimed(entry);
    },
  };
}
