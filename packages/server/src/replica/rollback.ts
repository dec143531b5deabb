import { lastIndex, type Message, type RaftState } from '@raftd/raft';
import { NodeFault } from '../faults.js';

/**
 * Detects a data directory that was replaced by an older copy of itself. Each heartbeat carries the
 * leader's term and the highest index that this node acknowledged to that leader. A node stores the
 * term and the entries before it acknowledges them, and only a later leader can remove the entries.
 * So if the node now lacks that term or index, it has lost data.
 */
export function rollbackFault(state: Readonly<RaftState>, message: Message): NodeFault | undefined {
  if (message.type !== 'heartbeat' || message.matchIndex === 0) return undefined;
  const { term } = state.hardState;
  const last = lastIndex(state.log);
  if (message.term < term || (message.term === term && message.matchIndex <= last))
    return undefined;
  return new NodeFault(
    'DATA_ROLLED_BACK',
    `this node acknowledged entry ${message.matchIndex} to ${message.from} in term ` +
      `${message.term}, but its log ends at entry ${last} in term ${term}. The data directory ` +
      'is an older copy, or the disk lost writes. Start this node with --rejoin',
  );
}
