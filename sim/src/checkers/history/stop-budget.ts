import type { LeaseId } from '@raftd/protocol';
import { CLOCK_RATE_BOUND } from '../../kernel/clock-rate-bound.js';
import type { LeadershipEnded, LeadershipWon, StormEvent } from '../../harnesses/storm/events.js';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { ClientIncarnations } from './client-incarnations.js';
import { at } from './sentence.js';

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
export class StopBudget implements StormChecker, EntryReader {
  readonly ids = ['L4'] as const;
  readonly wants = [
    'client-started',
    'client-killed',
    'client-frozen',
    'client-thawed',
    'leadership-won',
    'leadership-ended',
  ] as const;
  readonly finish: () => void = nothingLeft;
  readonly #context: HistoryContext;
  readonly #lives = new ClientIncarnations();
  readonly #leading = new Map<bigint, { readonly won: LeadershipWon; readonly freezes: number }>();
  /** The last expired handle of each election. */
  readonly #expired = new Map<string, Expired>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    this.#lives.follow(event);
    if (event.type === 'leadership-won') {
      const freezes = this.#lives.freezes(event.client);
      this.#leading.set(event.token, { won: event, freezes });
    } else if (event.type === 'leadership-ended') this.#onEnded(event);
  }

  onSettled(entry: CanonicalEntry): void {
    for (const event of entry.changes?.events ?? NO_EVENTS) {
      if (event.type === 'granted') this.#onGranted(entry, event.leader);
    }
  }

  #onEnded({ client, token, reason }: LeadershipEnded): void {
    const leading = this.#leading.get(token);
    this.#leading.delete(token);
    if (leading === undefined || reason !== 'expired' || !this.#lives.canAct(client)) return;
    if (leading.freezes !== this.#lives.freezes(client)) return;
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
    const graceMs = this.#context.log.leases.ever(won.lease as LeaseId)?.graceMs;
    const neededMs = stopBudgetMs(graceMs ?? won.ttlMs) / FASTEST_CLOCK - GRAIN_MS;
    const hadMs = appliedAtMs - endedAtMs;
    if (hadMs >= neededMs) return;
    const passed = `${election} passed from token ${won.token} to ${token} at ${at(appliedAtMs)}`;
    const late = `${won.client} was told to stop only ${hadMs.toFixed(1)} ms earlier`;
    this.#context.broken('L4', `${passed}; ${late}, but needs ${neededMs.toFixed(1)} ms`);
  }
}

/** A fast clock shortens the holder's stop budget by this factor. */
const FASTEST_CLOCK = 1 + CLOCK_RATE_BOUND;

const NO_EVENTS = [] as const;
