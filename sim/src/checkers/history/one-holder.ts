import type { ChangeEvent } from '@raftd/protocol';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/** Maps each holder's fencing token to whether it holds the election in shared mode. */
type Holders = Map<bigint, boolean>;

type Granted = Extract<ChangeEvent, { readonly type: 'granted' }>;

/**
 * L2: an election has at most one exclusive grant, or shared grants up to its permits. One revision
 * may end a grant and create the next.
 */
export function oneHolder(context: HistoryContext): StormChecker & EntryReader {
  const { log, broken } = context;
  /** The holders of the elections that this entry has touched so far. */
  const held = new Map<string, Holders>();

  const holdersOf = (election: string): Holders => {
    const known = held.get(election);
    if (known !== undefined) return known;
    const grants = log.elections.get(election)?.grants.values() ?? [];
    const holders: Holders = new Map(Array.from(grants, ({ token, shared }) => [token, shared]));
    held.set(election, holders);
    return holders;
  };

  /** The permits after this entry. */
  const permitsOf = ({ logged }: CanonicalEntry, election: string): number => {
    const command = logged?.command;
    const isSet = command?.type === 'election-configure' && command.election === election;
    return (isSet ? command.permits : undefined) ?? log.elections.get(election)?.permits ?? 0;
  };

  const onGranted = (entry: CanonicalEntry, { leader }: Granted): void => {
    const { election, token, holder, shared } = leader;
    const holders = holdersOf(election);
    const what = `entry ${entry.index} granted ${election} to ${holder} with token ${token}`;
    const when = `${what} (${at(entry.appliedAtMs)})`;
    for (const [former, isShared] of holders) {
      if (shared && isShared) continue;
      broken('L2', `${when} while the grant with token ${former} had not ended`);
    }
    const permits = permitsOf(entry, election);
    if (permits > 0 && holders.size >= permits && shared) {
      broken(
        'L2',
        `${when} while ${holders.size} others held it; there are only ${permits} permits`,
      );
    }
    holders.set(token, shared);
  };

  const onChange = (entry: CanonicalEntry, event: ChangeEvent): void => {
    if (event.type === 'granted') return onGranted(entry, event);
    if (event.type !== 'ended' && event.type !== 'ending') return;
    const { election, token } = event.type === 'ended' ? event : event.leader;
    const holders = holdersOf(election);
    if (!holders.has(token)) {
      const did = event.type === 'ended' ? 'ended the grant' : 'marked a grant as ending';
      const what = `entry ${entry.index} ${did} of ${election} with token ${token}`;
      const current = holders.size === 0 ? 'none' : [...holders.keys()].join(', ');
      broken('L2', `${what} (${at(entry.appliedAtMs)}), but the current token was ${current}`);
    }
    if (event.type === 'ended') holders.delete(token);
  };

  return {
    ids: ['L2'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onEntry: (entry) => {
      if (entry.changes === undefined) return;
      held.clear();
      for (const event of entry.changes.events) onChange(entry, event);
    },
  };
}
