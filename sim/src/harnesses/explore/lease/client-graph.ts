import { HeldLease, holdMs, type Instant, stopBudgetMs } from '@raftd/client/internal';
import type { LiveGrant, RenewalResult } from '@raftd/coordinator';
import {
  ClientClock,
  type ClientFacts,
  type ClientNode,
  DONE,
  type Held,
  lost,
  type Moment,
  NEW_CLIENT,
  type Sent,
  sentOf,
  textOf,
  ABANDONED,
  withSent,
  won,
} from './client-node.js';
import { campaignOf, leaseOf, type Request } from './lease-commands.js';
import { type LeaseConfig, STEP_MS } from './lease-config.js';
import type { Reply } from './machine-rules.js';

/** The tolerance for floating-point error between two clock readings. */
const SAME_MS = 1e-6;

/**
 * The interned states and cached transitions of one client. The search chooses the timing, and the
 * real `HeldLease` decides whether the lease is valid.
 */
export class ClientGraph {
  readonly #client: number;
  readonly #ttlMs: number;
  readonly #clock: ClientClock;
  /** Whether the planted bug `deadline-from-receipt` is enabled. */
  readonly #countsFromReceipt: boolean;
  /** Whether the client sends one `acquire` in place of a lease request and a campaign. */
  readonly #acquires: boolean;
  readonly #nodes = new Map<string, ClientNode>();
  readonly #transitions = new Map<number, Map<number, ClientNode>>();

  constructor(config: LeaseConfig, client: number) {
    this.#client = client;
    this.#ttlMs = config.ttlSteps * STEP_MS;
    this.#clock = new ClientClock(config);
    this.#countsFromReceipt = config.plantedBug === 'deadline-from-receipt';
    this.#acquires = config.acquires;
  }

  /** Returns the state of a client that has not sent anything yet. */
  first(): ClientNode {
    return this.#intern(NEW_CLIENT);
  }

