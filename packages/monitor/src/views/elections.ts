import type { Election, LeaderRecord, State } from '@raftd/coordinator';
import type { ElectionDetail, ElectionRow, Holder, Page, RecoveryPauses } from '@raftd/dashboard';
import { workerIdOf, workerNames } from '@raftd/protocol';
import { pausedByRecovery } from '../recovery-pauses.js';
import { inSlices, scan } from '../scan.js';
import { mayObserve } from '../viewer.js';
import { type ListQuery, PAGE_ROWS, remainingMsOf, type TimedState } from './list-query.js';
import { pauseOf } from './next-steps.js';

/** The prefix of the `from` parameter for a page that starts among the vacant elections. */
const VACANT = 'vacant:';
const IN_USE = 'used:';

const isInUse = ({ grants, queue }: Election): boolean => grants.size + queue.size > 0;

/**
 * Returns the elections that have a holder or candidate. They are found through the leases, so that
 * vacant elections are never visited.
 */
export async function electionsInUse(state: State): Promise<readonly Election[]> {
  const found = new Set<Election | undefined>();
  const names = (function* () {
    for (const { campaigns } of state.leases.values()) yield* [...campaigns.values(), undefined];
  })();
  await inSlices(() => {
    const { done, value: name } = names.next();
    if (name !== undefined) found.add(state.elections.get(name));
    return done !== true;
  });
  return [...found].filter((it) => it !== undefined).filter(isInUse);
}

/**
 * Lists the elections whose name or any holder's name contains the search text, ignoring case.
 * Those in use come before the vacant ones.
 */
export async function listElections(query: ListQuery): Promise<Page<ElectionRow>> {
  const { state, viewer, from } = query;
  const search = query.search.toLowerCase();
  const matches = (text = ''): boolean => text.toLowerCase().includes(search);
  const isShown = (it: Election): boolean =>
    (matches(it.name) || hasHolder(it, matches)) && mayObserve(viewer, it.name);
  const isPastUsed = from.startsWith(VACANT);
  const firstName = from.slice((isPastUsed ? VACANT : IN_USE).length);
  const used = isPastUsed ? [] : await firstByName(await electionsInUse(state), firstName, isShown);
  const total = search === '' && mayObserve(viewer, '') ? state.elections.size : undefined;
  const pageOf = (elections: readonly Election[], next: string | undefined): Page<ElectionRow> => {
    const rows = elections.map((it) => electionRow(query, it));
    const holders = withNames(rows.flatMap((row) => row.holders));
    return { rows: rows.map((it) => ({ ...it, holders: it.holders.map(holders) })), next, total };
  };
  const after = used[PAGE_ROWS];
  if (after !== undefined) return pageOf(used.slice(0, PAGE_ROWS), IN_USE + after.name);
  const range = { prefix: '', from: isPastUsed ? firstName : '', limit: PAGE_ROWS - used.length };
  const vacant = await scan(state.electionNames, range, (it) =>
    !isInUse(it) && !used.includes(it) && isShown(it) ? it : undefined,
  );
  return pageOf([...used, ...vacant.rows], vacant.next && VACANT + vacant.next);
}

/** The first elections by name: a page and one more. Sorting all of them could stall the node. */
async function firstByName(
  elections: readonly Election[],
  from: string,
  isShown: (election: Election) => boolean,
): Promise<readonly Election[]> {
  const sorted: Election[] = [];
  const left = elections.values();
  await inSlices(() => {
    const { value: it } = left.next();
    if (it === undefined) return false;
    const isTooLate = it.name > (sorted[PAGE_ROWS]?.name ?? it.name);
    if (it.name < from || isTooLate || !isShown(it)) return true;
    sorted.splice(sorted.findLastIndex(({ name }) => name < it.name) + 1, 0, it);
    sorted.splice(PAGE_ROWS + 1);
    return true;
  });
  return sorted;
}

/** The dashboard's view of one election. Null if it does not exist or the viewer may not see it. */
export function electionDetail(query: ListQuery, name: string): ElectionDetail | null {
  const { state, viewer } = query;
  const election = state.elections.get(name);
  if (election === undefined || !mayObserve(viewer, name)) return null;
  const row = electionRow(query, election, PAGE_ROWS);
  const waiting = first(election.queue.values(), PAGE_ROWS).map(({ candidate, campaignId }) => {
    return { candidate, workerId: workerIdOf(campaignId) };
  });
  const named = withNames([...row.holders, ...waiting]);
  const queue = waiting.map((it) => named(it).candidate);
  return {
    ...row,
    holders: row.holders.map(named),
    queue,
    pause: pauseOf(state, name, 'election'),
  };
}

/** Counts the elections that a recovery has paused, and lists the first ones. */
export async function listRecoveryPauses(query: ListQuery): Promise<RecoveryPauses> {
  const { state, viewer, app } = query;
  const paused = (await pausedByRecovery(state)).filter((it) => !app || it.startsWith(`${app}/`));
  const names = paused.filter((name) => mayObserve(viewer, name)).slice(0, PAGE_ROWS);
  const rows = names.map((name) => {
    const { steps = [], recovery } = pauseOf(state, name, 'election') ?? {};
    return { name, steps, recovery };
  });
  return { total: paused.length, rows };
}

type Worker = Pick<Holder, 'candidate' | 'workerId'>;

/** Returns a function that appends the worker id to a name that several workers share. */
export function withNames(all: readonly Worker[]): <It extends Worker>(worker: It) => It {
  const nameOf = workerNames(all.map(({ candidate, workerId }) => [candidate, workerId]));
  return (it) => ({ ...it, candidate: nameOf(it.candidate, it.workerId) });
}

/** Summarizes an election for a list, with its oldest `holdersMax` holders. */
export function electionRow(timed: TimedState, election: Election, holdersMax = 1): ElectionRow {
  const { name, grants, queue, pause, refusedWrites } = election;
  return {
    name,
    holders: first(grants.values(), holdersMax).map(({ leader }) => holderOf(timed, leader)),
    holderCount: grants.size,
    queueLength: queue.size,
    paused: pause !== undefined,
    refusedWrites,
  };
}

function hasHolder({ grants }: Election, matches: (candidate: string) => boolean): boolean {
  return Iterator.from(grants.values()).some(({ leader }) => matches(leader.candidate));
}

function holderOf(timed: TimedState, leader: LeaderRecord): Holder {
  const { ttlMs = 0, expiresAtMs = 0 } = timed.state.leases.get(leader.lease) ?? {};
  const { candidate, token, grantedAtWallMs: sinceMs, ending } = leader;
  const remainingMs = remainingMsOf(timed, expiresAtMs);
  const workerId = workerIdOf(leader.holder);
  return { candidate, workerId, token: String(token), sinceMs, ttlMs, remainingMs, ending };
}

function first<T>(items: Iterable<T>, count: number): T[] {
  const taken: T[] = [];
  for (const item of items) if (taken.push(item) >= count) break;
  return taken;
}
