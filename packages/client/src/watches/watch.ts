import type { ChangeEvent, Changes, EndReason, KeyRecord, Revision } from '@raftd/protocol';
import { checkFields } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkObject } from '../arguments/values.js';
import { invalidArgument } from '../base/errors.js';
import type { WatchContext } from '../core/contexts.js';
import { KeyValue } from '../keys/key-value.js';
import {
  type Bytes,
  keyBytes,
  type KeyRange,
  textOf,
  toRange,
  toSingleRange,
} from '../keys/keys.js';
import { callListener } from '../warnings/unhandled-errors.js';
import { Subscription } from './subscription.js';
import { type WatchHandlers, WatchStream } from './watch-stream.js';

/** What to watch: one key, or a range of keys. */
export type WatchScope = { readonly key: Bytes } | { readonly range: KeyRange } | KeyRange;

export interface WatchOptions {
  /**
   * The first revision to deliver. The watch fails with COMPACTED if it is too old. Default: the
   * revision after the current one.
   */
  readonly fromRevision?: number | undefined;
  /** Ends the watch. */
  readonly signal?: AbortSignal | undefined;
  /** Reports only puts or only deletes. Default: both. */
  readonly only?: 'put' | 'delete' | undefined;
  /** Includes each key's previous record. */
  readonly previous?: boolean | undefined;
  /** Called once when the watch is established, with its first revision. */
  readonly onOpened?: ((from: Revision) => void) | undefined;
}

export interface WatchProgressOptions extends WatchOptions {
  /** Also yields `WatchProgress` items. */
  readonly progress: boolean;
}

/** A change to one key. The events of a transaction share a revision. */
export type WatchEvent =
  | {
      readonly type: 'put';
      readonly revision: Revision;
      readonly record: KeyValue;
      /** The replaced record. Present only if the `previous` option is on and the key existed. */
      readonly previous: KeyValue | undefined;
      /** True for the last event of a revision. A new watch can then resume from `revision + 1`. */
      readonly last: boolean;
    }
  | {
      readonly type: 'delete';
      readonly revision: Revision;
      readonly key: Uint8Array;
      /** The key read as UTF-8. */
      readonly keyText: string;
      readonly reason: EndReason;
      /** The deleted record. Set only with the `previous` option. */
      readonly previous: KeyValue | undefined;
      readonly last: boolean;
    };

/**
 * Reports that all events up to `revision` were delivered. It is sent about every 10 s if only keys
 * outside the watch are changing.
 */
export interface WatchProgress {
  readonly type: 'progress';
  readonly revision: Revision;
}

/**
 * Yields key changes. Throws `signal.reason` on abort, and COMPACTED if the next changes to deliver
 * are no longer stored.
 */
export function watch(
  core: WatchContext,
  scope: WatchScope,
  options: WatchOptions | WatchProgressOptions,
): Subscription<WatchEvent | WatchProgress> {
  const target = { type: 'range', ...toScope(scope) } as const;
  const { only, previous = false } = options;
  const fromRevision = options.fromRevision as Revision | undefined;
  const view = only === undefined && !previous ? undefined : { only, previous };
  const progress = 'progress' in options && options.progress;
  return new Subscription<WatchEvent | WatchProgress>(core, options, (sink) => {
    let isOpened = false;
    const handlers: WatchHandlers = {
      onOpened: (from) => {
        if (isOpened) return;
        isOpened = true;
        callListener(core.ports, 'onOpened', () => options.onOpened?.(from));
      },
      onChanges: (changes) => {
        for (const event of toEvents(changes)) sink.push(event);
        const { revision, events } = changes;
        if (progress && events.length === 0) sink.push({ type: 'progress', revision });
      },
      onFailed: (error) => {
        const end = (): void => sink.end({ error });
        if (error.code !== 'PERMISSION_DENIED') return end();
        core.requests.explain(error, { read: [target] }).catch(end);
      },
    };
    return new WatchStream(core, target, fromRevision, handlers, view);
  });
}

function toEvents({ revision, events }: Changes): readonly WatchEvent[] {
  const shown: UnplacedEvent[] = [];
  for (const event of events) {
    const one = toEvent(event, revision);
    if (one !== undefined) shown.push(one);
  }
  return shown.map((event, position) =>
    Object.assign({}, event, { last: position === shown.length - 1 }),
  );
}

/** A `WatchEvent` whose `last` field is not set yet. */
type UnplacedEvent =
  | Omit<Extract<WatchEvent, { readonly type: 'put' }>, 'last'>
  | Omit<Extract<WatchEvent, { readonly type: 'delete' }>, 'last'>;

function toEvent(event: ChangeEvent, revision: Revision): UnplacedEvent | undefined {
  switch (event.type) {
    case 'put':
      return {
        type: 'put',
        revision,
        record: new KeyValue(event.record),
        previous: toKeyValue(event.previous),
      };
    case 'delete': {
      const key = keyBytes(event.key);
      const previous = toKeyValue(event.previous);
      return {
        type: 'delete',
        revision,
        key,
        keyText: textOf(key),
        reason: event.reason,
        previous,
      };
    }
    case 'queued':
    case 'left':
    case 'granted':
    case 'ending':
    case 'ended':
      return undefined;
    default:
      return event satisfies never;
  }
}

function toKeyValue(record: KeyRecord | undefined): KeyValue | undefined {
  return record === undefined ? undefined : new KeyValue(record);
}

function toScope(scope: WatchScope): ReturnType<typeof toRange> {
  checkObject('scope', scope, '{ key }, { prefix } or { start, end }');
  const chosen = toOneScope(scope);
  return 'key' in chosen ? toSingleRange(chosen.key) : toRange(chosen.range);
}

type AnyScope = Partial<Record<'key' | 'prefix' | 'start' | 'end', Bytes> & { range: KeyRange }>;

/** Returns the key or the range that a scope names. Throws INVALID_ARGUMENT if it names both. */
export function toOneScope(
  scope: WatchScope,
): { readonly key: Bytes } | { readonly range: KeyRange } {
  checkFields(shapes.SCOPE, scope);
  const { key, range, prefix, start, end } = scope as AnyScope;
  const hasBounds = (prefix ?? start ?? end) !== undefined;
  if (key !== undefined && (hasBounds || range !== undefined))
    throw invalidArgument('key', 'cannot be combined with a range');
  if (range !== undefined && hasBounds)
    throw invalidArgument('range', 'cannot be combined with prefix, start or end');
  checkFields(shapes.BOUNDS, range);
  if (range !== undefined) return { range };
  return 'key' in scope && !hasBounds ? { key: scope.key } : { range: scope as KeyRange };
}
