import type { StormEvent, WatchSeen } from '../../harnesses/storm/events.js';
import type { EntryReader } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { leaderOf } from './election-table.js';
import { at } from './sentence.js';

/** The leader of an election after `revision`, which is a revision that changed the election. */
interface Standing {
  readonly revision: number;
  /** Undefined if the election is vacant. */
  readonly token: bigint | undefined;
  readonly isEnding: boolean;
}

interface Observation {
  readonly client: string;
  readonly election: string;
  /** The position of the state when the observer opened. Its first item must not be older. */
  readonly openedAt: number;
  /** The observer's possible positions in the list of states. Undefined before its first item. */
  places: readonly number[] | undefined;
  /** The observer may skip ahead from positions up to this one, because it got COMPACTED. */
  anewUpTo: number;
}

type Opened = Extract<WatchSeen, { readonly type: 'watch-opened' }>;

/**
 * L9 for elections: an observer sees the current state, then each holder change and vacancy once,
 * in token order. It may skip to the current state only after a compaction notice. After the
 * cluster recovers, it must be up to date.
 */
export class ObserversGapless implements StormChecker, EntryReader {
  readonly ids = ['L9'] as const;
  readonly wants = [
    'watch-opened',
    'watch-event',
    'watch-closed',
    'watch-compacted',
    'client-killed',
    'phase',
  ] as const;
  readonly finish: () => void = nothingLeft;
  readonly #context: HistoryContext;
  readonly #standings = new Map<string, Standing[]>();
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
        if (event.phase === 'converged') this.#due = this.#lastPlaces();
        else if (event.phase === 'all-shown') this.#demandShown();
        return;
      default:
    }
  }

  isUnshown(): boolean {
    for (const one of this.#observations.values()) if (this.#lacks(one)) return true;
    return false;
  }

  onSettled({ changes }: CanonicalEntry): void {
    if (changes === undefined) return;
    for (const election of this.#context.log.elections.all()) {
      const grant = leaderOf(election);
      const standings = this.#standingsOf(election.name);
      const last = standings[standings.length - 1];
      const [token, isEnding] = [grant?.token, grant?.isEnding ?? false];
      if (last?.token === token && last?.isEnding === isEnding) continue;
      standings.push({ revision: changes.revision, token, isEnding });
    }
  }

  #onOpened({ client, watch, scope }: Opened): void {
    if (scope.type !== 'election') return;
    const { election } = scope;
    const openedAt = this.#standingsOf(election).length - 1;
    this.#observations.set(watch, {
      client,
      election,
      openedAt,
      places: undefined,
      anewUpTo: -1,
    });
  }

  #onSeen(watch: number, token: bigint | undefined): void {
    const observation = this.#observations.get(watch);
    if (observation === undefined) return;
    const standings = this.#standingsOf(observation.election);
    const next = this.#nextPlaces(observation, standings, token);
    if (next.length > 0) {
      observation.places = next;
      return;
    }
    const { client, election } = observation;
    const shown = token === undefined ? `that ${election} is vacant` : `token ${token}`;
    const what = `observation ${watch} of ${client} showed ${shown}`;
    const due = whatWasDue(observation, standings);
    this.#context.broken('L9', `${what} (${at(this.#context.probe.trueMs)}); ${due}`);
  }

  #lastPlaces(): ReadonlyMap<string, number> {
    const last = new Map<string, number>();
    for (const [name, standings] of this.#standings) last.set(name, standings.length - 1);
    return last;
  }

  /** The event does not identify which of the client's watches was compacted. */
  #onCompacted(client: string): void {
    for (const one of this.#observations.values()) {
      if (one.client === client) one.anewUpTo = this.#standingsOf(one.election).length - 1;
    }
  }

  #lacks({ election, places, anewUpTo }: Observation): boolean {
    if (this.#due === undefined) return false;
    const due = this.#due.get(election) ?? 0;
    if (places === undefined) return true;
    const standings = this.#standingsOf(election);
    return !places.some(
      (place) => place >= due || (place <= anewUpTo && standsAgain(standings, place, due)),
    );
  }

  #demandShown(): void {
    for (const [watch, observation] of this.#observations) {
      if (!this.#lacks(observation)) continue;
      const { client, election, places = [] } = observation;
      const due = this.#standingsOf(election)[this.#due?.get(election) ?? 0];
      const shown = places.map((place) => describeStanding(this.#standingsOf(election)[place]));
      const last = shown.length === 0 ? 'nothing' : shown.join(' or ');
      const what = `observation ${watch} of ${client} on ${election} last showed ${last}`;
      const when = at(this.#context.probe.trueMs);
      this.#context.broken('L9', `${what} (${when}); expected ${describeStanding(due)}`);
    }
  }

  #nextPlaces(
    { openedAt, places, anewUpTo }: Observation,
    standings: readonly Standing[],
    token: bigint | undefined,
  ): readonly number[] {
    if (places === undefined) return placesFrom(standings, openedAt, token);
    const next = new Set<number>();
    for (const place of places) {
      if (standings[place + 1] !== undefined && standings[place + 1]?.token === token) {
        next.add(place + 1);
      }
      // The observer may have skipped ahead even if this item also matches the next state.
      if (place > anewUpTo) continue;
      for (const later of placesFrom(standings, place + 1, token)) next.add(later);
    }
    return [...next];
  }

  #standingsOf(election: string): Standing[] {
    let standings = this.#standings.get(election);
    if (standings === undefined) {
      standings = [{ revision: 0, token: undefined, isEnding: false }];
      this.#standings.set(election, standings);
    }
    return standings;
  }
}

/** The positions from `first` on that have this token. */
function placesFrom(
  standings: readonly Standing[],
  first: number,
  token: bigint | undefined,
): readonly number[] {
  const places: number[] = [];
  for (let place = first; place < standings.length; place += 1) {
    if (standings[place]?.token === token) places.push(place);
  }
  return places;
}

/** An observer that restarts and finds the same state emits nothing. */
function standsAgain(standings: readonly Standing[], place: number, due: number): boolean {
  const standing = standings[place];
  return placesFrom(standings, due, standing?.token).some(
    (later) => standings[later]?.isEnding === standing?.isEnding,
  );
}

function whatWasDue({ openedAt, places }: Observation, standings: readonly Standing[]): string {
  if (places === undefined) {
    const since = standings[openedAt]?.revision ?? 0;
    return `no such state existed since it was opened, at revision ${since}`;
  }
  const due = places.map((place) => describeStanding(standings[place + 1]));
  return `expected ${due.join(' or ')}`;
}

function describeStanding(standing: Standing | undefined): string {
  if (standing === undefined) return 'nothing yet';
  const { token, isEnding, revision } = standing;
  const who = token === undefined ? 'vacant' : `token ${token}${isEnding ? ', ending' : ''}`;
  return `${who} (revision ${revision})`;
}
