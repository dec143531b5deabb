import type { SessionId } from '@raftd/protocol';
import type { Lane } from './call.js';
import type { ClusterTime } from './cluster-time.js';
import { Session } from './session.js';
import type { CorePorts } from '../timekeeper.js';
import type { Instant } from '../instant.js';

export class Sessions {
  readonly #ports: CorePorts;
  readonly #clusterTime: ClusterTime;
  readonly #present = new Map<Lane, Session>();

  constructor(ports: CorePorts, clusterTime: ClusterTime) {
    this.#ports = ports;
    this.#clusterTime = clusterTime;
  }

  /**
   * Returns the session for this kind of command (`lane`), and creates it if necessary. Returns
   * undefined if it cannot create one yet, because a new session needs a recent reading of the
   * cluster's clock.
   */
  acquire(lane: Lane, now: Instant): Session | undefined {
    const present = this.#present.get(lane);
    // Check the session's age on every call: it may have expired while the machine was suspended.
    if (present !== undefined && !present.mayHaveExpired(now)) return present;
    const reported = this.#clusterTime.read(now);
    if (reported === undefined) return undefined;
    const session = new Session(this.#ports.randomId() as SessionId, reported.timeMs, reported.at);
    this.#present.set(lane, session);
    return session;
  }

  /** Discards an expired session, and ensures that the next session gets a later start time. */
  expired(session: Session): void {
    this.#clusterTime.markExpired(session.openedAtMs);
    for (const [lane, present] of this.#present) {
      if (present === session) this.#present.delete(lane);
    }
  }

  get opened(): readonly (readonly [Lane, Session])[] {
    return [...this.#present].filter(([, session]) => session.opened);
  }

  get idle(): readonly Lane[] {
    const now = this.#ports.time.now();
    return this.opened.filter(([, session]) => session.idle(now)).map(([lane]) => lane);
  }
}
