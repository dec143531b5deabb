import type { ChangeEvent, Changes, WatchTarget, WatchView } from '@raftd/protocol';
import { eventBytes } from '../requests/sizes.js';
import { matchesTarget } from './watch-index.js';

/** Which events a watch gets (`target`), and in which form (`view`). */
export interface Selector {
  readonly target: WatchTarget;
  readonly view: WatchView;
}

/**
 * A revision's events for one watch. `more` means that the revision continues in the next frame.
 */
export type WatchedChanges = Changes & { readonly more: boolean };

/** The content of one frame. Watches that are sent the same `changes` share its encoding. */
export interface EventFrame {
  readonly changes: readonly WatchedChanges[];
  readonly bytes: number;
}

/**
 * Divides revisions into frames. If one revision is split, all its parts but the last have `more`
 * set. The last part ends its frame, so that a slow watch can stop there.
 */
export function framesOf(revisions: readonly Changes[], bytesMax: number): readonly EventFrame[] {
  const frames: EventFrame[] = [];
  let changes: WatchedChanges[] = [];
  let bytes = 0;
  for (const { revision, events } of revisions) {
    let start = 0;
    for (let at = 0; at < events.length; at += 1) {
      const size = eventBytes(events[at] as ChangeEvent);
      if (bytes > 0 && bytes + size > bytesMax) {
        if (at > start) changes.push({ revision, events: events.slice(start, at), more: true });
        frames.push({ changes, bytes });
        changes = [];
        bytes = 0;
        start = at;
      }
      bytes += size;
    }
    changes.push({ revision, events: start === 0 ? events : events.slice(start), more: false });
    if (start === 0) continue;
    frames.push({ changes, bytes });
    changes = [];
    bytes = 0;
  }
  if (changes.length > 0) frames.push({ changes, bytes });
  return frames;
}

/** Those of the events that a watch gets, in the form in which it gets them. */
export function shownEvents(
  { target, view }: Selector,
  events: readonly ChangeEvent[],
): readonly ChangeEvent[] {
  const shown = events.filter((one) => matchesTarget(one, target) && isShown(view, one));
  return view.previous ? shown : shown.map(withoutPrevious);
}

/** Whether the view lets a watch see the event. */
export function isShown({ only }: WatchView, { type }: ChangeEvent): boolean {
  return only === undefined || only === type || (type !== 'put' && type !== 'delete');
}

export function withoutPrevious(event: ChangeEvent): ChangeEvent {
  if (event.type === 'put') return event.previous ? { type: 'put', record: event.record } : event;
  if (event.type !== 'delete' || event.previous === undefined) return event;
  return { type: 'delete', key: event.key, reason: event.reason };
}
