import type { LeaseId } from '@raftd/protocol';
import type { LeadershipEnded, LeadershipWon, StormEvent } from '../../harnesses/storm/events.js';
import { CLOCK_RATE_BOUND } from '../../kernel/clock.js';
import type { HistoryContext } from './canonical-log.js';
import { formatTime, type CanonicalEntry, type StormChecker } from './checker.js';
import type { GrantState } from './election-table.js';

const HOLDER_EVENTS = [
  'client-started',
  'client-killed',
  'client-frozen',
  'client-thawed',
  'leadership-won',
  'leadership-ended',
] as const;

/** Tracks which clients are running and not frozen. */
class ClientIncarnations {
  readonly #frozen = new Set<string>();
  readonly #dead = new Set<string>();
  /** The number of times that each client was frozen, across restarts. */
  readonly #freezes = new Map<string, number>();

  follow(event: StormEvent): void {
    switch (event.type) {
      case 'client-started':
        this.#dead.delete(event.client);
        this.#frozen.delete(event.client);
        return;
      case 'client-killed':
        this.#dead.add(event.client);
        return;
      case 'client-frozen':
        this.#frozen.add(event.client);
        this.#freezes.set(event.client, this.freezes(event.client) + 1);
        return;
      case 'client-thawed':
        this.#frozen.delete(event.client);
        return;
      default:
    }
  }

  /** Whether the client is running and not frozen. */
  canAct(client: string): boolean {
    return !this.#dead.has(client) && !this.#frozen.has(client);
  }

  freezes(client: string): number {
    return this.#freezes.get(client) ?? 0;
  }
}

/** A client's `Leadership` object for one grant, as the checker tracks it. */
interface Handle {
  readonly won: LeadershipWon;
  readonly wonAtMs: number;
  /** Set once the client knows that the grant has ended. */
  end: HandleEnd | undefined;
}

interface HandleEnd {
  readonly reason: string;
  readonly atMs: number;
}

/**
 * L4: once any node applies a newer grant, no handle with an older token passes `assertHeld()`. For
 * shared grants, no ended grant passes, and no more handles pass than there are permits. After a
 * forced eviction, the old holder may continue for the rest of its lease. A lost handle never
 * passes again.
 * Frozen clients are checked when they resume. Calling `isHeld()` can change a handle, so the
 * checker calls it only when the handle should be lost. Resource writes do not show that a handle
 * is held, because they can arrive late.
 */
