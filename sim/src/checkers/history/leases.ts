import type { ByteString, ChangeEvent, LeaseId } from '@raftd/protocol';
import { hasUnboundedClocks } from '../../harnesses/storm/plan.js';
import { CLOCK_RATE_BOUND } from '../../kernel/clock.js';
import type { HistoryContext } from './canonical-log.js';
import { formatTime, type CanonicalEntry, nameEntry, type StormChecker } from './checker.js';
import type { GrantState } from './election-table.js';
import type { EndedLease, ExpectedRenewal } from './lease-table.js';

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
export function renewalsHonored(context: HistoryContext): StormChecker {
  const { log } = context;
  return {
    ids: ['L6', 'L7', 'L8'],
    onEntry: (entry) => {
      if (entry.logged?.command.type !== 'expire-leases') return;
      for (const event of entry.events) {
        const id = leaseThatLost(context, event);
        if (id !== undefined) checkExpiry(context, entry, id);
      }
      // A lease without keys or campaigns ends without an event.
      for (const id of entry.leasesGone) checkExpiry(context, entry, id);
    },
    afterEntry: (entry) => {
      const { result } = entry;
      if (result.type !== 'lease-renew') return;
      log.leases.renewedByLastEntry.forEach((expected, position) => {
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
  const what = `${nameEntry(entry)} expired lease ${id}`;
  const named = command.leases.find(({ lease: other }) => other === id);
  if (named === undefined) {
    broken('L6', `${what}, which the entry does not list`);
  } else if (named.renewals !== lease.renewals) {
    const seen = `as proposed by a leader that had seen ${named.renewals} renewals`;
    const since =
      `entry ${lease.expirySetByIndex} has since ` +
      `renewed it (${formatTime(lease.expirySetAtMs)})`;
    broken('L6', `${what} ${seen}; ${since}, for a total of ${lease.renewals} renewals`);
  } else if (entry.clusterTimeMs < lease.expiresAtMs) {
    const leftMs = lease.expiresAtMs - entry.clusterTimeMs;
    broken('L7', `${what} with ${leftMs} ms of cluster time left`);
  }
}

/** The state machine's result for one renewal. */
type Told = Extract<CanonicalEntry['result'], { readonly type: 'lease-renew' }>['renewals'][number];

function checkRenewal(
  { log, broken }: HistoryContext,
  entry: CanonicalEntry,
  expected: ExpectedRenewal,
  told: Told,
): void {
  const { id, attempt } = expected;
  const isFound = told.outcome === 'renewed';
  if (isFound === expected.isAlive && (!isFound || told.applied === expected.isApplied)) return;
  const what = `renewal ${attempt} of lease ${id}, ${nameEntry(entry)},`;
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

/** Checks that a renewal's result lists exactly the grants that the lease holds. */
function checkNamed({ log, broken }: HistoryContext, entry: CanonicalEntry, told: Told): void {
  const lease = told.outcome === 'renewed' ? log.leases.get(told.lease) : undefined;
  if (told.outcome !== 'renewed' || lease === undefined) return;
  const what = `${nameEntry(entry)}, a renewal of ${lease.id},`;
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

function endedWhen({ reason, index, endedAtMs }: EndedLease): string {
  return `that was ${reason} by entry ${index} (${formatTime(endedAtMs)})`;
}

/**
 * L14: a command for an ended lease does not affect a later one with its id, and the holder of the
 * ended lease stops relying on it within a TTL.
 */
export function leaseInstancesIsolated({
  log,
  probe,
  profile,
  broken,
}: HistoryContext): StormChecker {
  /** When each lease ended, by its id and TTL. */
  const endedAtMs = new Map<string, number>();
  return {
    ids: ['L14'],
    onEntry: (entry) => {
      const { logged, result, isRepeat } = entry;
      if (logged?.stamp === undefined || isRepeat || result.type === 'refused') return;
      const { command } = logged;
      if (command.type === 'lease-grant' || command.type === 'lease-renew') return;
      for (const { lease } of command.instances ?? []) {
        if (log.leases.targetOf(command, lease) === log.leases.get(lease)) continue;
        broken('L14', `${nameEntry(entry)} applied ${command.type} to a later lease ${lease}`);
      }
    },
    afterEntry: () => {
      for (const { lease, endedAtMs: atMs } of log.leases.endedByLastEntry)
        endedAtMs.set(`${lease.id}/${lease.ttlMs}`, atMs);
    },
    onCalled: ({ client, call }) => {
      if (call.type !== 'rely-on-lease' || hasUnboundedClocks(profile)) return;
      const atMs = endedAtMs.get(`${call.lease}/${call.ttlMs}`);
      if (atMs === undefined || probe.trueMs <= atMs + call.ttlMs) return;
      const ended = `more than its TTL of ${call.ttlMs} ms after it ended (${formatTime(atMs)})`;
      broken('L14', `${client} holds lease ${call.lease} at ${formatTime(probe.trueMs)}, ${ended}`);
    },
  };
}

/** The start of the liveness phase, in cluster time and on the simulator's clock. */
interface Since {
  readonly clusterTimeMs: number;
  readonly trueMs: number;
}

/**
 * A lease must be removed within this many election timeouts after its deadline, measured in
 * cluster time (the leader's time, stored in each log entry).
 */
const SLACK_TIMEOUTS = 20;

/**
 * L11: in the liveness phase, an unrenewed lease and its keys are removed soon after the TTL, in
 * both cluster time and true time, regardless of leader changes.
 */
export function unrenewedLeasesExpire({
  log,
  probe,
  profile,
  broken,
}: HistoryContext): StormChecker {
  const slackMs = SLACK_TIMEOUTS * profile.electionTimeoutMs + 2 * profile.slowMs;
  const slowestRate = 1 - CLOCK_RATE_BOUND * Math.max(0, ...profile.nodeSkews.map((one) => -one));
  /** The cluster time and true time of the first entry in the liveness phase. */
  let since: Since | undefined;
  let isLiveness = false;
  const checkKeys = keysOfEnded({ log, broken });

  const check = (entry: CanonicalEntry, { clusterTimeMs, trueMs }: Since): void => {
    if (entry.appliedAtMs <= trueMs + slackMs) return;
    for (const lease of log.leases.live()) {
      const overdueMs = entry.clusterTimeMs - Math.max(lease.expiresAtMs, clusterTimeMs);
      if (overdueMs <= slackMs) continue;
      const still = `but still exists after ${nameEntry(entry)}`;
      const what = `lease ${lease.id} expired at cluster time ${lease.expiresAtMs} ms`;
      broken('L11', `${what} ${still}, stamped ${entry.clusterTimeMs} ms`);
    }
    checkTrueTime(entry.appliedAtMs, trueMs);
  };

  const checkTrueTime = (nowMs: number, sinceMs: number): void => {
    for (const lease of log.leases.live()) {
      const aliveMs = nowMs - Math.max(lease.expirySetAtMs, sinceMs);
      if (aliveMs <= lease.ttlMs / slowestRate + slackMs) continue;
      const what = `lease ${lease.id} of ${lease.ttlMs} ms was last renewed at`;
      const still = `${formatTime(lease.expirySetAtMs)} and still exists at ${formatTime(nowMs)}`;
      broken('L11', `${what} ${still}, ${aliveMs.toFixed(0)} ms later`);
    }
  };

  return {
    ids: ['L11'],
    wants: ['phase'],
    observe: (event) => {
      if (event.type === 'phase' && event.phase === 'liveness') isLiveness = true;
    },
    // Also check at the end, because a leader that ignores its leases proposes no entry.
    finish: () => {
      if (since !== undefined) checkTrueTime(probe.trueMs, since.trueMs);
    },
    afterEntry: (entry) => {
      checkKeys(entry);
      if (!isLiveness) return;
      since ??= { clusterTimeMs: entry.clusterTimeMs, trueMs: entry.appliedAtMs };
      check(entry, since);
    },
  };
}

/** A key must be deleted with the lease of its last put, and with no other. */
function keysOfEnded({
  log,
  broken,
}: Pick<HistoryContext, 'log' | 'broken'>): (entry: CanonicalEntry) => void {
  const checkLeft = (entry: CanonicalEntry, ended: LeaseId): void => {
    for (const key of log.keys.keysIn('', undefined)) {
      if (log.keys.current(key)?.record?.lease !== ended) continue;
      const what = `${nameEntry(entry)} ended lease ${ended}`;
      broken('L11', `${what} but did not delete its key ${key}`);
    }
  };

  const checkTaken = (entry: CanonicalEntry, key: ByteString): void => {
    const before = log.keys.versions(key).at(-2)?.record;
    if (log.leases.endedByLastEntry.some(({ lease }) => lease.id === before?.lease)) return;
    const ended = log.leases.endedByLastEntry.map(({ lease }) => lease.id).join(' and ');
    const what = `${nameEntry(entry)} ended lease ${ended || 'none'}`;
    const bound =
      before?.lease === undefined ? 'not attached to a lease' : `attached to lease ${before.lease}`;
    broken('L11', `${what} and deleted ${key}, which was ${bound}`);
  };

  return (entry) => {
    for (const { lease } of log.leases.endedByLastEntry) checkLeft(entry, lease.id);
    for (const event of entry.events) {
      if (event.type === 'delete' && event.reason !== 'user') checkTaken(entry, event.key);
    }
  };
}

/** Checks invariant C1: the lease of every current holder of a leadership or lock still exists. */
export function holdersHaveLeases({ log, broken }: HistoryContext): StormChecker {
  const check = (index: number, { election, campaignId, token, lease }: GrantState): void => {
    if (log.leases.get(lease) !== undefined) return;
    const ended = log.leases.ended(lease);
    const why =
      ended === undefined ? 'was never granted' : `${ended.reason} at entry ${ended.index}`;
    const who = `${campaignId} holds ${election} with token ${token}`;
    broken('C1', `after entry ${index} ${who}, but its lease ${lease} ${why}`);
  };

  return {
    ids: ['C1'],
    afterEntry: ({ index, changes }) => {
      if (changes === undefined && log.leases.endedByLastEntry.length === 0) return;
      for (const { grants } of log.elections.all()) {
        for (const grant of grants.values()) check(index, grant);
      }
    },
  };
}
