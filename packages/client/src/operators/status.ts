import type { MemberAddress, NodeStatus } from '@raftd/protocol';
import { checkWait } from '../arguments/values.js';
import type { CallOptions } from '../calls/call.js';
import type { Connection } from '../calls/connection.js';
import type { NodeId } from '../calls/endpoints.js';
import type { OperatorContext } from '../core/contexts.js';
import { mismatch, RaftdError } from '../base/errors.js';
import { ask, askThroughRelays } from './ask.js';

export type NodeReport = ReachableNode | UnreachableNode;

export interface ReachableNode {
  readonly reachable: true;
  readonly id: NodeId;
  readonly address: string;
  readonly role: NodeStatus['role'];
  readonly term: NodeStatus['term'];
  readonly leader: NodeId | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** The highest commit index of any node minus this node's applied index. */
  readonly lag: number;
  readonly revision: NodeStatus['revision'];
  readonly version: string;
  // The fields below are undefined if the node does not report them.
  /** The last index in the node's snapshot, or 0 if it has none. */
  readonly snapshotIndex: number | undefined;
  /** The size of the log entries after the node's snapshot. */
  readonly logBytes: number | undefined;
  /** The approximate size of the state in a snapshot. */
  readonly stateBytes: number | undefined;
  /** Free space on the data directory's disk. */
  readonly freeBytes: number | undefined;
  /** The estimated memory use of the state, which counts against `quotaBytes`. */
  readonly quotaUsedBytes?: number | undefined;
  /**
   * The limit on the state's size: the lowest `--state-quota` of the voters, as known to this node.
   */
  readonly quotaBytes?: number | undefined;
  /** The node's wall clock when it answered, in milliseconds since 1970. */
  readonly wallMs?: number | undefined;
}

export interface UnreachableNode {
  readonly reachable: false;
  /** Undefined if only the address is known. */
  readonly id: NodeId | undefined;
  readonly address: string;
  /** WRONG_CLUSTER if the node answered but belongs to another cluster. */
  readonly error: RaftdError;
}

/** The status that each node reports about itself. */
export interface ClusterStatus {
  /** The cluster id, if the client knows it. */
  readonly cluster: string | undefined;
  /** The reachable leader with the highest term, if any. */
  readonly leader: NodeId | undefined;
  readonly nodes: readonly NodeReport[];
}

const NODE_TIMEOUT_MS = 2_000;

type Answer =
  | { readonly reachable: true; readonly address: string; readonly status: NodeStatus }
  | UnreachableNode;

/** Asks every known node for its status. A node that does not answer is listed as unreachable. */
export async function clusterStatus(
  core: OperatorContext,
  options: CallOptions,
): Promise<ClusterStatus> {
  core.assertOpen();
  checkWait('timeoutMs', options.timeoutMs, 1);
  options.signal?.throwIfAborted();
  const answers = new Map<string, Answer>();
  // Repeat, because replies may name members that were not known before.
  for (;;) {
    const unasked = core.endpoints.addresses.filter((address) => !answers.has(address));
    if (unasked.length === 0) break;
    const round = await Promise.all(
      unasked.map((address) => askStatus(core, core.router.connectionTo(address), options)),
    );
    for (const answer of round) answers.set(answer.address, answer);
    options.signal?.throwIfAborted();
  }
  const direct = [...answers.values()];
  const answered = direct.map((answer) => (answer.reachable ? answer.status.id : undefined));
  const relayed = await askThroughRelays(core, answered, (relay, member) =>
    askStatus(core, relay, options, member),
  );
  return summary(core, [...direct, ...relayed]);
}

function summary(core: OperatorContext, given: readonly Answer[]): ClusterStatus {
  const answers = given.map((answer) => ownOrForeign(answer, core.router.clusterId));
  const reached = new Map<NodeId, NodeStatus>();
  for (const answer of answers) {
    if (answer.reachable) reached.set(answer.status.id, answer.status);
  }
  const statuses = [...reached.values()];
  const furthest = Math.max(0, ...statuses.map(({ commitIndex }) => commitIndex));
  const leaders = statuses.filter(({ role }) => role === 'leader');
  leaders.sort((one, other) => other.term - one.term);
  const nodes: NodeReport[] = statuses.map((status) => toReport(status, furthest));
  // Report a node only once, even if it has two addresses.
  const named = new Set<NodeId>(reached.keys());
  for (const answer of answers) {
    if (answer.reachable || (answer.id !== undefined && named.has(answer.id))) continue;
    if (answer.id !== undefined) named.add(answer.id);
    nodes.push(answer);
  }
  nodes.sort((one, other) => compare(one.id ?? one.address, other.id ?? other.address));
  return { cluster: core.router.clusterId, leader: leaders[0]?.id, nodes };
}

/** Reports a node of another cluster as unreachable with WRONG_CLUSTER. */
function ownOrForeign(answer: Answer, expected: string | undefined): Answer {
  if (!answer.reachable || expected === undefined) return answer;
  const { address, status } = answer;
  // A node has no cluster id until the cluster has formed.
  if (status.clusterId === '' || status.clusterId === expected) return answer;
  const details = { expected, found: status.clusterId };
  const message = `${address} belongs to another cluster`;
  const error = new RaftdError('WRONG_CLUSTER', message, { details });
  return { reachable: false, id: status.id, address, error };
}

function toReport(status: NodeStatus, furthestIndex: number): ReachableNode {
  const { id, address, role, term, leader, commitIndex, appliedIndex, revision, version } = status;
  const { snapshotIndex, logBytes, stateBytes, freeBytes, quotaUsedBytes, quotaBytes } = status;
  const lag = Math.max(0, furthestIndex - appliedIndex);
  const known = { leader: leader?.id, commitIndex, appliedIndex, lag, revision, version };
  const sizes = { snapshotIndex, logBytes, stateBytes, freeBytes, quotaUsedBytes, quotaBytes };
  return { reachable: true, id, address, role, term, ...known, ...sizes, wallMs: status.wallMs };
}

function compare(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

async function askStatus(
  core: OperatorContext,
  connection: Connection,
  { signal, timeoutMs = NODE_TIMEOUT_MS }: CallOptions,
  member?: MemberAddress,
): Promise<Answer> {
  const { address } = member ?? connection;
  try {
    const body = await ask(core, connection, { type: 'status' }, { timeoutMs, signal });
    if (body.type !== 'status') throw mismatch('status', body.type);
    return { reachable: true, address, status: body.status };
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    return { reachable: false, id: member?.id ?? core.endpoints.idAt(address), address, error };
  }
}
