import type { ByteString, LeaseId } from '@raftd/protocol';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { at } from './sentence.js';
import { CLOCK_RATE_BOUND } from '../../kernel/clock-rate-bound.js';

interface Since {
  readonly clusterTimeMs: number;
  readonly trueMs: number;
}

/**
 * A lease must be removed within this many election timeouts after its deadline, measured in
 * cluster time (the leader's time, stored in each log entry).
 */
const SLACK_TIMEOUTS = 20;

const NO_EVENTS = [] as const;

/**
 * L11: in the liveness phase, an unrenewed lease and its keys are removed soon after the TTL, in
 * both cluster time and true time, regardless of leader changes.
 */
export function leaseFrees({
  log,
  probe,
  profile,
  broken,
}: HistoryContext): StormChecker & EntryReader {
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
      const still = `but still exists after entry ${entry.index} (${at(entry.appliedAtMs)})`;
      const what = `lease ${lease.id} expired at cluster time ${lease.expiresAtMs} ms`;
      broken('L11', `${what} ${still}, stamped ${entry.clusterTimeMs} ms`);
    }
    checkTrueTime(entry.appliedAtMs, trueMs);
  };

  const checkTrueTime = (nowMs: number, sinceMs: number): void => {
    for (const lease of log.leases.live()) {
      const aliveMs = nowMs - Math.max(lease.movedAtMs, sinceMs);
      if (aliveMs <= lease.ttlMs / slowestRate + slackMs) continue;
      const what = `lease ${lease.id} of ${lease.ttlMs} ms was last renewed at`;
      const still = `${at(lease.movedAtMs)} and still exists at ${at(nowMs)}`;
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
    onSettled: (entry) => {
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
      const what = `entry ${entry.index} (${at(entry.appliedAtMs)}) ended lease ${ended}`;
      broken('L11', `${what} but did not delete its key ${key}`);
    }
  };

  const checkTaken = (entry: CanonicalEntry, key: ByteString): void => {
    const before = log.keys.versions(key).at(-2)?.record;
    if (log.leases.endedNow.some(({ lease }) => lease.id === before?.lease)) return;
    const ended = log.leases.endedNow.map(({ lease }) => lease.id).join(' and ');
    const what = `entry ${entry.index} (${at(entry.appliedAtMs)}) ended lease ${ended || 'none'}`;
    const bound =
      before?.lease === undefined ? 'not attached to a lease' : `attached to lease ${before.lease}`;
    broken('L11', `${what} and deleted ${key}, which was ${bound}`);
  };

  return (entry) => {
    for (const { lease } of log.leases.endedNow) checkLeft(entry, lease.id);
    for (const event of entry.changes?.events ?? NO_EVENTS) {
      if (event.type === 'delete' && event.reason !== 'user') checkTaken(entry, event.key);
    }
  };
}
