import type { SeenElection } from '../../harnesses/storm/events.js';
import type { CanonicalEntry } from './canonical-entry.js';
import { type ElectionState, type ElectionTable, leaderOf } from './election-table.js';

/** An election's state from the log entry at `index` until the election next changes. */
interface Past {
  readonly index: number;
  /** The leader, holders, queue and pause flag, encoded as a string for comparison. */
  readonly shape: string;
}

/** The log does not distinguish a missing election from one without holders or candidates. */
const VACANT = '';

/** The state of every election after each entry. */
export class ElectionHistory {
  readonly #past = new Map<string, Past[]>();

  follow(entry: CanonicalEntry, elections: ElectionTable): void {
    const { index } = entry;
    for (const name of touchedBy(entry)) {
      const past = this.#past.get(name) ?? [];
      this.#past.set(name, past);
      const election = elections.get(name);
      const shape = election === undefined ? VACANT : shapeOfState(election);
      if (past.at(-1)?.shape === shape) continue;
      // Keep only the state after an entry's last event.
      if (past.at(-1)?.index === index) past.pop();
      past.push({ index, shape });
    }
  }

  /**
   * Whether a query result matches the state after entry `fromIndex` or a later one. `one` is the
   * election that the query named, or undefined if it listed the first page of all elections.
   */
  stood(
    { elections, more }: { readonly elections: readonly SeenElection[]; readonly more: boolean },
    one: string | undefined,
    fromIndex: number,
  ): boolean {
    const shapes = new Map(elections.map((shown) => [shown.election, shapeOf(shown)]));
    const names = one === undefined ? [...this.#past.keys(), ...shapes.keys()] : [one];
    const last = more ? elections.at(-1)?.election : undefined;
    return this.#moments(names, fromIndex).some((index) =>
      names.every((name) => {
        const isBehind = last !== undefined && name > last;
        return isBehind || (shapes.get(name) ?? VACANT) === this.#shapeAt(name, index);
      }),
    );
  }

  /** Returns `fromIndex` and each later index at which one of the elections changed. */
  #moments(names: readonly string[], fromIndex: number): readonly number[] {
    const moments = [fromIndex];
    for (const name of names) {
      for (const { index } of this.#past.get(name) ?? []) {
        if (index > fromIndex) moments.push(index);
      }
    }
    return moments;
  }

  #shapeAt(name: string, at: number): string {
    const past = this.#past.get(name) ?? [];
    return past.findLast(({ index }) => index <= at)?.shape ?? VACANT;
  }
}

function touchedBy({ logged, changes }: CanonicalEntry): ReadonlySet<string> {
  const names = new Set<string>();
  const command = logged?.command;
  if (command !== undefined && UNTOLD.has(command.type) && 'election' in command) {
    names.add(command.election);
  }
  for (const event of changes?.events ?? []) {
    if (event.type === 'put' || event.type === 'delete') continue;
    names.add('leader' in event ? event.leader.election : event.election);
  }
  return names;
}

/** Operator commands that can change a pause or the queue order without an event. */
const UNTOLD: ReadonlySet<string> = new Set([
  'election-pause',
  'election-resume',
  'election-transfer',
]);

function shapeOfState(election: ElectionState): string {
  const { grants, queue, isPaused: paused } = election;
  const grant = leaderOf(election);
  const leader =
    grant === undefined
      ? undefined
      : {
          ...grant,
          holder: grant.campaignId,
          ending: grant.isEnding,
          grantedAtMs: grant.grantedAtClusterMs,
        };
  const holders = Array.from(grants.values(), ({ token, isEnding: ending }) => ({ token, ending }));
  return shapeOf({ leader, holders, queue: [...queue.keys()], paused });
}

function shapeOf({ leader, holders, queue, paused }: Omit<SeenElection, 'election'>): string {
  const pause = paused ? 'paused ' : '';
  const held = holders.map(({ token, ending }) => `${token}${ending ? ' ending' : ''}`).join(', ');
  if (held === '' && queue.length === 0) return `${pause}${VACANT}`;
  const shape = `${pause}${held || 'nobody'} < ${queue.join(' ')}`;
  if (leader === undefined) return shape;
  const { holder, lease, candidate, metadata, grantedAtMs } = leader;
  return `${shape} ${holder} ${lease} ${grantedAtMs} ${JSON.stringify([candidate, metadata])}`;
}
