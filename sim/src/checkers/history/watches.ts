import { type ByteString, type ChangeEvent, utf8ByteString } from '@raftd/protocol';
import type { StormEvent, WatchSeen } from '../../harnesses/storm/events.js';
import type { HistoryContext } from './canonical-log.js';
import { formatTime, type CanonicalEntry, type StormChecker } from './checker.js';
import { leaderOf } from './election-table.js';
import { describeSeen, describeVersion, isSameVersion } from './reads.js';

type Opened = Extract<WatchSeen, { readonly type: 'watch-opened' }>;
type Seen = Extract<WatchSeen, { readonly type: 'watch-event' }>['event'];
type SeenChange = Exclude<Seen, { readonly type: 'leader' }>;

interface KeyWatch {
  readonly client: string;
  readonly start: ByteString;
  readonly end: ByteString;
  /** The start revision that the client requested. */
  readonly askedRevision: number | undefined;
  /** The actual start revision, or undefined until the watch is established. */
  fromRevision: number | undefined;
  /** The last delivered revision, or the start revision. */
  revision: number;
  /** The number of changes of `revision` that the watch has delivered. */
  deliveredCount: number;
}

/**
 * L9 for keys: a watch delivers each change in its scope once, in order, across reconnects. After
 * the cluster recovers, it must have delivered all of them.
 */
