import type { AppendAccepted, ConfigurationMember, LogIndex, Message, Term } from '@raftd/raft';
import type { DiskProbe } from '../../kernel/cluster-probe.js';
import type { ChainHash } from '../../kernel/log-mirror.js';
import { isQuorumOf } from '../../kernel/quorums.js';
import {
  becameLeader,
  type CreateInvariant,
  type History,
  type Invariant,
  InvariantBroken,
} from './invariant.js';

/**
 * Returns the term of the entry on disk at `index`, or undefined if there is none. If the entry was
 * compacted into the snapshot, returns the term of the committed entry at that index.
 */
export function durableTermAt(
  disk: DiskProbe,
  index: LogIndex,
  { committed }: History,
): number | undefined {
  const { start } = disk;
  if (start === undefined || index > start.base.index) return disk.entryAt(index)?.term;
  return index === start.base.index ? start.base.term : committed[index - 1]?.term;
}

/**
 * Returns the term that must be on the sender's disk before it sends `message`, or undefined for
 * pre-vote messages.
 */
function boundTerm(message: Message): Term | undefined {
  switch (message.type) {
    case 'pre-vote-request':
    case 'pre-vote-response':
      return undefined;
    default:
      return message.term;
  }
}

/**
 * S3: a message is sent only after the term, vote or lease promise that it depends on is
 * durable.
 */
export function durableBeforeSent(): Invariant {
  return {
    id: 'S3',
    onSent: ({ message }, cluster) => {
      const { hardState } = cluster.node(message.from).disk;
      const term = boundTerm(message);
      if (term === undefined) return;
      if (hardState.term < term) {
        throw new InvariantBroken(
          'S3',
          `${message.from} sent ${message.type} in term ${term}, stored term is ${hardState.term}`,
        );
      }
      const votedFor = votedForIn(message);
      // If the disk has a later term, it no longer holds this vote. S2 and S16 check the vote in
      // that case.
      if (votedFor !== undefined && hardState.term === term && hardState.votedFor !== votedFor) {
        const durable = hardState.votedFor ?? 'no vote';
        throw new InvariantBroken(
          'S3',
          `${message.from} voted for ${votedFor} in term ${term}, but its disk has ${durable}`,
        );
      }
      if (message.type === 'heartbeat-response' && message.promiseMs > hardState.promiseMs) {
        throw new InvariantBroken(
          'S3',
          `${message.from} promised ${message.promiseMs} ms but stored ${hardState.promiseMs} ms`,
        );
      }
    },
  };
}

function votedForIn(message: Message): string | undefined {
  if (message.type === 'vote-request') return message.from;
  if (message.type === 'vote-response' && message.granted) return message.to;
  return undefined;
}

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

/**
 * S15: a committed entry is on the disks of a quorum. A joint configuration needs a quorum of both
 * the old and the new voters. The leader's disk counts only if the leader is a voter. Disks
 * of stopped nodes count.
 */
export const commitDurable: CreateInvariant = (history) => ({
  id: 'S15',
  onStepped: ({ node, before, after }, cluster) => {
    if (after.role !== 'leader' || after.commitIndex === (before?.commitIndex ?? 0)) return;
    const { log } = cluster.node(node);
    const term = log.termAt(after.commitIndex);
    const { configuration } = log.configuration;
    const isHolder = ({ id, incarnation }: ConfigurationMember): boolean => {
      const disk = cluster.node(id).diskOf(incarnation);
      return durableTermAt(disk, after.commitIndex, history) === term;
    };
    const holders = configuration.members.filter(isHolder).map(({ id }) => id);
    if (isQuorumOf(configuration, (id) => holders.includes(id))) return;
    const names = holders.join(', ');
    const entry = `${after.commitIndex}/${term ?? 0}`;
    throw new InvariantBroken(
      'S15',
      `${node} committed ${entry}, durable only on ${names || 'no node'}`,
    );
  },
});
