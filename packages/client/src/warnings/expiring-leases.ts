import type { ClientPorts, Clock } from '../base/ports.js';
import { warnLimited } from './unhandled-errors.js';

/** One outage can cost a lease and also the next one, whose answer it delays. */
const EXPIRIES_REPORTED = 4;
/** Covers the pause before a worker asks for its next lease. */
const NEXT_LEASE_MS = 10_000;

const MESSAGE =
  'the leases of this worker keep expiring soon after they are granted, which stops its work; ' +
  'its event loop blocks, or the cluster answers too slowly: remove the cause, or raise ttlMs ' +
  '(and graceMs, if it is set)';

/** The latest series of expiries for each client, which is identified by its clock. */
const series = new WeakMap<Clock, { readonly count: number; readonly lastMs: number }>();

/**
 * Warns if one lease after another expires. Work that campaigns again by itself reports no error
 * for that, and the answers in between keep it from counting as an outage.
 */
export function noteExpiry(
  { clock, log }: Pick<ClientPorts, 'clock' | 'log'>,
  { acknowledgedAtMs, ttlMs }: { readonly acknowledgedAtMs: number; readonly ttlMs: number },
): void {
  const earlier = series.get(clock) ?? { count: 0, lastMs: Number.NEGATIVE_INFINITY };
  // Leases that expire together count once.
  if (acknowledgedAtMs < earlier.lastMs) return;
  const count = acknowledgedAtMs - earlier.lastMs < ttlMs + NEXT_LEASE_MS ? earlier.count + 1 : 1;
  series.set(clock, { count, lastMs: clock.monotonicMs() });
  if (count !== EXPIRIES_REPORTED) return;
  log.warn({ event: 'leases_expiring', ttlMs }, MESSAGE);
  warnLimited(clock, 'RAFTD_LEASES_EXPIRING', MESSAGE);
}
