import type { Message } from '@raftd/raft';

/**
 * Deliberate driver bugs that test the search. `messages-before-write` sends without waiting for
 * the disk. `vote-forgotten` and `tail-forgotten` lose the vote or last entry on restart.
 */
export type PlantedDriverFault = 'messages-before-write' | 'vote-forgotten' | 'tail-forgotten';

/** How the voters change: one comes, one goes, or one takes the place of another. */
export type MemberStep = 'add' | 'remove' | 'replace';

/** The bounds of a world of real cores. They live here and never in the core. */
export interface ClusterBounds {
  readonly name: string;
  readonly nodeCount: number;
  /** Of these, the ones that form the cluster: the first. Others may be added. */
  readonly founderCount: number;
  /** No election is begun beyond this term. */
  readonly termsMax: number;
  /** Elections begun in all. */
  readonly campaignsMax: number;
  /** Restarts in all, and of one node. */
  readonly crashesMax: number;
  readonly crashesOfOneMax: number;
  /** Writes that other inputs and crashes may come before; the others land at once. */
  readonly slowWritesMax: number;
  /** Client values proposed in all, one entry each. */
  readonly valuesMax: number;
  /** Changes of the members proposed in all, and of what kinds: a joint one replaces a voter. */
  readonly changesMax: number;
  readonly changes: readonly MemberStep[];
  /** Snapshots taken in all: the log of whoever takes one begins after it. */
  readonly snapshotsMax: number;
  /** Entries a log may have: with so many nobody leads or proposes any more. */
  readonly entriesMax: number;
  /** Appends that run ahead of their acknowledgement, to one peer; each holds one entry. */
  readonly pipelineMax: number;
  /** Rounds of heartbeats that a leader starts after its first, in all. */
  readonly beatsMax: number;
  /**
   * `free`: any timer may fire at any moment and a leader is never heard when a vote is asked
   * for, and a pre-vote is won at once: all that asynchrony allows.
   * `kept`: contact is lost in a step of its own, and pre-votes travel.
   */
  readonly contact: 'free' | 'kept';
  /** Times that a follower's contact is lost, where it is kept. */
  readonly silencesMax: number;
  /** How a follower loses contact. Default: `silence`. */
  readonly loss?: 'silence' | 'leader-down';
  /**
   * `messages`: votes travel like everything else. `at-once`: a candidate asks one voter, and
   * asking, both writes and the answer are one step; for scopes that look at what leaders do.
   */
  readonly votes: 'messages' | 'at-once';
  /**
   * `everything`: each message ever sent may arrive at any time and any number of times: loss,
   * repetition, any order. `latest`: of the requests, and of the answers, that one node sent to
   * another in one term, only the latest still arrives, and none that the receiver's term has
   * passed.
   */
  readonly network: 'everything' | 'latest';
  /** What the network may ever deliver; the rest is lost. */
  readonly carries: (message: Message) => boolean;
  /** Whether nodes may be told apart only by what happened to them. */
  readonly symmetric: boolean;
  readonly fault: PlantedDriverFault | undefined;
}
