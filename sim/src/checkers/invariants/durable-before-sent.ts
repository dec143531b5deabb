import type { Message, Term } from '@raftd/raft';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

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
      // A later term on disk replaces the vote. S2 and S16 check the earlier one.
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
