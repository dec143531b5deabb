import type { Election, LeaderRecord, State } from '@raftd/coordinator';
import type { ElectionDetail, ElectionRow, Holder, Page } from '@raftd/dashboard';
import { scan } from '../scan.js';
import { mayObserve } from '../viewer.js';
import { type ListQuery, PAGE_ROWS } from './list-query.js';

/**
 * Lists the elections whose name or oldest holder's name contains the search text, ignoring case.
 */
export function listElections(query: ListQuery): Promise<Page<ElectionRow>> {
  const { state, viewer, from } = query;
  const search = query.search.toLowerCase();
  const matches = (text = ''): boolean => text.toLowerCase().includes(search);
  return scan(state.electionNames, { prefix: '', from, limit: PAGE_ROWS }, (election) => {
    const isMatch = matches(election.name) || matches(oldestHolder(election));
    return isMatch && mayObserve(viewer, election.name) ? electionRow(state, election) : undefined;
  });
}

export function electionDetail({ state, viewer }: ListQuery, name: string): ElectionDetail | null {
  const election = state.elections.get(name);
  if (election === undefined || !mayObserve(viewer, name)) return null;
  const queue = first(election.queue.values(), PAGE_ROWS).map(({ candidate }) => candidate);
  return { ...electionRow(state, election, PAGE_ROWS), queue };
}

export function electionRow(state: State, election: Election, holdersMax = 1): ElectionRow {
  const { name, grants, queue, pause, refusedWrites } = election;
  return {
    name,
    holders: first(grants.values(), holdersMax).map(({ leader }) => holderOf(state, leader)),
    holderCount: grants.size,
    queueLength: queue.size,
    paused: pause !== undefined,
    refusedWrites,
  };
}

function oldestHolder(election: Election | undefined): string | undefined {
  return election?.grants.first?.leader.candidate;
}

function holderOf(state: State, leader: LeaderRecord): Holder {
  const { ttlMs = 0, expiresAtMs = 0 } = state.leases.get(leader.lease) ?? {};
  const { candidate, token, grantedAtWallMs: sinceMs, ending } = leader;
  const remainingMs = Math.max(0, expiresAtMs - state.clusterTimeMs);
  return { candidate, token: String(token), sinceMs, ttlMs, remainingMs, ending };
}

function first<T>(items: Iterable<T>, count: number): T[] {
  const taken: T[] = [];
  for (const item of items) if (taken.push(item) >= count) break;
  return taken;
}
