import { assert } from './assert.js';
import { batchEnd, bytesBetween, lastUnloaded, minIndex, termAt, unloadEntries } from './log.js';
import type { LogLoad } from './ready.js';
import type { RaftState } from './state.js';
import type { Entry, LogIndex } from './types.js';

/**
 * Frees the applied entries. A leader keeps those that it has yet to send to a peer, unless they
 * exceed `lagBytesMax`.
 */
export function unloadApplied(state: RaftState, lagBytesMax: number): void {
  const { log, role, appliedIndex } = state;
  let through = appliedIndex;
  for (const { next } of role.type === 'leader' ? role.progress : []) {
    const sent = (next - 1) as LogIndex;
    if (sent >= through || sent < log.base.index) continue;
    if (bytesBetween(log, sent, appliedIndex) <= lagBytesMax) through = sent;
  }
  if (through > lastUnloaded(log)) unloadEntries(log, through);
}

/**
 * Returns unloaded entries that follow `after`, if they have just been read from disk. Otherwise
 * asks the driver for about `bytesMax` of them.
 */
export function loadEntries(
  state: RaftState,
  after: LogIndex,
  bytesMax: number,
): readonly Entry[] | undefined {
  const known = state.loads.find(({ load }) => load.after === after);
  if (known !== undefined) return known.entries;
  const { log, outbox } = state;
  const load = { after, through: minIndex(batchEnd(log, after, bytesMax), lastUnloaded(log)) };
  state.loads = [...state.loads, { load, entries: undefined }];
  outbox.loads = [...(outbox.loads ?? []), load];
  return undefined;
}

/** Keeps the result of a read for the next `ready()`, unless the log was truncated meanwhile. */
export function onLoaded(state: RaftState, load: LogLoad, entries: readonly Entry[]): void {
  if (!state.loads.some((one) => one.load === load)) return;
  const last = entries.at(-1);
  const isWhole = entries.length === load.through - load.after && last?.index === load.through;
  assert(isWhole, 'loaded entries differ from the requested range');
  const term = termAt(state.log, last.index);
  assert(term === undefined || term === last.term, 'loaded entries differ from the log');
  state.loads = state.loads.map((one) => (one.load === load ? { load, entries } : one));
}

/** Frees the entries that were read from disk. Whoever needed them has taken them by now. */
export function dropLoaded(state: RaftState): void {
  if (state.loads.length === 0) return;
  state.loads = state.loads.filter(({ entries }) => entries === undefined);
}
