import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/**
 * C6: a withdrawn campaign is never queued or elected, even if the campaign request arrives after
 * the withdrawal.
 */
export function withdrawnGone({ broken }: HistoryContext): StormChecker & EntryReader {
  /** By lease and campaign. */
  const withdrawn = new Set<string>();

  const checkGhost = (entry: CanonicalEntry): void => {
    const command = entry.logged?.command;
    if (command?.type === 'withdraw' && entry.result.type === 'withdraw') {
      withdrawn.add(`${command.lease} ${command.campaignId}`);
    }
    if (command?.type !== 'campaign' || !withdrawn.has(`${command.lease} ${command.campaignId}`)) {
      return;
    }
    for (const event of entry.changes?.events ?? []) {
      if (event.type !== 'queued' && event.type !== 'granted') continue;
      const who = event.type === 'queued' ? event.campaignId : event.leader.holder;
      if (who !== command.campaignId) continue;
      const what = `entry ${entry.index} (${at(entry.appliedAtMs)}) let ${command.campaignId}`;
      broken('C6', `${what} campaign for ${command.election}, though it had been withdrawn`);
    }
  };

  return {
    ids: ['C6'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onSettled: checkGhost,
  };
}
