import type { LogWrite, NodeId } from '@raftd/raft';
import type { Stepped } from '../../../kernel/events.js';
import type { MachineApplied, SnapshotFetched, StormEvent, StormObserver } from '../events.js';
import type { SometimesTally } from './sometimes.js';

/**
 * Counts how often a run reaches each snapshot scenario, such as a resumed download or a fencing
 * token issued by a node that has restored a snapshot.
 */
export class SnapshotSometimes implements StormObserver {
  readonly wants = [
    'write-done',
    'snapshot-fetched',
    'crashed',
    'stepped',
    'restored',
    'machine-applied',
  ] as const;
  readonly #tally: SometimesTally;
  /** The downloads in progress, from receiver to sender. */
  readonly #fetching = new Map<NodeId, NodeId>();
  /** Nodes that restored a snapshot and have issued no grant since. */
  readonly #restored = new Set<NodeId>();
  #appliedIndex = 0;

  constructor(tally: SometimesTally) {
    this.#tally = tally;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'write-done':
        this.#onWritten(event.write);
        return;
      case 'snapshot-fetched':
        this.#onFetched(event);
        return;
      case 'crashed':
        this.#onCrashed(event.node);
        return;
      case 'stepped':
        this.#onStepped(event);
        return;
      case 'restored':
        this.#restored.add(event.node);
        return;
      case 'machine-applied':
        this.#onApplied(event);
        return;
      default:
    }
  }

  #onWritten({ start }: LogWrite): void {
    if (start !== undefined) this.#tally.count('log begins with a snapshot');
  }

  #onFetched({ node, from, fromPart, outcome }: SnapshotFetched): void {
    if (outcome === 'begun') this.#fetching.set(node, from);
    else this.#fetching.delete(node);
    if (outcome === 'begun' && fromPart > 0) this.#tally.count('snapshot download resumed');
    if (outcome === 'complete') this.#tally.count('snapshot sent');
  }

  #onCrashed(node: NodeId): void {
    this.#restored.delete(node);
    for (const [to, from] of this.#fetching) {
      if (to !== node && from !== node) continue;
      this.#fetching.delete(to);
      this.#tally.count('snapshot interrupted by a crash');
    }
  }

  #onStepped({ cause, log }: Stepped): void {
    if (cause.type !== 'install') return;
    this.#tally.count(
      log.isReplaced
        ? 'snapshot installed'
        : 'snapshot ignored because the log already has its entries',
    );
  }

  /** The first node to apply an entry counts as issuing its token. */
  #onApplied({ node, index, changes }: MachineApplied): void {
    if (index <= this.#appliedIndex) return;
    this.#appliedIndex = index;
    const isGrant = changes?.events.some(({ type }) => type === 'granted') ?? false;
    if (isGrant && this.#restored.delete(node)) this.#tally.count('grant after a restore');
  }
}
