import type { Changes, FencingToken, LeaderRecord, Revision, WatchTarget } from '@raftd/protocol';
import { query } from '../calls/caller.js';
import type { WatchContext } from '../contexts.js';
import { checkName } from '../keys/keys.js';
import { type Listed, type Observed, StateStream } from '../watches/state-stream.js';
import { type Sink, Subscription } from '../watches/subscription.js';

export interface ObserveOptions {
  readonly signal?: AbortSignal | undefined;
}

/**
 * An election's leader at one revision. `leader` is undefined if the election is vacant. Holders of
 * a shared lock are not reported here; use `show()` to list them.
 */
export interface ElectionView {
  readonly election: string;
  readonly revision: Revision;
  readonly leader: LeaderRecord | undefined;
  /** The leader's token, or undefined if vacant. */
  readonly token: FencingToken | undefined;
}

/** Yields the current leader or vacancy, and then every change. */
export function observe(
  core: WatchContext,
  election: string,
  options: ObserveOptions,
): Subscription<ElectionView> {
  checkName('election', election);
  return new Subscription<ElectionView>(core, options, (sink) => {
    return new StateStream(core, new ObservedElection(core, election, sink));
  });
}

class ObservedElection implements Observed<LeaderRecord | undefined> {
  readonly target: WatchTarget;
  readonly #core: WatchContext;
  readonly #election: string;
  readonly #sink: Sink<ElectionView>;
  #leader: LeaderRecord | undefined;
  #reported = false;

  constructor(core: WatchContext, election: string, sink: Sink<ElectionView>) {
    this.target = { type: 'election', election };
    this.#core = core;
    this.#election = election;
    this.#sink = sink;
  }

  async list(): Promise<Listed<LeaderRecord | undefined>> {
    const asked = { type: 'election-show', election: this.#election } as const;
    const shown = await query(this.#core.requests, 'election-show', asked, { keepsAlive: false });
    return { state: shown.election?.leader, revision: shown.revision };
  }

  onListed({ state, revision }: Listed<LeaderRecord | undefined>): void {
    this.#emit(state, revision);
  }

  onChanges(changes: Changes): void {
    const leaders = leadersAfter(changes, () => this.#leader);
    for (const leader of leaders.values()) this.#emit(leader, changes.revision);
  }

  onFailed(error: unknown): void {
    this.#sink.end({ error });
  }

  /** Emits the first state, and then only changes. */
  #emit(leader: LeaderRecord | undefined, revision: Revision): void {
    if (this.#reported && isSameGrant(leader, this.#leader)) return;
    this.#reported = true;
    this.#leader = leader;
    this.#sink.push({ election: this.#election, revision, leader, token: leader?.token });
  }
}

/**
 * Returns the leader of each election after all events of one revision (K-034), or undefined if the
 * election is left without one. Includes only the elections whose exclusive holder those events
 * affect.
 */
export function leadersAfter(
  { events }: Changes,
  before: (election: string) => LeaderRecord | undefined,
): ReadonlyMap<string, LeaderRecord | undefined> {
  const leaders = new Map<string, LeaderRecord | undefined>();
  for (const event of events) {
    if (event.type === 'granted' || event.type === 'ending') {
      if (!event.leader.shared) leaders.set(event.leader.election, event.leader);
    } else if (event.type === 'ended') {
      const { election, campaignId } = event;
      const leader = leaders.has(election) ? leaders.get(election) : before(election);
      if (leader?.holder === campaignId) leaders.set(election, undefined);
    }
  }
  return leaders;
}

/** Whether an observer would see no difference between the two records. */
export function isSameGrant(
  one: LeaderRecord | undefined,
  other: LeaderRecord | undefined,
): boolean {
  return one?.token === other?.token && one?.ending === other?.ending;
}
