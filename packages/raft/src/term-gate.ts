import { assertNever } from './assert.js';
import type { Message, PreVoteRequest, PreVoteResponse } from './messages.js';
import { sendDurably } from './persistence.js';
import { enterTerm } from './roles.js';
import type { RaftState } from './state.js';
import { isRequestWithheld } from './withholding.js';

/**
 * Adopts a higher term and rejects a stale one (§3.3). Pre-votes skip the check because their term
 * is hypothetical. A vote request is dropped without a term change if this node has a live leader
 * or promised not to vote for others, unless the request is for a leadership transfer (§4.2.3).
 * @returns whether to handle the message.
 */
export function passTermGate(state: RaftState, message: Message): boolean {
  if (message.type === 'pre-vote-request' || message.type === 'pre-vote-response') return true;
  const { term } = state.hardState;
  if (message.term === term) return true;
  if (message.term < term) {
    answerStale(state, message);
    return false;
  }
  if (message.type === 'vote-request' && isRequestWithheld(state, message)) return false;
  enterTerm(state, message.term);
  return true;
}

/** A message whose `term` is the sender's current term. */
type RealTermMessage = Exclude<Message, PreVoteRequest | PreVoteResponse>;

/**
 * Replies to stale requests with the current term, so the sender steps down. Drops stale responses.
 */
function answerStale(state: RaftState, message: RealTermMessage): void {
  const envelope = { from: state.options.id, to: message.from, term: state.hardState.term };
  switch (message.type) {
    case 'vote-request':
      return sendDurably(state, { type: 'vote-response', ...envelope, granted: false });
    case 'append-request':
    case 'snapshot-offer':
    case 'heartbeat':
      // Reply with heartbeat round 0. Real rounds start at 1, so this reply cannot confirm a read.
      return sendDurably(state, {
        type: 'heartbeat-response',
        ...envelope,
        round: 0,
        promiseMs: 0,
      });
    case 'vote-response':
    case 'append-accepted':
    case 'append-rejected':
    case 'heartbeat-response':
    case 'timeout-now':
      return undefined;
    /* v8 ignore next */
    default:
      return assertNever(message);
  }
}
