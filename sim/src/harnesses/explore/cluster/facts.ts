import {
  decodeConfiguration,
  type Entry,
  type LogIndex,
  type NodeId,
  type RaftState,
} from '@raftd/raft';
import { voterSetsOf } from '../../../kernel/quorums.js';
import type { DurableDisk, ExploredNode } from './node.js';

/** An entry's term and content, encoded as one number. Equal codes mean equal entries. */
type EntryCode = number;

const CODES_A_TERM = 1 << 16;
const NO_OP = 0;
/** The content code of a snapshot's last entry, of which only the term is known. */
const ANYTHING = CODES_A_TERM - 1;
/** A configuration is encoded as bit sets of its old and new voters. */
const CONFIGURATION = 1 << 15;
/** The number of bits in an encoded voter set, one per node. */
const POSITIONS = 7;

/** A compacted entry. It is committed, but its content is unknown. */
const GONE: EntryCode = -1;

/** A set of nodes, with one bit per position. */
export type NodeSet = number;

/** The voters: one set, or two in a joint configuration. */
type VoterSets = readonly NodeSet[];

/** Encodes an entry's term and content as one number. `ids` lists the nodes by position. */
export function codeOf(entry: Entry, ids: readonly NodeId[]): EntryCode {
  return entry.term * CODES_A_TERM + contentOf(entry, ids);
}

function contentOf({ kind, payload }: Entry, ids: readonly NodeId[]): number {
  if (kind === 'no-op') return NO_OP;
  if (kind === 'command') return 1 + (payload[0] ?? 0);
  const known = CONFIGURATIONS.get(payload);
  if (known !== undefined) return known;
  const [old = 0, incoming = 0] = setsOf(voterSetsOf(decodeConfiguration(payload)), ids);
  const content = CONFIGURATION + incoming * (1 << POSITIONS) + old;
  CONFIGURATIONS.set(payload, content);
  return content;
}

/** Caches content codes by payload. Payloads are never modified. */
const CONFIGURATIONS = new WeakMap<Uint8Array, number>();

export function isConfiguration(code: EntryCode): boolean {
  const content = code % CODES_A_TERM;
  return content >= CONFIGURATION && content !== ANYTHING;
}

/**
 * Returns an entry's code relative to the node at `position`, so that it stays the same if the
 * other nodes are renamed.
 */
export function shapeOf(code: EntryCode, position: number): number {
  if (!isConfiguration(code)) return code;
  const content = (code % CODES_A_TERM) - CONFIGURATION;
  const sets = [content & ((1 << POSITIONS) - 1), content >> POSITIONS];
  const shapes = sets.map((set) => 2 * sizeOf(set) + ((set >> position) & 1));
  return termOf(code) * CODES_A_TERM + CONFIGURATION + (shapes[0] ?? 0) * 64 + (shapes[1] ?? 0);
}

function setsOf(halves: readonly (readonly NodeId[])[], ids: readonly NodeId[]): VoterSets {
  return halves.map((half) => half.reduce((set, id) => set | (1 << ids.indexOf(id)), 0));
}

export function termOf(code: EntryCode): number {
  return Math.floor(code / CODES_A_TERM);
}

/** Returns an entry's code after the nodes have moved to `positions`. */
export function renamedCode(code: EntryCode, positions: readonly number[]): EntryCode {
  if (!isConfiguration(code)) return code;
  const content = code % CODES_A_TERM;
  const renamed = (set: NodeSet): NodeSet =>
    positions.reduce((sum, to, from) => sum | (((set >> from) & 1) << to), 0);
  const old = content & ((1 << POSITIONS) - 1);
  const incoming = (content - CONFIGURATION) >> POSITIONS;
  return code - content + CONFIGURATION + renamed(incoming) * (1 << POSITIONS) + renamed(old);
}

/** Formats an entry as index and term, such as `3/2`. */
export function describeCode(index: number, code: EntryCode | undefined): string {
  return code === undefined ? `nothing at ${index}` : `${index}/${termOf(code)}`;
}