export class WatchGapless implements StormChecker {
  readonly ids = ['L9'] as const;
  readonly wants = [
    'watch-opened',
    'watch-stands',
    'watch-event',
    'watch-closed',
    'client-killed',
    'phase',
  ] as const;
  readonly #context: HistoryContext;
  readonly #watches = new Map<number, KeyWatch>();
  /** The revision that every open watch must reach. It is 0 until the cluster has converged. */
  #dueRevision = 0;

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'watch-opened':
        return this.#onOpened(event);
      case 'watch-stands':
        return this.#onEstablished(event.watch, event.fromRevision);
      case 'phase':
        if (event.phase === 'converged') this.#dueRevision = this.#context.log.keys.lastRevision;
        else if (event.phase === 'all-shown') this.#assertAllDelivered();
        return;
      case 'watch-event':
        if (event.event.type !== 'leader') this.#onSeen(event.watch, event.event);
        return;
      case 'watch-closed':
        this.#watches.delete(event.watch);
        return;
      case 'client-killed':
        for (const [number, { client }] of this.#watches) {
          if (client === event.client) this.#watches.delete(number);
        }
        return;
      default:
    }
  }

  #onOpened({ client, watch, scope }: Opened): void {
    if (scope.type !== 'keys') return;
    const [start, end] = [utf8ByteString(scope.start), utf8ByteString(scope.end)];
    const { fromRevision: askedRevision } = scope;
    const fresh = { fromRevision: undefined, revision: 0, deliveredCount: 0 };
    this.#watches.set(watch, { client, start, end, askedRevision, ...fresh });
  }

  #onEstablished(number: number, fromRevision: number): void {
    const watch = this.#watches.get(number);
    if (watch === undefined) return;
    watch.fromRevision = fromRevision;
    watch.revision = fromRevision;
    const { askedRevision } = watch;
    const next = this.#context.log.keys.lastRevision + 1;
    const isRight =
      askedRevision === undefined ? fromRevision <= next : fromRevision === askedRevision;
    if (isRight) return;
    const what = `watch ${number} of ${watch.client} starts at revision ${fromRevision}`;
    const asked = askedRevision === undefined ? `the next one, ${next}` : askedRevision;
    this.#context.broken(
      'L9',
      `${what} (${formatTime(this.#context.probe.trueMs)}); requested: ${asked}`,
    );
  }

  #onSeen(number: number, seen: SeenChange): void {
    const watch = this.#watches.get(number);
    if (watch === undefined) return;
    const { keys } = this.#context.log;
    if (seen.revision > keys.lastRevision) {
      this.#broken(
        number,
        watch,
        seen,
        `no node has applied a revision above ${keys.lastRevision}`,
      );
      return;
    }
    if (watch.fromRevision === undefined) {
      this.#broken(number, watch, seen, 'it is not established yet');
      return;
    }
    const expected = this.#next(watch);
    if (expected === undefined) {
      const last =
        `revision ${watch.revision}, of which it has ` +
        `delivered ${watch.deliveredCount} changes`;
      this.#broken(number, watch, seen, `no change in its range follows ${last}`);
      return;
    }
    if (!this.#isSameChange(expected.event, expected.revision, seen)) {
      const missed = this.#describeChange(expected.event, expected.revision);
      this.#broken(number, watch, seen, `expected ${missed}`);
    }
    watch.deliveredCount = expected.revision === watch.revision ? watch.deliveredCount + 1 : 1;
    watch.revision = expected.revision;
  }

  /** The next change that the watch must deliver. */
  #next(watch: KeyWatch): { readonly revision: number; readonly event: ChangeEvent } | undefined {
    const { keys } = this.#context.log;
    let skip = watch.deliveredCount;
    for (let revision = watch.revision; revision <= keys.lastRevision; revision += 1) {
      for (const event of keys.changesAt(revision)?.events ?? []) {
        if (!isInScope(watch, event)) continue;
        if (skip === 0) return { revision, event };
        skip -= 1;
      }
      skip = 0;
    }
    return undefined;
  }

  #isSameChange(event: ChangeEvent, revision: number, seen: SeenChange): boolean {
    if (revision !== seen.revision) return false;
    if (seen.type === 'delete') {
      const isSameKey = event.type === 'delete' && event.key === utf8ByteString(seen.key);
      return isSameKey && event.reason === seen.reason;
    }
    if (event.type !== 'put') return false;
    const version = this.#context.log.keys.versionAt(event.record.key, revision);
    // The table keeps only the last put of a key in each revision.
    return version?.record !== event.record || isSameVersion(version, seen.record);
  }

  /** Whether an open watch has yet to deliver a change from before the cluster converged. */
  hasUndeliveredEvents(): boolean {
    for (const watch of this.#watches.values()) if (this.#isBehind(watch)) return true;
    return false;
  }

  #isBehind(watch: KeyWatch): boolean {
    if (this.#dueRevision === 0) return false;
    if (watch.fromRevision === undefined) return true;
    const next = this.#next(watch);
    return next !== undefined && next.revision <= this.#dueRevision;
  }

  #assertAllDelivered(): void {
    for (const [number, watch] of this.#watches) {
      if (!this.#isBehind(watch)) continue;
      const next = watch.fromRevision === undefined ? undefined : this.#next(watch);
      const lacks =
        next === undefined
          ? 'is not established'
          : `did not receive ${this.#describeChange(next.event, next.revision)}`;
      const when = formatTime(this.#context.probe.trueMs);
      const what = `watch ${number} of ${watch.client} ${lacks} (${when})`;
      const due = `the healthy nodes had converged on revision ${this.#dueRevision}`;
      this.#context.broken('L9', `${what}; ${due}`);
    }
  }

  #describeChange(event: ChangeEvent, revision: number): string {
    if (event.type === 'put') {
      return describeVersion(this.#context.log.keys.versionAt(event.record.key, revision));
    }
    return event.type === 'delete' ? `the delete of ${event.key} at ${revision}` : event.type;
  }

  #broken(number: number, { client }: KeyWatch, seen: SeenChange, why: string): void {
    const shown =
      seen.type === 'put'
        ? describeSeen(seen.record)
        : `the delete of ${seen.key} (${seen.reason})`;
    const when = formatTime(this.#context.probe.trueMs);
    const what = `watch ${number} of ${client} delivered ${shown} at revision ${seen.revision}`;
    this.#context.broken('L9', `${what} (${when}); ${why}`);
  }
}

function isInScope({ start, end }: KeyWatch, event: ChangeEvent): boolean {
  const key = event.type === 'put' ? event.record.key : event.type === 'delete' ? event.key : '';
  return key !== '' && key >= start && key < end;
}

/** The leader of an election after `revision`, which is a revision that changed the election. */
interface LeaderAtRevision {
  readonly revision: number;
  /** Undefined if the election is vacant. */
  readonly token: bigint | undefined;
  readonly isEnding: boolean;
}

/** A client's open observer of one election. */
interface Observation {
  readonly client: string;
  readonly election: string;
  /**
   * The position in the election's history of leaders when the observer opened. Its first item must
   * not be older.
   */
  readonly openedAt: number;
  /**
   * The observer's possible positions in the election's history of leaders. Undefined before its
   * first item.
   */
  positions: readonly number[] | undefined;
  /** The observer may skip ahead from positions up to this one, because it got COMPACTED. */
  maySkipUpTo: number;
}

/**
 * L9 for elections: an observer sees the current state, then each holder change and vacancy once,
 * in token order. It may skip to the current state only after a compaction notice. After the
 * cluster recovers, it must be up to date.
 */
export class ObserversGapless implements StormChecker {
  readonly ids = ['L9'] as const;
  readonly wants = [
    'watch-opened',
    'watch-event',
    'watch-closed',
    'watch-compacted',
    'client-killed',
    'phase',
  ] as const;
  readonly #context: HistoryContext;
  /** For each election, its successive leaders and vacancies, oldest first. */
  readonly #leaderHistory = new Map<string, LeaderAtRevision[]>();
  readonly #observations = new Map<number, Observation>();
  /** For each election, the position that every open observer must reach. */
  #due: ReadonlyMap<string, number> | undefined;

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'watch-opened':
        return this.#onOpened(event);
      case 'watch-event':
        if (event.event.type === 'leader') this.#onSeen(event.watch, event.event.token);
        return;
      case 'watch-closed':
        this.#observations.delete(event.watch);
        return;
      case 'watch-compacted':
        this.#onCompacted(event.client);
        return;
      case 'client-killed':
        for (const [number, { client }] of this.#observations) {
          if (client === event.client) this.#observations.delete(number);
        }
        return;
      case 'phase':
        if (event.phase === 'converged') this.#due = this.#lastPositions();
        else if (event.phase === 'all-shown') this.#assertAllDelivered();
        return;
      default:
    }
  }

  /** Whether an open observer has yet to reach the state at which the cluster converged. */
  hasUndeliveredEvents(): boolean {
    for (const one of this.#observations.values()) if (this.#isBehind(one)) return true;
    return false;
  }

  afterEntry({ changes }: CanonicalEntry): void {
    if (changes === undefined) return;
    for (const election of this.#context.log.elections.all()) {
      const grant = leaderOf(election);
      const leaderHistory = this.#leaderHistoryOf(election.name);
      const last = leaderHistory[leaderHistory.length - 1];
      const [token, isEnding] = [grant?.token, grant?.isEnding ?? false];
      if (last?.token === token && last?.isEnding === isEnding) continue;
      leaderHistory.push({ revision: changes.revision, token, isEnding });
    }
  }

  #onOpened({ client, watch, scope }: Opened): void {
    if (scope.type !== 'election') return;
    const { election } = scope;
    const openedAt = this.#leaderHistoryOf(election).length - 1;
    this.#observations.set(watch, {
      client,
      election,
      openedAt,
      positions: undefined,
      maySkipUpTo: -1,
    });
  }

  #onSeen(watch: number, token: bigint | undefined): void {
    const observation = this.#observations.get(watch);
    if (observation === undefined) return;
    const leaderHistory = this.#leaderHistoryOf(observation.election);
    const next = this.#nextPositions(observation, leaderHistory, token);
    if (next.length > 0) {
      observation.positions = next;
      return;
    }
    const { client, election } = observation;
    const shown = token === undefined ? `that ${election} is vacant` : `token ${token}`;
    const what = `observation ${watch} of ${client} showed ${shown}`;
    const due = whatWasDue(observation, leaderHistory);
    this.#context.broken('L9', `${what} (${formatTime(this.#context.probe.trueMs)}); ${due}`);
  }

  #lastPositions(): ReadonlyMap<string, number> {
    const last = new Map<string, number>();
    for (const [name, leaderHistory] of this.#leaderHistory)
      last.set(name, leaderHistory.length - 1);
    return last;
  }

  /**
   * Lets all of a client's observers skip ahead, because the event does not identify which one got
   * COMPACTED.
   */
  #onCompacted(client: string): void {
    for (const one of this.#observations.values()) {
      if (one.client === client) one.maySkipUpTo = this.#leaderHistoryOf(one.election).length - 1;
    }
  }

  #isBehind({ election, positions, maySkipUpTo }: Observation): boolean {
    if (this.#due === undefined) return false;
    const due = this.#due.get(election) ?? 0;
    if (positions === undefined) return true;
    const leaderHistory = this.#leaderHistoryOf(election);
    return !positions.some(
      (place) =>
        place >= due || (place <= maySkipUpTo && isSameStateAgain(leaderHistory, place, due)),
    );
  }

  #assertAllDelivered(): void {
    for (const [watch, observation] of this.#observations) {
      if (!this.#isBehind(observation)) continue;
      const { client, election, positions = [] } = observation;
      const due = this.#leaderHistoryOf(election)[this.#due?.get(election) ?? 0];
      const shown = positions.map((place) =>
        describeStanding(this.#leaderHistoryOf(election)[place]),
      );
      const last = shown.length === 0 ? 'nothing' : shown.join(' or ');
      const what = `observation ${watch} of ${client} on ${election} last showed ${last}`;
      const when = formatTime(this.#context.probe.trueMs);
      this.#context.broken('L9', `${what} (${when}); expected ${describeStanding(due)}`);
    }
  }

  #nextPositions(
    { openedAt, positions, maySkipUpTo }: Observation,
    leaderHistory: readonly LeaderAtRevision[],
    token: bigint | undefined,
  ): readonly number[] {
    if (positions === undefined) return positionsFrom(leaderHistory, openedAt, token);
    const next = new Set<number>();
    for (const place of positions) {
      if (leaderHistory[place + 1] !== undefined && leaderHistory[place + 1]?.token === token) {
        next.add(place + 1);
      }
      // The observer may have skipped ahead even if this item also matches the next state.
      if (place > maySkipUpTo) continue;
      for (const later of positionsFrom(leaderHistory, place + 1, token)) next.add(later);
    }
    return [...next];
  }

  #leaderHistoryOf(election: string): LeaderAtRevision[] {
    let leaderHistory = this.#leaderHistory.get(election);
    if (leaderHistory === undefined) {
      leaderHistory = [{ revision: 0, token: undefined, isEnding: false }];
      this.#leaderHistory.set(election, leaderHistory);
    }
    return leaderHistory;
  }
}

