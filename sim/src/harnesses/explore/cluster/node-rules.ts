import type { Message, NodeId } from '@raftd/raft';
import type { Violation } from '../scope.js';
import { type InputResult, lastIndexOf, type SentMessage } from './node.js';
import {
  agreeUpTo,
  codeOf,
  describeCode,
  isConfiguration,
  type NodeFacts,
  termOf,
} from './facts.js';
import type { Input } from './input.js';

/** One input to one node, with the node's state before and after it. */
export interface NodeStep {
  /** The node that handled the input. */
  readonly id: string;
  readonly input: Input;
  readonly before: NodeFacts;
  readonly after: NodeFacts;
  readonly output: InputResult;
  /** Whether leader contact is modeled. */
  readonly modelsLeaderContact: boolean;
  /** All nodes, by position. */
  readonly ids: readonly NodeId[];
}

type Rule = (turned: NodeStep) => Violation | undefined;

/** Checks the invariants of a single node. */
export function checkNodeRules(turned: NodeStep): Violation | undefined {
  for (const rule of NODE_RULES) {
    const violation = rule(turned);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function isRestart({ input }: NodeStep): boolean {
  return input.type === 'crash';
}

/** S2: a node's vote never changes within a term, and a restart loads the durable vote. */
const voteKept: Rule = (turned) => {
  const { id, before, after } = turned;
  const term = isRestart(turned) ? before.diskTerm : before.term;
  const vote = isRestart(turned) ? before.diskVote : before.votedFor;
  if (term !== after.term || vote === undefined || vote === after.votedFor) return undefined;
  const change = `from ${vote} to ${after.votedFor ?? 'nobody'}`;
  const sentence = `${id} changed its vote in term ${after.term} ${change}`;
  return { invariant: 'S2', sentence };
};

/** S17: a vote goes only to a candidate whose log is at least as up to date (§3.6.1). */
const voteUpToDate: Rule = ({ id, input, before, after }) => {
  if (input.type !== 'message' || input.message.type !== 'vote-request') return undefined;
  const { from, term, lastTerm, lastIndex } = input.message;
  if (after.votedFor !== from || after.term !== term) return undefined;
  if (before.term === after.term && before.votedFor === from) return undefined;
  const ownTerm = termOf(after.log.at(-1) ?? 0);
  const isUpToDate = lastTerm === ownTerm ? lastIndex >= after.log.length : lastTerm > ownTerm;
  if (isUpToDate) return undefined;
  const candidate = `${from} with ${lastIndex}/${lastTerm}`;
  const sentence = `${id} with ${after.log.length}/${ownTerm} voted for ${candidate}`;
  return { invariant: 'S17', sentence };
};

/** S3: the term and vote in a message are durable before the message is sent. */
const durableBeforeSent: Rule = ({ output }) => {
  for (const sent of output.sent) {
    const sentence = undurable(sent);
    if (sentence !== undefined) return { invariant: 'S3', sentence };
  }
  return undefined;
};

function undurable({ message, disk }: SentMessage): string | undefined {
  if (message.type === 'pre-vote-request' || message.type === 'pre-vote-response') return undefined;
  const { term, votedFor } = disk.hardState;
  if (term < message.term) {
    return `${message.from} sent ${message.type} in term ${message.term}, stored term is ${term}`;
  }
  const vote = voteIn(message);
  if (vote === undefined || term > message.term || votedFor === vote) return undefined;
  const durable = votedFor ?? 'no vote';
  return `${message.from} voted for ${vote} in term ${message.term}, but its disk has ${durable}`;
}

/** The candidate that a message votes for, if any. */
export function voteIn(message: Message): NodeId | undefined {
  if (message.type === 'vote-request') return message.from;
  return message.type === 'vote-response' && message.granted ? message.to : undefined;
}

/** S7: acknowledged entries are durable. cluster-rules.ts compares them with the leader's. */
const acknowledgedDurable: Rule = ({ output }) => {
  for (const { message, disk } of output.sent) {
    const last = lastIndexOf(disk);
    if (message.type !== 'append-accepted' || message.matchIndex <= last) continue;
    const { from, matchIndex } = message;
    const sentence = `${from} acknowledged ${matchIndex}, but its durable log ends at ${last}`;
    return { invariant: 'S7', sentence };
  }
  return undefined;
};

/** S1: a node's term never decreases, and its stored term survives a restart. */
const termMonotonic: Rule = (turned) => {
  const { id, before, after } = turned;
  const floor = isRestart(turned) ? before.diskTerm : before.term;
  const isFallen = after.term < floor || after.diskTerm < before.diskTerm;
  if (!isFallen) return undefined;
  const sentence = `the term of ${id} fell from ${floor} to ${after.term}`;
  return { invariant: 'S1', sentence };
};

/** S4: the commit index never decreases in a running node. */
const commitMonotonic: Rule = (turned) => {
  const { id, before, after } = turned;
  if (after.commitIndex > after.log.length) {
    const sentence = `${id} committed ${after.commitIndex} of ${after.log.length} entries`;
    return { invariant: 'S4', sentence };
  }
  if (isRestart(turned) || after.commitIndex >= before.commitIndex) return undefined;
  const fall = `from ${before.commitIndex} to ${after.commitIndex}`;
  const sentence = `the commit index of ${id} fell ${fall}`;
  return { invariant: 'S4', sentence };
};

/** S34: a leader commits by counting only entries of its own term (§3.6.2, Figure 3.7). */
const commitOwnTerm: Rule = ({ id, before, after }) => {
  if (after.role !== 'leader' || after.commitIndex <= before.commitIndex) return undefined;
  const term = termOf(after.log[after.commitIndex - 1] ?? 0);
  if (term === after.term) return undefined;
  const entry = `${after.commitIndex} of term ${term}`;
  const sentence = `${id} leads term ${after.term} and committed ${entry}`;
  return { invariant: 'S34', sentence };
};

/** S8, S9: a leader only appends, and no node removes a committed entry. */
const removesNothing: Rule = (turned) => {
  const { id, before, after } = turned;
  if (isRestart(turned)) return undefined;
  if (!agreeUpTo(before.log, after.log, before.commitIndex)) {
    const sentence = `${id} removed an entry up to ${before.commitIndex}, which is committed`;
    return { invariant: 'S9', sentence };
  }
  const isSameLeader = before.role === 'leader' && after.role === 'leader';
  if (!isSameLeader || before.term !== after.term) return undefined;
  if (agreeUpTo(before.log, after.log, before.log.length)) return undefined;
  return { invariant: 'S8', sentence: `${id} leads term ${after.term} and changed its log` };
};

/** S9: a follower removes entries only if they conflict with the leader's. */
const removalJustified: Rule = ({ id, input, before, after, ids }) => {
  if (input.type !== 'message' || input.message.type !== 'append-request') return undefined;
  const { prevIndex, entries } = input.message;
  const isConflict = entries.some((entry, at) => {
    const own = before.log[prevIndex + at];
    return own !== undefined && own !== codeOf(entry, ids);
  });
  if (isConflict || agreeUpTo(before.log, after.log, before.log.length)) return undefined;
  const sentence = `${id} removed entries that do not conflict with the leader's log`;
  return { invariant: 'S9', sentence };
};

/** S9: installing a snapshot removes no matching entries. */
const installJustified: Rule = ({ id, input, before, after, output }) => {
  const end = output.node.core.state.start?.snapshot;
  if (input.type !== 'install' || end === undefined) return undefined;
  if (termOf(before.log[end.index - 1] ?? 0) !== end.term) return undefined;
  if (agreeUpTo(before.log, after.log, before.log.length)) return undefined;
  return { invariant: 'S9', sentence: `${id} discarded entries that match the installed snapshot` };
};

/** S20: the active configuration is the last one in the log, or else the snapshot's. */
const membersOfLog: Rule = ({ id, output }) => {
  const { membership, log, start } = output.node.core.state;
  const last = log.entries.findLast(({ kind }) => kind === 'configuration');
  const index = last?.index ?? start?.snapshot.configurationIndex ?? 0;
  if (membership.index === index) return undefined;
  const sentence = `${id} uses configuration ${membership.index}, its log has ${index}`;
  return { invariant: 'S20', sentence };
};

/**
 * S20: a leader proposes one change at a time, and none before it has committed an entry of its own
 * term (§4.1).
 */
const changeInTurn: Rule = ({ id, before, after }) => {
  if (before.role !== 'leader' || after.term !== before.term) return undefined;
  const added = after.log.slice(before.log.length);
  if (!added.some(isConfiguration)) return undefined;
  const former = before.log.findLastIndex(isConfiguration) + 1;
  const ownTerm = termOf(after.log[after.commitIndex - 1] ?? 0);
  if (former <= after.commitIndex && ownTerm === after.term) return undefined;
  const facts = `last configuration at ${former}, commit index ${after.commitIndex}`;
  return { invariant: 'S20', sentence: `${id} changes membership too early: ${facts}` };
};

/** S18: a peer's match index never decreases within a term. */
const matchGrows: Rule = ({ id, before, after }) => {
  if (before.role !== 'leader' || after.role !== 'leader') return undefined;
  if (before.term !== after.term) return undefined;
  for (const [position, match] of after.matches.entries()) {
    const known = before.matches[position];
    if (match === undefined || known === undefined || match >= known) continue;
    const sentence = `match index of node ${position + 1} at ${id} fell from ${known} to ${match}`;
    return { invariant: 'S18', sentence };
  }
  return undefined;
};

/** S19: a new leader knows nothing of its peers' logs. */
const startsClean: Rule = ({ id, before, after }) => {
  if (after.role !== 'leader' || before.role === 'leader') return undefined;
  if (after.matches.every((match) => match === undefined || match === 0)) return undefined;
  return { invariant: 'S19', sentence: `${id} became leader with a match index above 0` };
};

/** S5: each process applies only committed entries, once and in order. */
const appliedInOrder: Rule = ({ id, before, after, output, input }) => {
  let previous = output.restoredIndex ?? (input.type === 'crash' ? 0 : before.appliedIndex);
  for (const { index } of output.applied) {
    if (index !== previous + 1 || index > after.commitIndex) {
      const entry = describeCode(index, after.log[index - 1]);
      const sentence = `${id} applied ${entry} after ${previous}`;
      return { invariant: 'S5', sentence };
    }
    previous = index;
  }
  return undefined;
};

/** S31: a pre-vote request changes no term, vote, log, commit index or role (§9.6). */
const preVoteHarmless: Rule = ({ id, input, before, after }) => {
  if (input.type !== 'message' || input.message.type !== 'pre-vote-request') return undefined;
  const isSame =
    before.term === after.term &&
    before.votedFor === after.votedFor &&
    before.role === after.role &&
    before.commitIndex === after.commitIndex &&
    before.log.length === after.log.length;
  return isSame ? undefined : { invariant: 'S31', sentence: `a pre-vote request changed ${id}` };
};

/**
 * B2: a node with leader contact grants no other node a vote or pre-vote (§4.2.3, §9.6), so an
 * isolated node cannot raise the term of a healthy quorum.
 */
const withheldWhileHeard: Rule = ({ id, input, before, output, modelsLeaderContact }) => {
  if (!modelsLeaderContact || input.type !== 'message' || before.recentLeader === undefined)
    return undefined;
  const { from, type } = input.message;
  if (type !== 'vote-request' && type !== 'pre-vote-request') return undefined;
  if (before.recentLeader === from || !output.sent.some(({ message }) => isGrant(message))) {
    return undefined;
  }
  return {
    invariant: 'B2',
    sentence: `${id} votes for ${from} despite leader ${before.recentLeader}`,
  };
};

function isGrant(message: Message): boolean {
  if (message.type === 'vote-response') return message.granted;
  return message.type === 'pre-vote-response' && message.granted;
}

/** All rules for one node, ordered so that the most informative one fails first. */
const NODE_RULES: readonly Rule[] = [
  voteKept,
  voteUpToDate,
  commitOwnTerm,
  acknowledgedDurable,
  durableBeforeSent,
  termMonotonic,
  commitMonotonic,
  appliedInOrder,
  removesNothing,
  removalJustified,
  installJustified,
  membersOfLog,
  changeInTurn,
  matchGrows,
  startsClean,
  preVoteHarmless,
  withheldWhileHeard,
];
