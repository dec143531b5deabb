import type { ChangeEvent, LoggedCommand } from '@raftd/protocol';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/**
 * C26: if an evict or transfer request names a fencing token, it removes the holder of that token
 * if and only if the token is current.
 */
export function interventionsExact({ log, broken }: HistoryContext): StormChecker & EntryReader {
  return {
    ids: ['C26'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onEntry: (entry) => {
      const seen = grantSeenBy(entry.logged?.command);
      if (seen === undefined || entry.isRepeat) return;
      const { election, token } = seen;
      const isCurrent = log.elections.get(election)?.grants.has(token) === true;
      const what = `entry ${entry.index} (${at(entry.appliedAtMs)}), ending token ${token}`;
      if (isFenced(entry) && isCurrent) {
        broken('C26', `${what} of ${election}, was FENCED although the token was current`);
      }
      if (entry.result.type === 'intervention' && !isCurrent) {
        broken('C26', `${what} of ${election}, was accepted although the token was not current`);
      }
      for (const event of entry.changes?.events ?? []) {
        const ended = tokenEndedBy(event);
        if (ended === undefined || ended === token) continue;
        broken('C26', `${what} of ${election}, ended token ${ended} instead`);
      }
    },
  };
}

function grantSeenBy(
  command: LoggedCommand['command'] | undefined,
): { readonly election: string; readonly token: bigint } | undefined {
  if (command?.type !== 'election-evict' && command?.type !== 'election-transfer') return undefined;
  const { election, expectToken: token } = command;
  return token === undefined ? undefined : { election, token };
}

function tokenEndedBy(event: ChangeEvent): bigint | undefined {
  if (event.type === 'ended') return event.token;
  return event.type === 'ending' ? event.leader.token : undefined;
}

function isFenced({ result }: CanonicalEntry): boolean {
  return result.type === 'refused' && result.refusal.code === 'FENCED';
}
