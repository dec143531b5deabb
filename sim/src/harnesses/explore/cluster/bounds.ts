import type { Message } from '@raftd/raft';

/**
 * Deliberate bugs in the code that calls `Raft`, which the model checker must detect.
 * `messages-before-write` sends messages without waiting for the disk write. On restart,
 * `vote-forgotten` loses the vote, and `tail-forgotten` loses the last log entry.
 */
export type PlantedDriverFault = 'messages-before-write' | 'vote-forgotten' | 'tail-forgotten';

/** A membership change: add, remove or replace one voter. */
export type MemberStep = 'add' | 'remove' | 'replace';

/** The search bounds for a cluster of real Raft nodes. */
export interface ClusterBounds {
  readonly name: string;
  readonly nodeCount: number;
  /** The number of initial members. The other nodes may be added later. */
  readonly initialMemberCount: number;
  /** No election starts for a term above this one. */
  readonly termsMax: number;
  /** The total number of elections. */
  readonly campaignsMax: number;
  /** The number of crashes, in total and per node. A restart follows each crash. */
  readonly crashesMax: number;
  readonly crashesPerNodeMax: number;
  /**
   * The number of writes that may be interleaved with other inputs and crashes. The rest complete
   * immediately.
   */
  readonly slowWritesMax: number;
  /** The total number of proposed client values. Each is one entry. */
  readonly valuesMax: number;
  /** The total number of membership changes. A joint change replaces a voter. */
  readonly changesMax: number;
  readonly changes: readonly MemberStep[];
  /** The total number of snapshots. Each compacts its node's log. */
  readonly snapshotsMax: number;
  /** At this log length, a node no longer campaigns or proposes. */
  readonly entriesMax: number;
  /** The most unacknowledged appends per peer. Each append has one entry. */
  readonly pipelineMax: number;
  /** The total number of heartbeat rounds, not counting each leader's first round. */
  readonly heartbeatsMax: number;
  /**
   * How contact with the leader is modeled. With `free`, any timer may fire at any time, leader
   * contact never blocks a vote, and pre-votes succeed immediately. With `kept`, losing contact is
   * a separate step, and pre-votes are sent.
   */
  readonly contact: 'free' | 'kept';
  /** How often a follower may lose contact with its leader, if `contact` is `kept`. */
  readonly contactLossesMax: number;
  /** How a follower loses contact. Default: `silence`. */
  readonly loss?: 'silence' | 'leader-down';
  /**
   * `messages`: votes are normal messages. `at-once`: a vote request, both writes and the reply are
   * one step, for scopes that focus on leaders.
   */
  readonly votes: 'messages' | 'at-once';
  /**
   * `everything`: any sent message may arrive at any time, any number of times. `latest`: only the
   * latest request and reply per link and term may arrive, and none from a term older than the
   * receiver's.
   */
  readonly network: 'everything' | 'latest';
  /** Whether the network may deliver a message. All other messages are lost. */
  readonly mayDeliver: (message: Message) => boolean;
  /** Whether states that differ only in node names count as one. */
  readonly symmetric: boolean;
  /** The deliberate bug to enable, if any. */
  readonly fault: PlantedDriverFault | undefined;
}

/** Three voters that only elect leaders and replicate. Each scope adds the steps that it tests. */
export const BASE_BOUNDS: Omit<ClusterBounds, 'name' | 'termsMax' | 'campaignsMax' | 'entriesMax'> =
  {
    nodeCount: 3,
    initialMemberCount: 3,
    crashesMax: 0,
    crashesPerNodeMax: 0,
    slowWritesMax: 0,
    valuesMax: 0,
    changesMax: 0,
    changes: [],
    snapshotsMax: 0,
    pipelineMax: 1,
    heartbeatsMax: 0,
    contact: 'free',
    contactLossesMax: 0,
    votes: 'at-once',
    network: 'latest',
    mayDeliver: isReplicationMessage,
    symmetric: true,
    fault: undefined,
  };

/**
 * Whether the message is part of log replication. Scopes that deliver only these model a leadership
 * transfer as an ordinary election.
 */
export function isReplicationMessage({ type }: Message): boolean {
  return type === 'append-request' || type === 'append-accepted' || type === 'append-rejected';
}
