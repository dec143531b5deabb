import type { ChangeEvent, LeaseId } from '@raftd/protocol';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { at } from './sentence.js';

/**
 * Checks three lease invariants:
 * - L6: an expiry has no effect if the lease was renewed after the leader proposed the expiry.
 * - L7: only a closed connection shortens a lease. A renewal numbered higher than all earlier ones
 *   extends the lease. The reply lists every leadership and lock that the lease holds.
 * - L8: a renewal never revives an ended lease, and a duplicate or out-of-order renewal extends
 *   nothing. The reply lists no leadership or lock that has ended.
 *
 * Clients rely on that list. A holder stops if its lock is missing from the list, and keeps
 * working if the list still has a lock that has ended.
 */
export function leasesKept(context: HistoryContext): StormChecker & EntryReader {
  const { log } = context;
  return {
    ids: ['L6', 'L7', 'L8'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onEntry: (entry) => {
      if (entry.logged?.command.type !== 'expire-leases') return;
      for (const event of entry.changes?.events ?? NO_EVENTS) {
        const id = leaseThatLost(context, event);
        if (id !== undefined) checkExpiry(context, entry, id);
      }
      // A lease without keys or campaigns ends without an event.
      for (const id of entry.leasesGone) checkExpiry(context, entry, id);
    },
    onSettled: (entry) => {
      const { result } = entry;
      if (result.type !== 'lease-renew') return;
      log.leases.renewedNow.forEach((expected, position) => {
        const told = result.renewals[position];
        if (told === undefined) {
          const which = `renewal ${expected.attempt} of lease ${expected.id}`;
          context.broken('L7', `entry ${entry.index} returned no result for ${which}`);
          return;
        }
        checkRenewal(context, entry, expected, told);
        checkNamed(context, entry, told);
      });
    },
  };
}

const NO_EVENTS = [] as const;

/** Returns the lease whose expiry caused this event, if any. */
function leaseThatLost({ log }: HistoryContext, event: ChangeEvent): LeaseId | undefined {
  switch (event.type) {
    case 'ended':
      return event.lease;
    case 'left':
      return log.elections.get(event.election)?.queue.get(event.campaignId)?.lease;
    case 'delete':
      return log.keys.current(event.key)?.record?.lease;
    default:
      return undefined;
  }
}

function checkExpiry({ log, broken }: HistoryContext, entry: CanonicalEntry, id: LeaseId): void {
  const lease = log.leases.get(id);
  const command = entry.logged?.command;
  if (lease === undefined || command?.type !== 'expire-leases') return;
  const what = `entry ${entry.index} (${at(entry.appliedAtMs)}) expired lease ${id}`;
  const named = command.leases.find(({ lease: other }) => other === id);
  if (named === undefined) {
    broken('L6', `${what}, which the entry does not list`);
  } else if (named.renewals !== lease.renewals) {
    const seen = `as proposed by a leader that had seen ${named.renewals} renewals`;
    const since = `entry ${lease.movedBy} has since renewed it (${at(lease.movedAtMs)})`;
    broken('L6', `${what} ${seen}; ${since}, for a total of ${lease.renewals} renewals`);
  } else if (entry.clusterTimeMs < lease.expiresAtMs) {
    const leftMs = lease.expiresAtMs - entry.clusterTimeMs;
    broken('L7', `${what} with ${leftMs} ms of cluster time left`);
  }
}

type Told = Extract<CanonicalEntry['result'], { readonly type: 'lease-renew' }>['renewals'][number];
type Expected = HistoryContext['log']['leases']['renewedNow'][number];

function checkRenewal(
  { log, broken }: HistoryContext,
  entry: CanonicalEntry,
  expected: Expected,
  told: Told,
): void {
  const { id, attempt } = expected;
  const isFound = told.outcome === 'renewed';
  if (isFound === expected.isAlive && (!isFound || told.applied === expected.isApplied)) return;
  const where = `entry ${entry.index} (${at(entry.appliedAtMs)})`;
  const what = `renewal ${attempt} of lease ${id}, ${where},`;
  if (told.outcome === 'not-found') {
    const left = `it is valid until cluster time ${log.leases.get(id)?.expiresAtMs ?? 0} ms`;
    broken('L6', `${what} returned not-found; ${left}`);
    return;
  }
  if (!expected.isAlive) {
    const ended = log.leases.ended(id);
    const when = ended === undefined ? 'that was never granted' : endedWhen(ended);
    broken('L8', `${what} found a lease ${when}: a renewal must not restore a lease`);
  } else if (told.applied) {
    broken('L8', `${what} was reported as extending the lease, but must not extend it`);
  } else {
    broken('L7', `${what} is the latest attempt, but did not extend the lease`);
  }
}

function checkNamed({ log, broken }: HistoryContext, entry: CanonicalEntry, told: Told): void {
  const lease = told.outcome === 'renewed' ? log.leases.get(told.lease) : undefined;
  if (told.outcome !== 'renewed' || lease === undefined) return;
  const what = `entry ${entry.index} (${at(entry.appliedAtMs)}), a renewal of ${lease.id},`;
  const unnamed = new Set(lease.grants);
  for (const { campaignId, token, ending } of told.grants) {
    const grant = log.elections.grantOf(token);
    const isLive = unnamed.delete(campaignId) && grant?.campaignId === campaignId;
    if (isLive && ending === grant.isEnding) continue;
    const how = ending ? 'ending' : 'live';
    broken('L8', `${what} wrongly reported the grant with token ${token} as ${how}`);
  }
  for (const id of unnamed)
    broken('L7', `${what} did not report ${id}, which holds a grant on that lease`);
}

function endedWhen({
  reason,
  index,
  endedAtMs,
}: {
  readonly reason: string;
  readonly index: number;
  readonly endedAtMs: number;
}): string {
  return `that was ${reason} by entry ${index} (${at(endedAtMs)})`;
}