/** The positions from `first` on that have this token. */
function positionsFrom(
  leaderHistory: readonly LeaderAtRevision[],
  first: number,
  token: bigint | undefined,
): readonly number[] {
  const positions: number[] = [];
  for (let place = first; place < leaderHistory.length; place += 1) {
    if (leaderHistory[place]?.token === token) positions.push(place);
  }
  return positions;
}

/**
 * Whether the state at `place` occurs again at `due` or later. An observer that restarts and finds
 * the same state emits nothing, so it is not behind.
 */
function isSameStateAgain(
  leaderHistory: readonly LeaderAtRevision[],
  place: number,
  due: number,
): boolean {
  const standing = leaderHistory[place];
  return positionsFrom(leaderHistory, due, standing?.token).some(
    (later) => leaderHistory[later]?.isEnding === standing?.isEnding,
  );
}

function whatWasDue(
  { openedAt, positions }: Observation,
  leaderHistory: readonly LeaderAtRevision[],
): string {
  if (positions === undefined) {
    const since = leaderHistory[openedAt]?.revision ?? 0;
    return `no such state existed since it was opened, at revision ${since}`;
  }
  const due = positions.map((place) => describeStanding(leaderHistory[place + 1]));
  return `expected ${due.join(' or ')}`;
}

function describeStanding(standing: LeaderAtRevision | undefined): string {
  if (standing === undefined) return 'nothing yet';
  const { token, isEnding, revision } = standing;
  const who = token === undefined ? 'vacant' : `token ${token}${isEnding ? ', ending' : ''}`;
  return `${who} (revision ${revision})`;
}
