import type { HandOver, PastLeader } from '@raftd/coordinator';
import type { ActivityEvent, Page } from '@raftd/dashboard';
import { workerIdOf } from '@raftd/protocol';
import { inSlices } from '../scan.js';
import type { Sources } from '../sources.js';
import { mayObserve } from '../viewer.js';
import { withNames } from './elections.js';
import { type ListQuery, PAGE_ROWS } from './list-query.js';

export interface ActivityQuery extends ListQuery {
  /** One election, or empty for the whole cluster. */
  readonly election: string;
  /** Omits normal campaigns and resignations. */
  readonly incidentsOnly: boolean;
}

/**
 * Holder changes, refused writes and Raft leader changes, newest first. `from` is `TIME` or
 * `TIME-COUNT`: the page starts at the Unix time TIME, in milliseconds, and skips the first COUNT
 * events.
 */
export async function listActivity(
  { commands, consensus }: Pick<Sources, 'commands' | 'consensus'>,
  query: ActivityQuery,
): Promise<Page<ActivityEvent>> {
  const { state, viewer, election, incidentsOnly, from } = query;
  const [untilMs = Number.POSITIVE_INFINITY, skip = 0] = from ? from.split('-').map(Number) : [];
  const isShown = (name: string): boolean =>
    (election === '' || name === election) && mayObserve(viewer, name);
  const changes: ActivityEvent[] = [];
  const history =
    election === ''
      ? state.handOvers.newestFirst()
      : (state.elections.get(election)?.handOvers ?? []).toReversed().values();
  await inSlices(() => {
    const change = history.next().value?.handOver;
    if (change === undefined) return false;
    const isNormal = change.cause === 'campaigned' || change.cause === 'resigned';
    if (change.atWallMs > untilMs || (incidentsOnly && isNormal)) return true;
    if (isShown(change.election)) changes.push(eventOf(change));
    return changes.length <= skip + PAGE_ROWS;
  });
  const refused = [...commands.refused.values()].filter((write) => isShown(write.election));
  const events = [...refused.reverse(), ...changes, ...(election ? [] : consensus.leaderChanges)]
    .filter(({ atMs }) => atMs <= untilMs)
    .sort((a, b) => b.atMs - a.atMs);
  const end = skip + PAGE_ROWS;
  const nextMs = events[end]?.atMs;
  const shownAtNextMs = events.slice(0, end).filter(({ atMs }) => atMs === nextMs).length;
  const next = nextMs === undefined ? undefined : `${nextMs}-${shownAtNextMs}`;
  return { rows: withWorkerIds(events.slice(skip, end)), next };
}

function withWorkerIds(events: readonly ActivityEvent[]): readonly ActivityEvent[] {
  const sides = events.flatMap((it) => (it.type === 'holder' ? [it.from, it.to] : []));
  const holders = sides.filter((it) => it !== undefined);
  const named = withNames(holders);
  return events.map((event) => {
    if (event.type === 'holder')
      return { ...event, from: event.from && named(event.from), to: event.to && named(event.to) };
    const writer = event.type === 'refused' && holders.find(({ token }) => token === event.token);
    return writer ? { ...event, candidate: named(writer).candidate } : event;
  });
}

function eventOf(change: HandOver): ActivityEvent {
  const { election, from, to, cause, reason, user, atWallMs: atMs } = change;
  const shown = (holder: PastLeader | undefined) =>
    holder && {
      candidate: holder.candidate,
      workerId: workerIdOf(holder.holder),
      token: String(holder.token),
    };
  return { type: 'holder', atMs, election, from: shown(from), to: shown(to), cause, reason, user };
}
