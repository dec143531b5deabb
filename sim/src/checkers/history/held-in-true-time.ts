import type { LeadershipEnded, LeadershipWon, StormEvent } from '../../harnesses/storm/events.js';
import type { EntryReader } from './canonical-log.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { ClientIncarnations } from './client-incarnations.js';
import type { GrantState } from './election-table.js';
import { at } from './sentence.js';

interface Handle {
  readonly won: LeadershipWon;
  readonly wonAtMs: number;
  /** Set once the client knows that the grant has ended. */
  end: { readonly reason: string; readonly atMs: number } | undefined;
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
export class HeldInTrueTime implements StormChecker, EntryReader {
  readonly ids = ['L4'] as const;
  readonly wants = [
    'client-started',
    'client-killed',
    'client-frozen',
    'client-thawed',
    'leadership-won',
    'leadership-ended',
  ] as const;
  readonly #context: HistoryContext;
  readonly #lives = new ClientIncarnations();
  /** The handles of running clients, by token. */
  readonly #handles = new Map<bigint, Handle>();

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'client-started':
      case 'client-killed':
        this.#lives.follow(event);
        return this.#forget(event.client);
      case 'client-frozen':
        return this.#lives.follow(event);
      case 'client-thawed':
        this.#lives.follow(event);
        return this.#askAll(({ won }) => won.client === event.client);
      case 'leadership-won':
        return this.#onWon(event);
      case 'leadership-ended':
        return this.#onEnded(event);
      default:
    }
  }

  /** Checks right after a grant is applied, which is when the new holder may first act. */
  onSettled(entry: Parameters<NonNullable<EntryReader['onSettled']>>[0]): void {
    for (const event of entry.changes?.events ?? NO_EVENTS) {
      if (event.type !== 'granted') continue;
      const { election } = event.leader;
      this.#askAll(({ won }) => won.election === election);
    }
  }

  finish(): void {
    this.#askAll(() => true);
  }

  #onWon(won: LeadershipWon): void {
    const handle: Handle = { won, wonAtMs: this.#nowMs, end: undefined };
    this.#handles.set(won.token, handle);
    this.#ask(handle);
    if (won.permits !== undefined) this.#count(won, won.permits);
  }

  /** Checks the number of permits that clients expect, regardless of the stored setting. */
  #count({ election, token, client }: LeadershipWon, permits: number): void {
    const holders = [...this.#handles.values()].filter(({ won, end }) => {
      const isOther = won.election !== election || end !== undefined;
      return !isOther && this.#lives.canAct(won.client) && !this.#mayOverlap(won.token);
    });
    if (holders.length <= permits) return;
    const held = holders.filter(({ won }) => won.isHeld());
    if (held.length <= permits) return;
    const what = `${client} got ${election} with token ${token} at ${at(this.#nowMs)}`;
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
    this.#ask(handle);
  }

  #askAll(concerns: (handle: Handle) => boolean): void {
    for (const handle of this.#handles.values()) if (concerns(handle)) this.#ask(handle);
  }

  #ask(handle: Handle): void {
    const { won, end } = handle;
    const { client, election, token } = won;
    const newer = this.#newerThan(election, token);
    if ((newer === undefined && end === undefined) || !this.#lives.canAct(client)) return;
    if (won.isHeld()) {
      if (end !== undefined) this.#revived(client, election, token, end);
      else if (newer !== undefined) this.#broken(client, election, token, newer);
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

  #mayOverlap(token: bigint): boolean {
    const ended = this.#context.log.elections.grantOf(token)?.ended;
    return ended !== undefined && this.#nowMs < ended.endedAtMs + ended.overlapMs;
  }

  #broken(client: string, election: string, token: bigint, newer: GrantState): void {
    const still = `${client} still holds ${election} with token ${token} at ${at(this.#nowMs)}`;
    const given = `the cluster has given it to ${newer.campaignId} with token ${newer.token}`;
    this.#context.broken('L4', `${still}; ${given} at ${at(newer.grantedAtMs)}`);
  }

  #revived(
    client: string,
    election: string,
    token: bigint,
    end: { readonly reason: string; readonly atMs: number },
  ): void {
    const again = `${client} holds ${election} with token ${token} again at ${at(this.#nowMs)}`;
    const over = `it had already ended (${end.reason}) at ${at(end.atMs)}`;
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

const NO_EVENTS = [] as const;