/** The node properties that the invariants read, computed once per node state. */
export interface NodeFacts {
  readonly term: number;
  readonly votedFor: string | undefined;
  readonly role: RaftState['role']['type'];
  /** The node's leader, if the node has heard from it within an election timeout. */
  readonly recentLeader: string | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly log: readonly EntryCode[];
  /** The voters of the active configuration. */
  readonly voters: VoterSets;
  readonly diskTerm: number;
  readonly diskVote: string | undefined;
  readonly diskLog: readonly EntryCode[];
  /** A leader's match index by position. Undefined for itself, non-members and other roles. */
  readonly matches: readonly (number | undefined)[];
}

export function factsOf({ core, disk }: ExploredNode, ids: readonly NodeId[]): NodeFacts {
  const { hardState, role, commitIndex, appliedIndex, log, membership } = core.state;
  const progress = role.type === 'leader' ? role.progress : [];
  return {
    term: hardState.term,
    votedFor: hardState.votedFor,
    role: role.type,
    recentLeader: heardBy(core.state),
    commitIndex,
    appliedIndex,
    log: codesOf(log.base, log.entries, ids),
    voters: setsOf(membership.halves, ids),
    diskTerm: disk.hardState.term,
    diskVote: disk.hardState.votedFor,
    diskLog: diskCodesOf(disk, ids),
    matches: ids.map((id) => progress.find((one) => one.id === id)?.match),
  };
}

function diskCodesOf({ start, entries }: DurableDisk, ids: readonly NodeId[]): EntryCode[] {
  return codesOf(start?.base ?? { index: 0 as LogIndex, term: 0 }, entries, ids);
}

function codesOf(
  base: { readonly index: LogIndex; readonly term: number },
  entries: readonly Entry[],
  ids: readonly NodeId[],
): EntryCode[] {
  const codes = entries.map((entry) => codeOf(entry, ids));
  if (base.index === 0) return codes;
  const gone = Array.from({ length: base.index - 1 }, () => GONE);
  return [...gone, base.term * CODES_A_TERM + ANYTHING, ...codes];
}

/** Whether two codes may stand for one entry. */
export function mayBeSameEntry(a: EntryCode | undefined, b: EntryCode | undefined): boolean {
  if (a === b || a === undefined || b === undefined) return a === b;
  if (a === GONE || b === GONE) return true;
  const isEnd = a % CODES_A_TERM === ANYTHING || b % CODES_A_TERM === ANYTHING;
  return isEnd && termOf(a) === termOf(b);
}

/** Whether two logs are equal up to an index. */
export function agreeUpTo(
  a: readonly EntryCode[],
  b: readonly EntryCode[],
  index: number,
): boolean {
  if (index > a.length || index > b.length) return false;
  for (let at = 0; at < index; at += 1) {
    if (a[at] !== b[at] && !mayBeSameEntry(a[at], b[at])) return false;
  }
  return true;
}

/** Whether `nodes` includes a majority of each voter set. */
export function isQuorumOf(voters: VoterSets, nodes: NodeSet): boolean {
  return voters.every((set) => 2 * sizeOf(set & nodes) > sizeOf(set));
}

function sizeOf(set: NodeSet): number {
  let size = 0;
  for (let left = set; left !== 0; left &= left - 1) size += 1;
  return size;
}

function heardBy({ role, nowMs, options }: Readonly<RaftState>): string | undefined {
  if (role.type !== 'follower' || role.leader === undefined) return undefined;
  const { id, contactMs } = role.leader;
  return nowMs - contactMs < options.electionTimeoutMs ? id : undefined;
}

/**
 * Caches the results of `winningSets`. It needs no size limit, because there are few combinations
 * of configuration and candidate.
 */
const WINNING_SETS = new Map<string, readonly NodeSet[]>();

/**
 * Returns the minimal sets of other voters that give a candidate a quorum. The only set is empty if
 * the candidate's own vote is enough.
 */
export function winningSets(
  voters: VoterSets,
  position: number,
  nodeCount: number,
): readonly NodeSet[] {
  const key = `${voters.join(' ')}/${position}/${nodeCount}`;
  const known = WINNING_SETS.get(key);
  if (known !== undefined) return known;
  const self = 1 << position;
  const winning: NodeSet[] = [];
  for (let others = 0; others < 1 << nodeCount; others += 1) {
    if ((others & self) === 0 && isQuorumOf(voters, others | self)) winning.push(others);
  }
  const least = winning.filter(
    (set) => !winning.some((other) => other !== set && (other & set) === other),
  );
  WINNING_SETS.set(key, least);
  return least;
}
