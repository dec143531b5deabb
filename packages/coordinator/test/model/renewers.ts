import type { ClientCommand, CommandResult, RenewalResult } from '../../src/index.js';
import { lease } from '../support.js';
import type { NaiveModel } from './naive-model.js';

interface World {
  readonly nowMs: number;
  readonly lastResult: CommandResult | undefined;
  run(model: NaiveModel, client: number, command: ClientCommand): unknown;
  count(what: string): void;
}

/**
 * The two clients that renew the same lease: `own` is the lease's owner, and `foreign` is another
 * client.
 */
export const RENEWERS = ['own', 'foreign'] as const;
type Renewer = (typeof RENEWERS)[number];

interface Sent {
  readonly by: Renewer;
  readonly lease: string;
  readonly attempt: number;
  readonly atMs: number;
}

/**
 * Models each client's own deadline for a lease: the time until which the client assumes that the
 * lease is valid. An applied renewal moves the deadline to one TTL after the renewal was sent,
 * unless the deadline is already later. Renewals may be delayed and reordered, but replies arrive
 * at once.
 */
export class Renewers {
  readonly #pending: Sent[] = [];
  readonly #attempts = new Map<string, number>();
  readonly #untilMs = new Map<string, number>();

  send(world: World, by: Renewer, id: string, jump: number): void {
    const key = `${by} ${id}`;
    const attempt = (this.#attempts.get(key) ?? 0) + 1 + jump;
    this.#attempts.set(key, attempt);
    this.#pending.push({ by, lease: id, attempt, atMs: world.nowMs });
  }

  arrive(world: World, model: NaiveModel, nth: number): void {
    const at = nth % Math.max(1, this.#pending.length);
    const [sent] = this.#pending.splice(at, 1);
    if (sent === undefined) return;
    const { attempt } = sent;
    const renewals = [{ lease: lease(sent.lease), attempt }];
    world.run(model, sent.by === 'own' ? 0 : 1, { type: 'lease-renew', renewals });
    const result = world.lastResult;
    if (result?.type !== 'lease-renew') return;
    for (const renewal of result.renewals) this.#hear(world, sent, renewal);
  }

  #hear(world: World, sent: Sent, result: RenewalResult): void {
    if (result.outcome !== 'renewed') return;
    const key = `${sent.by} ${sent.lease}`;
    this.#attempts.set(key, Math.max(this.#attempts.get(key) ?? 0, result.lastAttempt));
    if (result.applied) {
      const untilMs = sent.atMs + result.ttlMs;
      this.#untilMs.set(key, Math.max(this.#untilMs.get(key) ?? 0, untilMs));
      return;
    }
    if (!result.ending) world.count(`${sent.by} renewal overtaken`);
  }

  /**
   * Forgets how long each client may rely on lease `id`, so that a new lease with the same id does
   * not inherit those times.
   */
  forget(id: string): void {
    for (const by of RENEWERS) this.#untilMs.delete(`${by} ${id}`);
  }

  /**
   * Called when the connection of lease `id` closes. Lowers the time until which each client may
   * rely on the lease to at most `untilMs`, the end of the grace period.
   */
  closed(id: string, untilMs: number): void {
    for (const by of RENEWERS) {
      const key = `${by} ${id}`;
      this.#untilMs.set(key, Math.min(this.#untilMs.get(key) ?? 0, untilMs));
    }
  }

  /** Checks that no client relies on a lease beyond the time at which the lease expires. */
  check(model: NaiveModel): void {
    for (const { id, expiresAtMs } of model.leases) {
      for (const by of RENEWERS) {
        const untilMs = this.#untilMs.get(`${by} ${id}`) ?? 0;
        if (untilMs <= expiresAtMs) continue;
        throw new Error(`${by}: ${id} is believed until ${untilMs}, it ends at ${expiresAtMs}`);
      }
    }
  }
}
