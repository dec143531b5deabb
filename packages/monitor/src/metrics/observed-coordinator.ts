import {
  type Applied,
  type ChangeEvent,
  type CommandCodec,
  Coordinator,
  type CoordinatorOptions,
  type Lease,
  type LoggedCommand,
  type Refusal,
} from '@raftd/coordinator';
import type { RefusedWrite } from '@raftd/dashboard';
import type { Counter, Histogram } from 'prom-client';
import { auditedJobRequest } from '../job-audit.js';
import type { Instruments } from './instruments.js';

const REFUSED_KEPT = 1_000;
const END_REASONS = ['user', 'lease-expired', 'lease-revoked'];
const FAILOVER_BUCKETS = [0.25, 0.5, 1, 2, 3, 5, 7.5, 11, 16, 21, 31, 61, 120, 300];

/**
 * A coordinator that also records metrics, keeps a list of refused writes, and adds requests
 * to jobs to the audit log. The recording does not affect its results or state.
 */
export class ObservedCoordinator extends Coordinator {
  /** Writes rejected for a stale fencing token, grouped by token and election, oldest first. */
  readonly refused: Map<string, RefusedWrite> = new Map();
  /** Entries up to this index are replayed at start-up, and are left out of the metrics. */
  replayedIndex = 0;
  readonly #codec: CommandCodec;
  readonly #granted: Counter;
  readonly #ended: Counter;
  readonly #expiries: Counter;
  readonly #rejections: Counter;
  readonly #failover: Histogram;
  /** For each lease that the entry being applied may expire, the time of its last renewal. */
  readonly #expiring = new Map<Lease['id'], number>();
  /**
   * The last renewal time of each lease whose expiry was moved earlier because its connection
   * closed. Other leases need no entry, because their last renewal time is the expiry time minus
   * the TTL.
   */
  readonly #shortened = new WeakMap<Lease, { renewals: number; renewedMs: number }>();
  /** For each election that awaits a successor, the expired holder's last renewal time. */
  readonly #failingOver = new WeakMap<object, number>();
  /**
   * Rejections that are already counted. This prevents counting a retried request twice, because
   * the retry gets the same object from the session's reply cache.
   */
  readonly #seenRefusals = new WeakSet<Refusal>();
  /** The command that is being applied. */
  #logged: LoggedCommand | undefined;

  constructor(options: CoordinatorOptions, metrics: Instruments) {
    const codec = { ...options.codec };
    super({ ...options, codec });
    this.#codec = options.codec;
    codec.decode = (payload) => {
      const logged = options.codec.decode(payload);
      this.#logged = logged;
      if (logged.stamp === undefined) this.#beforeApply(logged);
      return logged;
    };
    this.#granted = metrics.counter('grants_issued_total', 'Leaderships and locks granted.');
    this.#ended = metrics.counter('grants_ended_total', 'Leaderships and locks that ended.', [
      'reason',
    ]);
    for (const reason of END_REASONS) this.#ended.inc({ reason }, 0);
    this.#expiries = metrics.counter('lease_expiries_total', 'Leases that expired.');
    this.#rejections = metrics.counter(
      'fencing_rejections_total',
      'Writes that the cluster refused because of a stale token.',
    );
    this.#failover = metrics.histogram(
      'failover_duration_seconds',
      'Time from the last renewal of an expired holder until a waiting candidate took over.',
      { buckets: FAILOVER_BUCKETS },
    );
  }

  override apply(...entry: Parameters<Coordinator['apply']>): Applied {
    const applied = super.apply(...entry);
    const { result, changes } = applied;
    const isNew = entry[0] > this.replayedIndex;
    if (result.type === 'refused') this.#onRefusal(result.refusal, entry[2], isNew);
    if (isNew && changes !== undefined) for (const event of changes.events) this.#onEvent(event);
    if (this.#expiring.size > 0) {
      const expired = [...this.#expiring.keys()].filter((id) => !this.state.leases.has(id));
      if (isNew) this.#expiries.inc(expired.length);
      this.#expiring.clear();
    }
    const logged = this.#logged;
    this.#logged = undefined;
    const request = logged?.stamp && changes && auditedJobRequest(logged, changes.events);
    if (!request) return applied;
    const atWallMs = this.clusterTimeMs + this.state.wallOffsetMs;
    return { ...applied, audited: { ...request, user: logged.principal?.user, atWallMs } };
  }

  #beforeApply({ command }: LoggedCommand): void {
    if (command.type !== 'expire-leases' && command.type !== 'shorten-leases') return;
    for (const { lease: id } of command.leases) {
      const lease = this.state.leases.get(id);
      if (lease === undefined) continue;
      const { renewals, expiresAtMs, ttlMs } = lease;
      const before = this.#shortened.get(lease);
      const renewedMs = before?.renewals === renewals ? before.renewedMs : expiresAtMs - ttlMs;
      if (command.type === 'expire-leases') this.#expiring.set(id, renewedMs);
      else this.#shortened.set(lease, { renewals, renewedMs });
    }
  }

  #onEvent(event: ChangeEvent): void {
    if (event.type !== 'granted' && event.type !== 'ended' && event.type !== 'left') return;
    const name = event.type === 'granted' ? event.leader.election : event.election;
    const election = this.state.elections.get(name);
    if (election === undefined) return;
    if (event.type === 'granted') {
      this.#granted.inc();
      const sinceMs = this.#failingOver.get(election);
      if (sinceMs === undefined) return;
      this.#failingOver.delete(election);
      this.#failover.observe((this.clusterTimeMs - sinceMs) / 1_000);
      return;
    }
    if (event.type === 'ended') this.#ended.inc({ reason: event.reason });
    const renewedMs = event.type === 'ended' ? this.#expiring.get(event.lease) : undefined;
    if (renewedMs === undefined && !this.#failingOver.has(election)) return;
    const oldest = election.grants.values().next().value;
    const hasSuccessor =
      election.queue.size > 0 || oldest?.leader.grantedAtMs === this.clusterTimeMs;
    if (!hasSuccessor || election.pause !== undefined) this.#failingOver.delete(election);
    else if (renewedMs !== undefined) this.#failingOver.set(election, renewedMs);
  }

  #onRefusal(refusal: Refusal, payload: Uint8Array, isNew: boolean): void {
    if (refusal.code !== 'FENCED' || this.#seenRefusals.has(refusal)) return;
    this.#seenRefusals.add(refusal);
    const { election, current } = refusal;
    const { command } = this.#codec.decode(payload);
    const guards = 'guards' in command ? command.guards : [];
    const stale = guards.filter((guard) => guard.election === election);
    const token = (stale.find((guard) => guard.token !== current) ?? stale[0])?.token;
    if (token === undefined) return;
    if (isNew) this.#rejections.inc();
    const key = `${token} ${election}`;
    const earlier = this.refused.get(key);
    this.refused.delete(key);
    this.refused.set(key, {
      type: 'refused',
      atMs: this.clusterTimeMs + this.state.wallOffsetMs,
      election,
      token: String(token),
      candidate: earlier === undefined ? this.#holderOf(election, token) : earlier.candidate,
      currentToken: current?.toString(),
      count: (earlier?.count ?? 0) + 1,
    });
    const [oldest = ''] = this.refused.keys();
    if (this.refused.size > REFUSED_KEPT) this.refused.delete(oldest);
  }

  #holderOf(election: string, token: bigint): string | undefined {
    for (const { handOver } of this.state.elections.get(election)?.handOvers ?? []) {
      if (handOver.to?.token === token) return handOver.to.candidate;
      if (handOver.from?.token === token) return handOver.from.candidate;
    }
    return undefined;
  }
}