export class MutualExclusion implements StormChecker {
  readonly ids = ['L4'] as const;
  readonly wants: readonly StormEvent['type'][] = HOLDER_EVENTS;
  readonly #context: HistoryContext;
  readonly #clients = new ClientIncarnations();
  /** The handles of running clients, by token. */
  readonly #handles = new Map<bigint, Handle>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    this.#clients.follow(event);
    switch (event.type) {
      case 'client-started':
      case 'client-killed':
        return this.#forget(event.client);
      case 'client-thawed':
        return this.#checkHandles(({ won }) => won.client === event.client);
      case 'leadership-won':
        return this.#onWon(event);
      case 'leadership-ended':
        return this.#onEnded(event);
      default:
    }
  }

  /** Checks right after a grant is applied, which is when the new holder may first act. */
  afterEntry(entry: CanonicalEntry): void {
    for (const event of entry.events) {
      if (event.type !== 'granted') continue;
      const { election } = event.leader;
      this.#checkHandles(({ won }) => won.election === election);
    }
  }

  finish(): void {
    this.#checkHandles(() => true);
  }

  #onWon(won: LeadershipWon): void {
    const handle: Handle = { won, wonAtMs: this.#nowMs, end: undefined };
    this.#handles.set(won.token, handle);
    this.#checkHandle(handle);
    if (won.permits !== undefined) this.#checkHolderCount(won, won.permits);
  }

  /**
   * Checks that no more clients hold the election than the permits that the clients expect,
   * regardless of the setting in the state machine.
   */
  #checkHolderCount({ election, token, client }: LeadershipWon, permits: number): void {
    const holders = [...this.#handles.values()].filter(({ won, end }) => {
      const isOther = won.election !== election || end !== undefined;
      return !isOther && this.#clients.canAct(won.client) && !this.#mayOverlap(won.token);
    });
    if (holders.length <= permits) return;
    const held = holders.filter(({ won }) => won.isHeld());
    if (held.length <= permits) return;
    const what = `${client} got ${election} with token ${token} at ${formatTime(this.#nowMs)}`;
    const tokens = held.map(({ won }) => won.token).join(', ');
    this.#context.broken(
      'L4',
      `${what}; ${held.length} clients hold it (${tokens}), the limit is ${permits}`,
    );
  }

  #onEnded({ token, reason }: LeadershipEnded): void {
    const handle = this.#handles.get(token);
    if (handle === undefined || handle.end !== undefined) return;
    handle.end = { reason, atMs: this.#nowMs };
    this.#checkHandle(handle);
  }

  #checkHandles(concerns: (handle: Handle) => boolean): void {
    for (const handle of this.#handles.values()) if (concerns(handle)) this.#checkHandle(handle);
  }

  #checkHandle(handle: Handle): void {
    const { won, end } = handle;
    const { client, election, token } = won;
    const newer = this.#newerThan(election, token);
    if ((newer === undefined && end === undefined) || !this.#clients.canAct(client)) return;
    if (won.isHeld()) {
      if (end !== undefined) this.#reportHeldAfterLoss(won, end);
      else if (newer !== undefined) this.#broken(won, newer);
    } else if (newer !== undefined && end !== undefined) {
      // The handle has reported its loss and was checked after the newer grant.
      this.#handles.delete(token);
    }
  }

  /** Finds the grant that replaced this one. Concurrent shared grants do not count. */
  #newerThan(election: string, token: bigint): GrantState | undefined {
    const { elections } = this.#context.log;
    const newest = elections.get(election)?.newest;
    if (newest === undefined || newest.token <= token) return undefined;
    const grant = elections.grantOf(token);
    if (grant === undefined) return newest;
    if (grant.ended === undefined) return grant.shared && newest.shared ? undefined : newest;
    return this.#mayOverlap(token) ? undefined : newest;
  }

  /** Whether the grant was evicted by force so recently that its holder may still be working. */
  #mayOverlap(token: bigint): boolean {
    const ended = this.#context.log.elections.grantOf(token)?.ended;
    return ended !== undefined && this.#nowMs < ended.endedAtMs + ended.overlapMs;
  }

  #broken({ client, election, token }: LeadershipWon, newer: GrantState): void {
    const still =
      `${client} still holds ${election} with ` + `token ${token} at ${formatTime(this.#nowMs)}`;
    const given = `the cluster has given it to ${newer.campaignId} with token ${newer.token}`;
    this.#context.broken('L4', `${still}; ${given} at ${formatTime(newer.grantedAtMs)}`);
  }

  #reportHeldAfterLoss({ client, election, token }: LeadershipWon, end: HandleEnd): void {
    const again =
      `${client} holds ${election} with token ` + `${token} again at ${formatTime(this.#nowMs)}`;
    const over = `it had already ended (${end.reason}) at ${formatTime(end.atMs)}`;
    this.#context.broken('L4', `${again}; ${over}`);
  }

  #forget(client: string): void {
    for (const [token, { won }] of this.#handles) {
      if (won.client === client) this.#handles.delete(token);
    }
  }

  get #nowMs(): number {
    return this.#context.probe.trueMs;
  }
}

/**
 * The documented time that a holder has to stop its work. It runs from when the client library
 * aborts the leadership's `AbortSignal` to the earliest time at which the lease can expire.
 */
function stopBudgetMs(ttlOrGraceMs: number): number {
  return Math.max(20, 0.1 * ttlOrGraceMs);
}

/** Allows for late timers and floating-point error. */
const GRAIN_MS = 1;

interface Expired {
  readonly won: LeadershipWon;
  readonly endedAtMs: number;
}

