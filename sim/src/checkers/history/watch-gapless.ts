import { type ByteString, type ChangeEvent, utf8ByteString } from '@raftd/protocol';
import type { StormEvent, WatchSeen } from '../../harnesses/storm/events.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { describe, describeVersion, isSame } from './reads-fresh.js';
import { at } from './sentence.js';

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
  shown: number;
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
  readonly finish: () => void = nothingLeft;
  readonly #context: HistoryContext;
  readonly #watches = new Map<number, KeyWatch>();
  /** The revision that every open watch must reach, or 0. */
  #dueRevision = 0;

  constructor(context: HistoryContext) {
    this.#context = context;
  }

  observe(event: StormEvent): void {
    switch (event.type) {
      case 'watch-opened':
        return this.#onOpened(event);
      case 'watch-stands':
        return this.#onStands(event.watch, event.fromRevision);
      case 'phase':
        if (event.phase === 'converged') this.#dueRevision = this.#context.log.keys.lastRevision;
        else if (event.phase === 'all-shown') this.#demandShown();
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
    const fresh = { fromRevision: undefined, revision: 0, shown: 0 };
    this.#watches.set(watch, { client, start, end, askedRevision, ...fresh });
  }

  #onStands(number: number, fromRevision: number): void {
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
    this.#context.broken('L9', `${what} (${at(this.#context.probe.trueMs)}); requested: ${asked}`);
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
      const last = `revision ${watch.revision}, of which it has delivered ${watch.shown} changes`;
      this.#broken(number, watch, seen, `no change in its range follows ${last}`);
      return;
    }
    if (!this.#isIt(expected.event, expected.revision, seen)) {
      const missed = this.#describeChange(expected.event, expected.revision);
      this.#broken(number, watch, seen, `expected ${missed}`);
    }
    watch.shown = expected.revision === watch.revision ? watch.shown + 1 : 1;
    watch.revision = expected.revision;
  }

  /** The next change that the watch must deliver. */
  #next(watch: KeyWatch): { readonly revision: number; readonly event: ChangeEvent } | undefined {
    const { keys } = this.#context.log;
    let skip = watch.shown;
    for (let revision = watch.revision; revision <= keys.lastRevision; revision += 1) {
      for (const event of keys.changesAt(revision)?.events ?? NO_EVENTS) {
        if (!isInScope(watch, event)) continue;
        if (skip === 0) return { revision, event };
        skip -= 1;
      }
      skip = 0;
    }
    return undefined;
  }

  #isIt(event: ChangeEvent, revision: number, seen: SeenChange): boolean {
    if (revision !== seen.revision) return false;
    if (seen.type === 'delete') {
      const isSameKey = event.type === 'delete' && event.key === utf8ByteString(seen.key);
      return isSameKey && event.reason === seen.reason;
    }
    if (event.type !== 'put') return false;
    const version = this.#context.log.keys.versionAt(event.record.key, revision);
    // The table keeps only the last put of a key in each revision.
    return version?.record !== event.record || isSame(version, seen.record);
  }

  isUnshown(): boolean {
    for (const watch of this.#watches.values()) if (this.#lacks(watch)) return true;
    return false;
  }

  #lacks(watch: KeyWatch): boolean {
    if (this.#dueRevision === 0) return false;
    if (watch.fromRevision === undefined) return true;
    const next = this.#next(watch);
    return next !== undefined && next.revision <= this.#dueRevision;
  }

  #demandShown(): void {
    for (const [number, watch] of this.#watches) {
      if (!this.#lacks(watch)) continue;
      const next = watch.fromRevision === undefined ? undefined : this.#next(watch);
      const lacks =
        next === undefined
          ? 'is not established'
          : `did not receive ${this.#describeChange(next.event, next.revision)}`;
      const when = at(this.#context.probe.trueMs);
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
      seen.type === 'put' ? describe(seen.record) : `the delete of ${seen.key} (${seen.reason})`;
    const when = at(this.#context.probe.trueMs);
    const what = `watch ${number} of ${client} delivered ${shown} at revision ${seen.revision}`;
    this.#context.broken('L9', `${what} (${when}); ${why}`);
  }
}

const NO_EVENTS: readonly ChangeEvent[] = [];

function isInScope({ start, end }: KeyWatch, event: ChangeEvent): boolean {
  const key = event.type === 'put' ? event.record.key : event.type === 'delete' ? event.key : '';
  return key !== '' && key >= start && key < end;
}
