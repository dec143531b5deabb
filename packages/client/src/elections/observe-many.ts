import type { Changes, ElectionRecord, LeaderRecord, Revision, WatchTarget } from '@raftd/protocol';
import { query } from '../calls/caller.js';
import type { WatchContext } from '../contexts.js';
import { checkCall, checkNamePrefix } from '../calls/check-call.js';
import { type ElectionView, isSameGrant, leadersAfter, type ObserveOptions } from './observe.js';
import { type Listed, type Observed, StateStream } from '../watches/state-stream.js';
import { type Sink, Subscription } from '../watches/subscription.js';

const PAGE_ELECTIONS = 1_000;

export interface ObserveManyOptions extends ObserveOptions {
  /** Observes only elections whose name starts with this prefix. Default: all elections. */
  readonly prefix?: string | undefined;
}

/** Yields the leader of each election whose name starts with `prefix`, and then every change. */
export function observeMany(
  core: WatchContext,
  options: ObserveManyOptions,
): Subscription<ElectionView> {
  checkCall(options);
  const { prefix = '' } = options;
  checkNamePrefix(prefix);
  return new Subscription<ElectionView>(core, options, (sink) => {
    return new StateStream(core, new ObservedElections(core, prefix, sink));
  });
}

/** One page of the election list. */
interface Page {
  readonly elections: readonly ElectionRecord[];
  /** The name of the page's last election, or undefined if no page follows. */
  readonly lastName: string | undefined;
  readonly revision: Revision;
}

/**
 * Lists elections in pages, then watches them. Pages may be read at different revisions, and the
 * watch starts after the first page's revision. An event is therefore applied only if it is newer
 * than the page that covers its election.
 */
class ObservedElections implements Observed<readonly Page[]> {
  readonly target: WatchTarget;
  readonly #core: WatchContext;
  readonly #prefix: string;
  readonly #sink: Sink<ElectionView>;
  readonly #leaders = new Map<string, LeaderRecord>();
  #pages: readonly Omit<Page, 'elections'>[] = [];

  constructor(core: WatchContext, prefix: string, sink: Sink<ElectionView>) {
    this.target = { type: 'elections', prefix };
    this.#core = core;
    this.#prefix = prefix;
    this.#sink = sink;
  }

  async list(): Promise<Listed<readonly Page[]>> {
    const first = await this.#page(undefined);
    const pages = [first];
    for (let after = first.lastName; after !== undefined; ) {
      const page = await this.#page(after);
      pages.push(page);
      after = page.lastName;
    }
    return { state: pages, revision: first.revision };
  }

  async #page(after: string | undefined): Promise<Page> {
    const prefix = this.#prefix;
    const asked = { type: 'election-list', prefix, limit: PAGE_ELECTIONS, after } as const;
    const listed = await query(this.#core.requests, 'election-list', asked, { keepsAlive: false });
    const { revision, elections, more } = listed;
    return { revision, elections, lastName: more ? elections.at(-1)?.election : undefined };
  }

  /** Emits the differences between the list and the known leaders. */
  onListed({ state: pages }: Listed<readonly Page[]>): void {
    const gone = new Set(this.#leaders.keys());
    for (const { elections, revision } of pages) {
      for (const { election, leader } of elections) {
        gone.delete(election);
        this.#emit(election, leader, revision);
      }
    }
    this.#pages = pages.map(({ lastName, revision }) => ({ lastName, revision }));
    for (const name of gone) this.#emit(name, undefined, this.#listedAt(name));
  }

  onChanges(changes: Changes): void {
    const { revision } = changes;
    for (const [election, leader] of leadersAfter(changes, (name) => this.#leaders.get(name))) {
      if (revision > this.#listedAt(election)) this.#emit(election, leader, revision);
    }
  }

  onFailed(error: unknown): void {
    this.#sink.end({ error });
  }

  #listedAt(election: string): Revision {
    const page = this.#pages.find(({ lastName }) => lastName === undefined || election <= lastName);
    if (page === undefined) throw new Error('assertion failed: no listed page covers the election');
    return page.revision;
  }

  #emit(election: string, leader: LeaderRecord | undefined, revision: Revision): void {
    if (isSameGrant(leader, this.#leaders.get(election))) return;
    if (leader === undefined) this.#leaders.delete(election);
    else this.#leaders.set(election, leader);
    this.#sink.push({ election, revision, leader, token: leader?.token });
  }
}
