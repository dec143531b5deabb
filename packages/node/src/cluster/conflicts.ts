import type { Logger } from '@raftd/server';
import type { RaftdSettings } from '../settings/settings.js';
import type { ConflictKind, PeerStatus } from './recovery-rules.js';
import { describeConflict } from './stop-messages.js';

/** Longer than the time between two questions to a member. */
const KEPT_MS = 15_000;
const CONFLICTS_MAX = 16;

type Other = Pick<PeerStatus, 'id' | 'address' | 'cluster'>;

/** The processes whose traffic a node refuses. Each is logged once, and listed while it lasts. */
export class Conflicts {
  readonly #settings: RaftdSettings;
  readonly #log: Logger;
  /** By message, when it was last true. */
  readonly #seenMs = new Map<string, number>();

  constructor(settings: RaftdSettings, log: Logger) {
    this.#settings = settings;
    this.#log = log;
  }

  list(): readonly string[] {
    for (const [message, atMs] of this.#seenMs) {
      if (performance.now() - atMs > KEPT_MS) this.#seenMs.delete(message);
    }
    return [...this.#seenMs.keys()];
  }

  /**
   * `isPeer` tells a process at a peer's address from one that only calls. `stopping` has the ids
   * of those of the two nodes that exit.
   */
  report(
    conflict: ConflictKind,
    other: Other,
    own: { cluster?: string | undefined; isPeer: boolean; stopping?: readonly string[] },
  ): void {
    const message = describeConflict(conflict, other, this.#settings);
    const listed = this.list();
    const isNew = !listed.includes(message);
    if (isNew && listed.length >= CONFLICTS_MAX) return;
    this.#seenMs.set(message, performance.now());
    if (!isNew) return;
    const { id: peer, address, cluster: peerClusterId } = other;
    const details = { clusterId: own.cluster, peer, address, peerClusterId };
    if (conflict === 'rolled-back')
      this.#log.error({ event: 'peer_rolled_back', ...details }, message);
    else if (conflict === 'other-cluster' && own.isPeer)
      this.#log.error({ event: 'split_cluster', ...details, stopping: own.stopping }, message);
    else this.#log.error({ event: 'peer_conflict', ...details }, message);
  }
}