/**
 * L4: an expiring handle's signal aborts a full stop budget before the next grant, so that work can
 * stop in time. Clients that were frozen while leading are exempt.
 */
export class StopBudget implements StormChecker {
  readonly ids = ['L4'] as const;
  readonly wants: readonly StormEvent['type'][] = HOLDER_EVENTS;
  readonly #context: HistoryContext;
  readonly #clients = new ClientIncarnations();
  /** The held grants by token, each with how often its client had been frozen when it won. */
  readonly #leading = new Map<bigint, { readonly won: LeadershipWon; readonly freezes: number }>();
  /** The last expired handle of each election. */
  readonly #expired = new Map<string, Expired>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    this.#clients.follow(event);
    if (event.type === 'leadership-won') {
      const freezes = this.#clients.freezes(event.client);
      this.#leading.set(event.token, { won: event, freezes });
    } else if (event.type === 'leadership-ended') this.#onEnded(event);
  }

  afterEntry(entry: CanonicalEntry): void {
    for (const event of entry.events) {
      if (event.type === 'granted') this.#onGranted(entry, event.leader);
    }
  }

  #onEnded({ client, token, reason }: LeadershipEnded): void {
    const leading = this.#leading.get(token);
    this.#leading.delete(token);
    if (leading === undefined || reason !== 'expired' || !this.#clients.canAct(client)) return;
    if (leading.freezes !== this.#clients.freezes(client)) return;
    const endedAtMs = this.#context.probe.trueMs;
    this.#expired.set(leading.won.election, { won: leading.won, endedAtMs });
  }

  #onGranted(
    { appliedAtMs }: CanonicalEntry,
    { election, token }: { readonly election: string; readonly token: bigint },
  ): void {
    const expired = this.#expired.get(election);
    if (expired === undefined) return;
    const { won, endedAtMs } = expired;
    const ended = this.#context.log.elections.grantOf(won.token)?.ended;
    // Shared grants do not replace each other.
    if (ended === undefined) return;
    this.#expired.delete(election);
    // A grant that its holder released may be replaced immediately.
    if (ended.reason !== 'lease-expired') return;
    const graceMs = this.#context.log.leases.getLiveOrEnded(won.lease as LeaseId)?.graceMs;
    const neededMs = stopBudgetMs(graceMs ?? won.ttlMs) / FASTEST_CLOCK - GRAIN_MS;
    const hadMs = appliedAtMs - endedAtMs;
    if (hadMs >= neededMs) return;
    const passed =
      `${election} passed from token ${won.token} ` + `to ${token} at ${formatTime(appliedAtMs)}`;
    const late = `${won.client} was told to stop only ${hadMs.toFixed(1)} ms earlier`;
    this.#context.broken('L4', `${passed}; ${late}, but needs ${neededMs.toFixed(1)} ms`);
  }
}

/** A fast clock shortens the holder's stop budget by this factor. */
const FASTEST_CLOCK = 1 + CLOCK_RATE_BOUND;

/**
 * Checks invariant L10: a client starts to lead only after an applied log entry has made it the
 * holder (K-044).
 */
export function winsGranted({ log, probe, broken }: HistoryContext): StormChecker {
  const onWon = ({ client, election, token, holder, lease }: LeadershipWon): void => {
    const grant = log.elections.grantOf(token);
    const isSame =
      grant?.election === election && grant.campaignId === holder && grant.lease === lease;
    if (isSame) return;
    const what = `${client} won ${election} with token ${token} (${formatTime(probe.trueMs)})`;
    if (grant === undefined) {
      broken('L10', `${what}, which no applied entry has granted`);
      return;
    }
    const granted = `${grant.election} to ${grant.campaignId} on lease ${grant.lease}`;
    broken('L10', `${what} as ${holder} on lease ${lease}; the log granted it for ${granted}`);
  };

  return {
    ids: ['L10'],
    wants: ['leadership-won'],
    observe: (event) => {
      if (event.type === 'leadership-won') onWon(event);
    },
  };
}
