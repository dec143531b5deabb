import { byteString, type ChangeEvent, type CommandResult } from '@raftd/protocol';
import { type EntryReader, wasRejected } from './canonical-log.js';
import type { CanonicalEntry } from './canonical-entry.js';
import type { StormChecker } from './checker.js';
import type { HistoryContext } from './context.js';
import { nothingLeft } from './checker.js';
import { isKeyCommand, type KeyCommand, keyEffects } from './key-effects.js';
import { KEY_REFUSALS, keyRefusal } from './key-refusals.js';
import { isSameContent } from './same-content.js';
import { at, describeCommand } from './sentence.js';

/**
 * I15: a command on keys must have the effects and result that the preceding log entries imply. The
 * checker computes them from its own copy of the state, because comparing replicas would miss a bug
 * that they all share. Other checkers cover fencing tokens on writes (C3) and the end of leases
 * (L6, L7, L11).
 */
export function appliedRight({ log, broken }: HistoryContext): StormChecker & EntryReader {
  /**
   * The current entry's violation. It is reported last, because other checkers are more specific.
   */
  let sentence: string | undefined;
  const wrong = (entry: CanonicalEntry, what: string): void => {
    const which = `entry ${entry.index}, ${describeCommand(entry.logged)},`;
    sentence = `${which} (${at(entry.appliedAtMs)}) ${what}`;
  };

  const check = (entry: CanonicalEntry, command: KeyCommand): void => {
    const { settings } = log;
    if (settings === undefined) return;
    const { result, changes } = entry;
    const refusal = keyRefusal(log, command, settings);
    if (result.type === 'refused') {
      const { code } = result.refusal;
      if (changes !== undefined) {
        return wrong(entry, `was refused with ${code} but changed the state`);
      }
      if (code === refusal || !KEY_REFUSALS.has(code)) return;
      const due = refusal === undefined ? 'success' : `${refusal}`;
      return wrong(entry, `was refused with ${code}; expected ${due}`);
    }
    if (refusal !== undefined) {
      return wrong(entry, `succeeded; expected it to be refused with ${refusal}`);
    }
    const due = keyEffects(log.keys, command, settings.keysPerEntryMax);
    if (!isSameContent(changes?.events ?? NO_EVENTS, due.events)) {
      const did = describeEvents(changes?.events ?? NO_EVENTS);
      return wrong(entry, `had the effect: ${did}; expected: ${describeEvents(due.events)}`);
    }
    if (isSameContent(result, due.result)) return;
    const told = `returned ${describeResult(result)}`;
    wrong(entry, `${told}; expected ${describeResult(due.result)}`);
  };

  return {
    ids: ['I15'],
    wants: [],
    observe: () => undefined,
    finish: nothingLeft,
    onEntry: (entry) => {
      const { logged, isRepeat, result, changes } = entry;
      if (logged === undefined || isRepeat || wasRejected(result)) return;
      if (isKeyCommand(logged.command)) return check(entry, logged.command);
      const stray = changes?.events.find(isWrite);
      if (stray !== undefined)
        wrong(entry, `is not a write, but had the effect: ${describeEvents([stray])}`);
    },
    onSettled: () => {
      if (sentence === undefined) return;
      const told = sentence;
      sentence = undefined;
      broken('I15', told);
    },
  };
}

const NO_EVENTS = [] as const;

/** Whether only a key command can cause this event. */
function isWrite(event: ChangeEvent): boolean {
  return event.type === 'put' || (event.type === 'delete' && event.reason === 'user');
}

function describeEvents(events: readonly ChangeEvent[]): string {
  return events.length === 0 ? 'no change' : events.map(describeEvent).join(', ');
}

function describeEvent(event: ChangeEvent): string {
  if (event.type === 'delete') return `delete ${event.key}`;
  if (event.type !== 'put') return event.type;
  const { key, version, createRevision, modRevision, lease } = event.record;
  const since = `created at ${createRevision}, modified at ${modRevision}`;
  return `put ${key} (version ${version}, ${since}${lease === undefined ? '' : `, on ${lease}`})`;
}

function describeResult(result: CommandResult): string {
  return JSON.stringify(result, (_, value: unknown) =>
    value instanceof Uint8Array ? byteString(value) : value,
  );
}
