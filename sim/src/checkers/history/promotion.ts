import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import type { ElectionState, GrantState, WaitingState } from './election-table.js';
import { at } from './sentence.js';

/**
 * C5: if a log entry makes room for a new holder in an election, the same entry promotes the first
 * queued candidate whose lease has not expired. No other candidate may win. Nobody wins while the
 * election is paused, or during the lock delay that follows a leadership that ended without a
 * release.
 */
export function promotion({ log, broken }: HistoryContext): StormChecker & EntryReader {
  /** Returns the cluster time left on a lease after `entry`. A grant requires a positive value. */
  const timeLeftMs = (entry: CanonicalEntry, { lease }: Pick<WaitingState, 'lease'>): number => {
    const state = lease === undefined ? undefined : log.leases.get(lease);
    return state === undefined ? 0 : state.expiresAtMs - entry.clusterTimeMs;
  };

  const checkPlace = (entry: CanonicalEntry, election: ElectionState): void => {
    if (election.isPaused || election.delayedSinceMs !== undefined) return;
    // While there are holders, only a change to the election can free a slot.
    if (election.grants.size > 0 && election.settledBy !== entry.index) return;
    for (const waiting of election.queue.values()) {
      const leftMs = timeLeftMs(entry, waiting);
      if (leftMs <= 0) continue;
      if (!hasRoomFor(election, waiting)) return;
      const who = `${waiting.campaignId} waits with ${leftMs} ms left`;
      const free =
        election.grants.size === 0
          ? `${election.name} vacant`
          : `a free permit in ${election.name}`;
      const what = `entry ${entry.index} left ${free} (${at(entry.appliedAtMs)})`;
      broken('C5', `${what} although ${who}: promotion must happen in the same entry`);
    }
  };

  const checkTurn = (entry: CanonicalEntry, election: ElectionState, grant: GrantState): void => {
    const who = `entry ${entry.index} granted ${election.name} to ${grant.campaignId}`;
    const what = `${who} with token ${grant.token} (${at(entry.appliedAtMs)})`;
    if (election.isPaused) broken('C5', `${what} while it was paused`);
    const { delayedSinceMs: sinceMs, lockDelayMs } = election;
    if (sinceMs !== undefined) {
      const early = `${entry.clusterTimeMs - sinceMs} ms after a grant ended without a release`;
      broken('C5', `${what}, ${early}: the lock delay is ${lockDelayMs} ms`);
    }
    const leftMs = timeLeftMs(entry, grant);
    if (leftMs <= 0) broken('C5', `${what}, whose lease expired ${-leftMs} ms earlier`);
    for (const waiting of election.queue.values()) {
      if (waiting.ordinal > grant.ordinal || timeLeftMs(entry, waiting) <= 0) continue;
      broken('C5', `${what}, out of queue order: ${waiting.campaignId} has waited longer`);
    }
  };

  return {
    ids: ['C5'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onSettled: (entry) => {
      // Of the entries without changes, only a renewal can make a skipped candidate eligible.
      const isQuiet = entry.changes === undefined && entry.result.type !== 'lease-renew';
      for (const election of log.elections.all()) {
        if (isQuiet && election.settledBy !== entry.index) continue;
        for (const grant of election.grants.values()) {
          if (grant.index === entry.index) checkTurn(entry, election, grant);
        }
        checkPlace(entry, election);
      }
    },
  };
}

function hasRoomFor({ grants, permits }: ElectionState, { shared }: WaitingState): boolean {
  if (grants.size === 0) return true;
  if (!shared || (permits > 0 && grants.size >= permits)) return false;
  return [...grants.values()].every((grant) => grant.shared);
}