  /** Advances time by one step. A running client notices an expired lease. */
  timePassed(client: ClientNode, step: number): ClientNode {
    if (client.isSuspended)
      return this.#intern({ ...client, suspendedSteps: client.suspendedSteps + 1 });
    return this.#cachedTransition(client, 0, step, () =>
      this.#afterLeaseCheck(client, { step, suspendedSteps: client.suspendedSteps }),
    );
  }

  suspend(client: ClientNode): ClientNode {
    return this.#intern({ ...client, isSuspended: true });
  }

  resume(client: ClientNode, step: number): ClientNode {
    const now = { step, suspendedSteps: client.suspendedSteps };
    return this.#intern({ ...this.#afterLeaseCheck(client, now), isSuspended: false });
  }

  /** Sends the client's first request: `acquire`, or else `lease-grant`. */
  askForLease(client: ClientNode, step: number): ClientNode {
    const asked = sent(momentOf(client, step));
    const request = this.#acquires ? { campaign: asked } : { grant: asked };
    return this.#intern({ ...client, ...request, phase: { type: 'waiting' } });
  }

  renew(client: ClientNode, step: number): ClientNode {
    return this.#cachedTransition(client, 1, step, () => {
      const now = momentOf(client, step);
      const lease = this.#lease(client, now);
      lease.nextAttempt();
      const renewals = [...client.renewals, sent(now)];
      return this.#after(client, lease, now, { renewals });
    });
  }

  /** Checks the lease and sends a write, which may arrive at any later time. */
  write(client: ClientNode): ClientNode {
    if (client.phase.type !== 'granted') return client;
    return this.#intern({ ...client, write: { type: 'under-way', token: client.phase.token } });
  }

  writeArrived(client: ClientNode): ClientNode {
    return this.#intern({ ...client, write: { type: 'arrived' } });
  }

  /** Gives up the grant locally, then sends the resignation. */
  resign(client: ClientNode): ClientNode {
    return this.#intern({ ...lost(client), withdrawal: ABANDONED });
  }

  /** Sends a grant notification to a waiting client. */
  grantPushed(client: ClientNode, token: number): ClientNode {
    const waits = client.phase.type === 'waiting' && client.campaign !== undefined;
    return waits ? this.#intern({ ...client, pushedToken: token }) : client;
  }

  /** Delivers the grant notification. The client wins only if its lease is still valid. */
  pushReceived(client: ClientNode, step: number): ClientNode {
    return this.#cachedTransition(client, 2, step, () => {
      const now = momentOf(client, step);
      const lease = this.#lease(client, now);
      const facts = { ...client, pushedToken: 0 };
      return lease.check() ? won(facts, client.pushedToken, lease.attempt) : lost(facts);
    });
  }

  /** Marks a request as applied, and sends its reply if the client still waits for it. */
  applied(client: ClientNode, request: Request, reply: Reply): ClientNode {
    const before = sentOf(client, request);
    const now: Sent =
      before?.type === 'under-way' ? { type: 'answered', sentAt: before.sentAt, reply } : DONE;
    return this.#intern(withSent(client, request, now));
  }

  /** Delivers the reply to `request`, if one is in flight. */
  answerReceived(client: ClientNode, request: Request, step: number): ClientNode {
    const kind = request.type === 'renew' ? 4 + request.attempt : 3;
    return this.#cachedTransition(client, kind, step, () => {
      const answer = sentOf(client, request);
      if (answer?.type !== 'answered') return client;
      const facts = withSent(client, request, DONE);
      return this.#received(facts, answer, momentOf(client, step));
    });
  }

  #received(
    facts: ClientFacts,
    { reply: { result }, sentAt }: Sent & { readonly type: 'answered' },
    now: Moment,
  ): ClientFacts {
    const counted = this.#clock.at(this.#countsFromReceipt ? now : sentAt);
    switch (result.type) {
      case 'lease-grant': {
        const lease = this.#held(now, result.ttlMs, counted);
        if (!lease.check()) return lost(facts);
        const held = { acknowledgedAt: counted, attempt: 0 };
        return { ...facts, held, campaign: sent(now) };
      }
      case 'campaign': {
        const { state } = result;
        // The reply to `acquire` also starts the lease.
        const held = facts.held ?? { acknowledgedAt: counted, attempt: 0 };
        const leased = { ...facts, held };
        if (state.state === 'queued')
          return this.#acquires ? this.#afterLeaseCheck(leased, now) : facts;
        const lease = this.#lease(leased, now);
        if (state.state === 'absent' || state.leader.ending || !lease.check()) return lost(facts);
        return won(leased, Number(state.leader.token), lease.attempt);
      }
      case 'lease-renew': {
        const renewal = result.renewals[0];
        return renewal === undefined ? facts : this.#renewed(facts, renewal, counted, now);
      }
      default:
        return lost(facts);
    }
  }

  /** Handles a renewal as the real `Candidacy` and `Grant` do. */
  #renewed(facts: ClientFacts, renewal: RenewalResult, sentAt: Instant, now: Moment): ClientFacts {
    const lease = this.#lease(facts, now);
    let heard: { readonly grants: readonly LiveGrant[]; readonly attempt: number } | undefined;
    lease.listen({
      onGrants: (grants, attempt) => {
        heard = { grants, attempt };
      },
    });
    lease.renewed(renewal, sentAt);
    const after = this.#after(facts, lease, now, {}, sentAt);
    if (heard === undefined || after.phase.type === 'lost') return after;
    const { grants, attempt } = heard;
    const mine = grants.find(({ campaignId }) => campaignId === campaignOf(this.#client));
    if (after.phase.type === 'granted') {
      const isGone = mine === undefined && attempt > after.phase.knownAtAttempt;
      return isGone || mine?.ending === true ? lost(after) : after;
    }
    if (mine === undefined) return after;
    return mine.ending ? lost(after) : won(after, Number(mine.token), lease.attempt);
  }

  #afterLeaseCheck(client: ClientFacts, now: Moment): ClientFacts {
    if (client.held === undefined) return client;
    return this.#lease(client, now).check() ? client : lost(client);
  }

  /** Builds a real `HeldLease` in this client's state. */
  #lease({ held }: ClientFacts, now: Moment): HeldLease {
    if (held === undefined) throw new Error('expected a client that holds a lease');
    const lease = this.#held(now, this.#ttlMs, held.acknowledgedAt);
    while (lease.attempt < held.attempt) lease.nextAttempt();
    return lease;
  }

  /** Creates a real `HeldLease` whose TTL counts from `sentAt`. */
  #held(now: Moment, ttlMs: number, sentAt: Instant): HeldLease {
    return new HeldLease(this.#clock.portsAt(now), leaseOf(this.#client), ttlMs, sentAt);
  }

  /** Returns the client's state after an operation on its real `HeldLease`. */
  #after(
    client: ClientFacts,
    lease: HeldLease,
    now: Moment,
    changed: Partial<ClientFacts>,
    offered?: Instant,
  ): ClientFacts {
    const facts = { ...client, ...changed };
    if (!lease.check() || client.held === undefined) return lost(facts);
    const acknowledgedAt = this.#acknowledgedAt(client.held, lease, now, offered);
    return { ...facts, held: { acknowledgedAt, attempt: lease.attempt } };
  }

  /**
   * Returns the send time from which the lease counts its TTL. `HeldLease` does not expose that
   * time, so it is derived from `remainingMs`.
   */
  #acknowledgedAt(
    before: Held,
    lease: HeldLease,
    nowMoment: Moment,
    offered: Instant | undefined,
  ): Instant {
    const now = this.#clock.at(nowMoment);
    const sinceMs = holdMs(this.#ttlMs) - stopBudgetMs(this.#ttlMs) - lease.remainingMs;
    const candidates = [before.acknowledgedAt, ...(offered === undefined ? [] : [offered])];
    const found = candidates.find((sentAt) => Math.abs(since(sentAt, now) - sinceMs) < SAME_MS);
    return found ?? { ...now, monotonicMs: now.monotonicMs - sinceMs };
  }

  #cachedTransition(
    client: ClientNode,
    kind: number,
    step: number,
    make: () => ClientFacts,
  ): ClientNode {
    let moves = this.#transitions.get(client.id);
    if (moves === undefined) {
      moves = new Map();
      this.#transitions.set(client.id, moves);
    }
    const key = kind * 64 + step;
    let next = moves.get(key);
    if (next === undefined) {
      next = this.#intern(make());
      moves.set(key, next);
    }
    return next;
  }

  #intern(facts: ClientFacts): ClientNode {
    const text = textOf(facts);
    let node = this.#nodes.get(text);
    if (node === undefined) {
      node = { ...facts, id: this.#nodes.size };
      this.#nodes.set(text, node);
    }
    return node;
  }
}

function momentOf({ suspendedSteps }: ClientFacts, step: number): Moment {
  return { step, suspendedSteps };
}

function sent(sentAt: Moment): Sent {
  return { type: 'under-way', sentAt };
}

function since(sentAt: Instant, now: Instant): number {
  const { monotonicMs, asleepMs } = sentAt;
  return now.monotonicMs - monotonicMs + now.asleepMs - asleepMs + now.aheadMs;
}
