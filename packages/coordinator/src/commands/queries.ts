import { assertNever } from '../assert.js';
import type { Principal } from '../auth/records.js';
import type { Rights } from '../auth/rights.js';
import { listedPrefixes } from '../auth/rules.js';
import { campaignState } from '../elections/elections.js';
import { leaderRecordOf } from '../elections/grants.js';
import { historyOf } from '../elections/history.js';
import { answerEtcdQuery } from '../etcd/queries.js';
import type { ChangeHistory } from '../etcd/types.js';
import { type Cursors, formatCursor, parseCursor, type Position } from '../keys/cursors.js';
import { liveGrants } from '../leases/leases.js';
import { electionRecordBytes, leaseRecordBytes, recordBytes } from '../state/sizes.js';
import type { Election, KeyTable, Lease, State } from '../state/state.js';
import type { HolderRecord, KeyRecord, LeaderRecord } from '../types.js';
import type { Query } from './commands.js';
import type { ElectionRecord, LeaseRecord, QueryResult } from './results.js';

/** Maximum number of items per page. */
const PAGE_ITEMS_MAX = 10_000;

/**
 * A page ends once its records total this many bytes, so that it fits in one network frame even if
 * the last record has the largest allowed value.
 */
const PAGE_BYTES_MAX = 1024 * 1024;

/**
 * Answers a query from `state`. `changes` is needed to read past revisions. `principal` only
 * filters the results of listings; the caller must check that the query is permitted.
 */
export function answerQuery(
  state: State,
  cursors: Cursors,
  query: Query,
  changes?: ChangeHistory,
  principal?: Principal,
): QueryResult {
  const { revision, auth } = state;
  const rights = auth.record.enabled ? auth.rightsOf(principal) : undefined;
  switch (query.type) {
    case 'auth-show':
      return {
        type: 'auth-show',
        revision,
        user: principal?.user,
        auth: auth.shownTo(rights, query.details),
      };
    case 'get':
      return { type: 'get', revision, record: state.keys.get(query.key) };
    case 'range':
      return page(state, cursors, state.keys, { ...query, revision });
    case 'range-next':
      return nextPage(state, cursors, query.cursor);
    case 'etcd-read':
    case 'etcd-status':
    case 'etcd-lease-keys':
    case 'etcd-leases':
      return answerEtcdQuery(state, query, changes);
    case 'lease-show': {
      const lease = state.leases.get(query.lease);
      const record = lease === undefined ? undefined : leaseRecord(state, lease);
      return { type: 'lease-show', revision, lease: record };
    }
    case 'lease-list':
      return { type: 'lease-list', revision, ...listLeases(state, query.limit) };
    case 'election-show': {
      const election = state.elections.get(query.election);
      const record = election === undefined ? undefined : electionRecord(election);
      return { type: 'election-show', revision, election: record };
    }
    case 'election-list':
      return { type: 'election-list', revision, ...listElections(state, query, rights) };
    case 'campaign-show': {
      const election = state.elections.get(query.election);
      return { type: 'campaign-show', revision, state: campaignState(election, query.campaignId) };
    }
    case 'election-history': {
      const election = state.elections.get(query.election);
      const limits = { items: itemLimit(query.limit), bytes: PAGE_BYTES_MAX };
      const history = election === undefined ? undefined : historyOf(election, limits);
      return { type: 'election-history', revision, history };
    }
    /* v8 ignore next */
    default:
      return assertNever(query);
  }
}

/**
 * Reads one page of a range. If more pages follow, keeps the current version of the key table, so
 * that they are read at the same revision.
 */
function page(state: State, cursors: Cursors, keys: KeyTable, from: Position): QueryResult {
  const { revision, others = [] } = from;
  const limit = itemLimit(from.limit);
  const records: KeyRecord[] = [];
  let bytes = 0;
  for (const [at, { start, end }] of [from, ...others].entries()) {
    for (const [key, record] of keys.entries(start)) {
      if (end !== undefined && key >= end) break;
      if (records.length >= limit || bytes >= PAGE_BYTES_MAX) {
        cursors.pin(revision, keys, state.clusterTimeMs);
        const cursor = formatCursor({ revision, start: key, end, limit, others: others.slice(at) });
        return { type: 'range', revision, records, cursor };
      }
      records.push(record);
      bytes += recordBytes(record);
    }
  }
  return { type: 'range', revision, records, cursor: undefined };
}

