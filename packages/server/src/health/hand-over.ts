import { isQuorum, lastIndex, type NodeId } from '@raftd/raft';
import type { Logger } from '../ports.js';
import type { Replica } from '../replica/replica.js';
import { DiskLag } from './disk-lag.js';
import type { NodeHealth } from './node-health.js';
import { REACHABLE_MS } from './peer-reports.js';

/** A stalled leader has the longest log, so it lets the others campaign for this many timeouts. */
const ABSTAIN_ELECTIONS = 4;

/** Gives up leadership if this node holds up work that the other voters could do. */
export class HandOver {
  readonly #replica: Replica;
  readonly #health: NodeHealth;
  readonly #log: Logger;
  readonly #diskLag = new DiskLag();
  #transferAtMs: number | undefined;
  #transfers = 0;

  constructor(replica: Replica, health: NodeHealth, log: Logger) {
    this.#replica = replica;
    this.#health = health;
    this.#log = log;
  }

  /** Steps down if the others commit long before this node stores, or if nothing commits. */
  ifStalled(nowMs: number): void {
    const { state } = this.#replica;
    const { id, electionTimeoutMs } = state.options;
    const lagMs = this.#diskLag.observe(state, nowMs);
    if (state.role.type !== 'leader') return;
    // Only a follower that has every entry can take over at once, so wait a little longer for one.
    const patience = state.commitIndex === lastIndex(state.log) ? 1 : 1.25;
    const lags = lagMs >= patience * electionTimeoutMs && this.#replica.hearsOtherQuorum(nowMs);
    if (!lags && !(this.#health.isBlocked && this.#successors().length > 0)) return;
    if (lags || this.#health.isStalled(id)) {
      const entries = this.#replica.pendingWrite?.entries ?? [];
      const bytes = entries.reduce((sum, { payload }) => sum + payload.length, 0);
      const behindMs = Math.round(lags ? lagMs : this.#health.progress.waitingMs(id));
      const fields = { event: 'disk_stalled', behindMs, bytes };
      this.#log.warn(fields, 'stepping down, because the other nodes write faster');
    } else {
      const message = `${id} stepped down, because its entries did not reach a quorum`;
      this.#health.problems.happened({ cause: 'link_stalled', member: id, message });
    }
    this.#replica.stepDown(ABSTAIN_ELECTIONS * electionTimeoutMs);
  }

  /** Transfers leadership if this node is short of space, or reaches too few voters with room. */
  ifShortOfSpace(nowMs: number): void {
    const health = this.#health;
    const { role, options, membership } = this.#replica.state;
    const isShort = health.isShort(options.id);
    if (role.type !== 'leader' || (!isShort && health.spaceRefusal === undefined)) {
      this.#transferAtMs = undefined;
      return;
    }
    // Wait for new reports, because the nodes may share a disk.
    this.#transferAtMs ??= nowMs + REACHABLE_MS / 2;
    if (nowMs < this.#transferAtMs) return;
    const canLead = (id: NodeId): boolean =>
      health.answers(id) && !health.isShort(id) && !health.isStalled(id);
    const best = this.#successors().filter(canLead);
    const targets = best.length === 0 && isShort ? membership.voters.filter(canLead) : best;
    const to = targets[this.#transfers % targets.length];
    if (to === undefined) return;
    // A transfer that fails delays writes for an election timeout. The next tries another voter.
    this.#transfers += 1;
    this.#transferAtMs = nowMs + ABSTAIN_ELECTIONS * options.electionTimeoutMs;
    this.#replica.transferLeadership(to);
  }

  /** The healthy voters that hear a healthy quorum without this node. */
  #successors(): readonly NodeId[] {
    const { membership, options } = this.#replica.state;
    const { reports } = this.#health;
    const counts = (id: NodeId): boolean => id !== options.id && reports.isHealthy(id) !== false;
    return membership.voters.filter((id) => {
      const healthy = reports.recent(id)?.health?.healthy.filter(counts) ?? [];
      return healthy.includes(id) && isQuorum(membership, healthy);
    });
  }
}
