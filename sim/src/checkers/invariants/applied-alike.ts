import type { Entry } from '@raftd/raft';
import type { ChainHash } from '../../kernel/committed-log.js';
import { EMPTY_CHAIN } from '../../kernel/committed-log.js';
import { extendChain } from '../../kernel/log-mirror.js';
import type { Invariant } from './invariant.js';
import { InvariantBroken } from './invariant.js';

/**
 * S13: all nodes apply the same sequence of entries, even across restarts (State Machine Safety,
 * §3.6.3).
 */
export function appliedAlike(): Invariant {
  const sequence: ChainHash[] = [];
  /**
   * The first entry applied at each index. A replay applies the same objects, which need no
   * hashing.
   */
  const first: Entry[] = [];
  const positions = new Map<string, number>();
  return {
    id: 'S13',
    onCrashed: ({ node }) => {
      positions.delete(node);
    },
    onRestored: ({ node, snapshot }) => {
      positions.set(node, snapshot.index);
    },
    onApplied: ({ node, entry }) => {
      const position = positions.get(node) ?? 0;
      positions.set(node, position + 1);
      if (first[position] === entry) return;
      const chain = extendChain(sequence[position - 1] ?? EMPTY_CHAIN, entry);
      const known = sequence[position];
      if (known === undefined) {
        sequence.push(chain);
        first.push(entry);
      } else if (known !== chain) {
        throw new InvariantBroken(
          'S13',
          `${node} applied ${entry.index}/${entry.term}, but another node applied something else`,
        );
      }
    },
  };
}