function nextPage(state: State, cursors: Cursors, cursor: string): QueryResult {
  const from = parseCursor(cursor);
  if (from === undefined) return { type: 'cursor-expired' };
  const pinned = cursors.keysAt(from.revision, state.clusterTimeMs);
  const keys = pinned ?? (from.revision === state.revision ? state.keys : undefined);
  return keys === undefined ? { type: 'cursor-expired' } : page(state, cursors, keys, from);
}

function leaseRecord(state: State, lease: Lease): LeaseRecord {
  return {
    lease: lease.id,
    ttlMs: lease.ttlMs,
    remainingMs: lease.expiresAtMs - state.clusterTimeMs,
    attempt: lease.attempt,
    ending: lease.ending,
    keys: lease.keys.size,
    grants: liveGrants(state, lease),
  };
}

function listLeases(
  state: State,
  limit: number,
): { readonly leases: readonly LeaseRecord[]; readonly more: boolean } {
  const { items, more } = firstPage(state.leases.values(), limit, (lease) => {
    const record = leaseRecord(state, lease);
    return { record, bytes: leaseRecordBytes(record) };
  });
  return { leases: items, more };
}

function electionRecord(election: Election): ElectionRecord {
  const { name, grants, settings } = election;
  const leader = leaderRecordOf(election);
  const queue = Array.from(election.queue.values(), (waiting, index) => {
    const { candidate, campaignId, lease, shared } = waiting;
    return { candidate, campaignId, lease, position: index + 1, shared };
  });
  const paused = election.pause !== undefined;
  const holders = Array.from(grants.values(), (grant) => holderRecord(grant.leader));
  return { election: name, leader, holders, queue, paused, settings };
}

/** Describes a holder without its metadata, so that thousands of holders fit in one reply. */
function holderRecord(leader: LeaderRecord): HolderRecord {
  const { candidate, holder, lease, token, grantedAtMs, grantedAtWallMs, ending } = leader;
  return { candidate, holder, lease, token, grantedAtMs, grantedAtWallMs, ending };
}

function listElections(
  state: State,
  query: Extract<Query, { readonly type: 'election-list' }>,
  rights: Rights | undefined,
): { readonly elections: readonly ElectionRecord[]; readonly more: boolean } {
  const listed = electionsAfter(state, listedPrefixes(rights, query.prefix), query.after).filter(
    ({ name }) => rights?.has('observe', name) ?? true,
  );
  const { items, more } = firstPage(listed, query.limit, (election) => {
    const record = electionRecord(election);
    return { record, bytes: electionRecordBytes(record) };
  });
  return { elections: items, more };
}

function* electionsAfter(
  state: State,
  prefixes: readonly string[],
  after = '',
): Generator<Election, void, undefined> {
  for (const prefix of prefixes) {
    for (const election of state.electionNames.values(after > prefix ? after : prefix)) {
      if (!election.name.startsWith(prefix)) break;
      if (election.name !== after) yield election;
    }
  }
}

/** Returns items up to the count and byte limits. An oversized item is returned alone. */
function firstPage<T, R>(
  all: Iterable<T>,
  limit: number,
  describe: (one: T) => { readonly record: R; readonly bytes: number },
): { readonly items: readonly R[]; readonly more: boolean } {
  const max = itemLimit(limit);
  const items: R[] = [];
  let pageBytes = 0;
  for (const one of all) {
    if (items.length >= max) return { items, more: true };
    const { record, bytes } = describe(one);
    pageBytes += bytes;
    if (items.length > 0 && pageBytes > PAGE_BYTES_MAX) return { items, more: true };
    items.push(record);
  }
  return { items, more: false };
}

/**
 * Caps the requested page size at PAGE_ITEMS_MAX. Returns PAGE_ITEMS_MAX if the size is zero or
 * invalid.
 */
function itemLimit(limit: number): number {
  const isValidLimit = Number.isSafeInteger(limit) && limit > 0;
  return isValidLimit ? Math.min(limit, PAGE_ITEMS_MAX) : PAGE_ITEMS_MAX;
}
