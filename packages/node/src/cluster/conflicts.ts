import type { Logger } from '@raftd/server';
import type { RaftdSettings } from '../settings/settings.js';
import type { ConflictKind, PeerStatus } from './recovery-rules.js';
import { describeConflict } from './stop-messages.js';

/** How long a conflict stays listed. It is longer than the interval of status requests. */
const KEPT_MS = 15_000;
const CONFLICTS_MAX = 16;

type Other = Pick<PeerStatus, 'id' | 'address' | 'cluster'>;

/**
 * Records the processes whose traffic this node refuses. Each conflict is logged once, and listed
 * while it lasts.
 */
export class Conflicts {
  readonly #settings: RaftdSettings;
  readonly #log: Logger;
  /** By the message that describes a conflict, when that conflict was last reported. */
  readonly #seenMs = new Map<string, number>();

  constructor(settings: RaftdSettings, log: Logger) {
    this.#settings = settings;
    this.#log = log;
  }

  /** Returns the message of each conflict that was reported in the last `KEPT_MS`. */
  list(): readonly string[] {
    for (const [message, atMs] of this.#seenMs) {
      if (performance.now() - atMs > KEPT_MS) this.#seenMs.delete(message);
    }
    return [...this.#seenMs.keys()];
  }

  /**
   * Records a conflict with `other`, and logs it if it is new. `isPeer` is true if `other` answered
   * at a peer's address, and false if it only called this node. `stopping` lists which of the two
   * nodes exit because of the conflict.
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
