import type { AppendAccepted, LogIndex, Term } from '@raftd/raft';
import type { ChainHash } from '../../kernel/committed-log.js';
import { durableTermAt } from './durable-entry.js';
import type { CreateInvariant } from './invariant.js';
import { becameLeader, InvariantBroken } from './invariant.js';

/**
 * S7: the entries that a follower acknowledges are durable and match the leader's log, or are
 * covered by a snapshot.
 */
export const acknowledgedDurable: CreateInvariant = (history) => {
  /** Each term's leader log. Leaders only append (S8), so a longer log replaces a shorter one. */
  const leaderLogs = new Map<Term, LeaderEntry[]>();

  return {
    id: 'S7',
    onStepped: (event, cluster) => {
      if (event.after.role !== 'leader') return;
      const fresh = becameLeader(event);
      if (!fresh && event.log.appendedFrom > event.after.lastIndex) return;
      const mirror = cluster.node(event.node).log;
      const known = fresh ? [] : (leaderLogs.get(event.after.term) ?? []);
      for (let index = known.length + 1; index <= mirror.lastIndex; index += 1) {
        const at = index as LogIndex;
        known.push({ term: mirror.termAt(at) ?? 0, chain: mirror.chainAt(at) ?? 0 });
      }
      leaderLogs.set(event.after.term, known);
    },
    onSent: ({ message }, cluster) => {
      if (message.type !== 'append-accepted' || message.matchIndex === 0) return;
      const { disk, log } = cluster.node(message.from);
      const durableTerm = durableTermAt(disk, message.matchIndex, history);
      if (durableTerm === undefined) {
        throw broken(message, `durable are only ${disk.lastIndex}`);
      }
      const wanted = leaderLogs.get(message.term)?.[message.matchIndex - 1];
      if (wanted === undefined) return;
      // The disk may still hold a conflicting entry that has yet to be overwritten.
      if (durableTerm !== wanted.term) {
        throw broken(message, `its durable entry has term ${durableTerm}, not ${wanted.term}`);
      }
      // A later leader may have overwritten the in-memory entry since the write.
      if (log.termAt(message.matchIndex) !== durableTerm) return;
      if (wanted.chain !== log.chainAt(message.matchIndex)) {
        throw broken(message, 'the leader has a different entry at that index');
      }
    },
  };
};

interface LeaderEntry {
  readonly term: number;
  readonly chain: ChainHash;
}

function broken(message: AppendAccepted, fact: string): InvariantBroken {
  const { from, to, term, matchIndex } = message;
  return new InvariantBroken(
    'S7',
    `${from} acknowledged ${matchIndex} to ${to} in term ${term}, but ${fact}`,
  );
}
