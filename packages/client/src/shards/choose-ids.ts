// Decides which of its ids a worker campaigns for. Each id has its own order of the workers, and
// goes to the first that lists it. Ids are given as hashes. No IO.

/** Another worker. It publishes the ids that it campaigns for. */
export interface Peer {
  readonly rank: number;
  readonly chosen: readonly number[];
  /** False if it has published the digest of another list than this worker's. */
  readonly hasSameList: boolean;
}

export type Outcome = 'fresh' | 'failed';

/** A worker that is second for an id takes it after this many of its own calls of `ids`. */
const CALLS_MIN = 2;
/** The further ones wait a call longer, up to this many. */
const CALLS_MAX = 4;

export class IdChoice {
  chosen: ReadonlySet<number> = new Set();
  /** Whether this worker's list has differed from another's for some time. */
  differs = false;
  readonly #rank: number;
  /** For each id on which the lists may differ, the calls since this worker first saw that. */
  #calls = new Map<number, number>();

  constructor(rank: number) {
    this.#rank = rank;
  }

  /** `call` is set after a call of `ids`. Returns the ids that nobody else lists any longer. */
  update(listed: ReadonlyMap<number, unknown>, peers: readonly Peer[], call?: Outcome): number[] {
    const [chosen, calls, gone] = [new Set<number>(), new Map<number, number>(), [] as number[]];
    const count = (id: number): number => {
      calls.set(id, (this.#calls.get(id) ?? 0) + Number(call !== undefined));
      return calls.get(id) as number;
    };
    const isBefore = (id: number, { rank }: Peer): boolean =>
      scoreOf(id, rank) > scoreOf(id, this.#rank);
    const [takenBefore, takenAfter] = [new Set<number>(), new Set<number>()];
    for (const peer of peers)
      for (const id of peer.chosen) (isBefore(id, peer) ? takenBefore : takenAfter).add(id);
    for (const id of listed.keys()) {
      if (takenBefore.has(id)) continue;
      const before = peers.filter((peer) => isBefore(id, peer));
      const [first] = before.sort((one, other) => scoreOf(id, other.rank) - scoreOf(id, one.rank));
      // With the same list, the first worker takes the id, however late it publishes that.
      const callsMin = Math.min(CALLS_MIN + before.length - 1, CALLS_MAX);
      const isDue = first?.hasSameList === false && count(id) >= callsMin;
      // Give an id up only to a worker that campaigns for it.
      if (first === undefined || this.chosen.has(id)) chosen.add(id);
      else if (!isDue || takenAfter.has(id)) continue;
      else if (call === 'fresh') chosen.add(id);
      else if (call === 'failed') gone.push(id);
    }
    for (const id of takenAfter) if (!listed.has(id)) count(id);
    [this.chosen, this.#calls] = [chosen, calls];
    this.differs = calls.values().some((it) => it > CALLS_MAX);
    return gone;
  }
}

/** Does not depend on the order of the ids. */
export function digestOf(listed: ReadonlyMap<number, unknown>): number {
  return listed.keys().reduce((sum, id) => (sum + id) % 2 ** 48, 0);
}

/** Workers of all releases must compute the same scores. */
function scoreOf(id: number, rank: number): number {
  let score = id ^ rank;
  score = Math.imul(score ^ (score >>> 16), 0x85ebca6b);
  score = Math.imul(score ^ (score >>> 13), 0xc2b2ae35);
  return (score ^ (score >>> 16)) >>> 0;
}
