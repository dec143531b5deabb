import type {
  KvAction,
  KvActionOutput,
  KvInput,
  KvOutput,
  KvReplyRecord,
  KvTxn,
  KvExpire,
} from './kv-operations.js';
import {
  ABSENT,
  boundedBy,
  exactly,
  holds,
  isPresent,
  matchesReply,
  type KvRecord,
  type KvState,
  narrowedBy,
  rangeOf,
  type RevisionRange,
  earliestExpiryMs,
} from './kv-state.js';
import type { Spontaneous } from './model.js';

/**
 * Collects the key changes that one operation makes in the key-value model, and the range of
 * revisions that they may have.
 */
class KvDraft {
  /** The state before the operation. */
  readonly #from: KvState;
  /** A copy of the records, made at the first modification. */
  #records: KvRecord[] | undefined;
  #revision: number;
  #changes: number;
  #entry: RevisionRange | undefined;

  constructor(from: KvState) {
    this.#from = from;
    this.#revision = from.revision;
    this.#changes = from.changes;
  }

  /** Whether versions and revisions are tracked. */
  get tracksRevisions(): boolean {
    return this.#from.tracksRevisions;
  }

  /** The revision of this step's own change. */
  get entry(): RevisionRange {
    if (this.#entry === undefined) throw new Error('assertion failed: a change without revision');
    return this.#entry;
  }

  recordOf(key: string): KvRecord {
    const slot = this.#from.slots.get(key);
    if (slot === undefined) return ABSENT;
    return (this.#records ?? this.#from.records)[slot] ?? ABSENT;
  }

  put(key: string, record: KvRecord): void {
    const slot = this.#from.slots.get(key);
    if (slot === undefined) throw new Error(`assertion failed: ${key} is not in this partition`);
    this.#write(slot, record);
  }

  /** Starts a step with the revision from the reply. Returns false on a contradiction. */
  begin(isChange: boolean, shown: number | undefined): boolean {
    const { tracksRevisions } = this.#from;
    const next = this.#revision + (isChange ? 1 : 0);
    if (shown !== undefined && shown < next) return false;
    if (isChange && tracksRevisions) this.#changes += 1;
    if (isChange) {
      const change = this.#changes;
      const open = tracksRevisions ? rangeOf(change, next, Infinity) : rangeOf(0, 0, Infinity);
      this.#entry = shown === undefined ? open : exactly(change, shown);
    }
    if (tracksRevisions) this.#revision = shown ?? next;
    return shown === undefined || this.narrowRevisions(rangeOf(this.#changes, -Infinity, shown));
  }

  /** Uses one change's revision to narrow the others. Returns false on a contradiction. */
  narrowRevisions(known: RevisionRange): boolean {
    const records = this.#records ?? this.#from.records;
    for (let slot = 0; slot < records.length; slot += 1) {
      const record = (this.#records ?? records)[slot] ?? ABSENT;
      const modified = boundedBy(record.modified, known);
      const created = boundedBy(record.created, known);
      if (modified === undefined || created === undefined) return false;
      if (modified === record.modified && created === record.created) continue;
      this.#write(slot, { ...record, modified, created });
      // Excluded revisions may have narrowed the range further than `known`.
      if (record.modified.excluded.length > 0 && !this.narrowRevisions(modified)) return false;
      if (record.created.excluded.length > 0 && !this.narrowRevisions(created)) return false;
    }
    if (this.#entry !== undefined) {
      this.#entry = boundedBy(this.#entry, known);
      if (this.#entry === undefined) return false;
    }
    this.#revision = Math.max(this.#revision, known.min + this.#changes - known.change);
    return true;
  }

  /** Returns the state after the operation, or the original object if nothing changed. */
  state(): KvState {
    const from = this.#from;
    const isSame = this.#records === undefined && this.#changes === from.changes;
    if (isSame && this.#revision === from.revision) return from;
    const { slots, tracksRevisions } = from;
    const records = this.#records ?? from.records;
    return {
      slots,
      records,
      revision: this.#revision,
      changes: this.#changes,
      tracksRevisions,
    };
  }

  #write(slot: number, record: KvRecord): void {
    this.#records ??= this.#from.records.slice();
    this.#records[slot] = record;
  }
}

/**
 * If a transaction's outcome is unknown, the linearizability checker tries each possible result,
 * numbered by `choice`. This value of `choice` selects the `then` branch. All other values select
 * `else`.
 */
const THEN = 0;

/** Implements `Model.step` for the key-value model. */
export function stepKv(
  state: KvState,
  input: KvInput,
  output: KvOutput | undefined,
  choice: number,
): KvState | undefined {
  const draft = new KvDraft(state);
  if (input.type !== 'txn') {
    const result = output?.type === 'txn' ? undefined : output;
    return act(draft, [input], { results: [result], isKnown: result !== undefined, output });
  }
  const txn = output?.type === 'txn' ? output : undefined;
  const succeeded = txn?.succeeded ?? choice === THEN;
  const isPossible = succeeded
    ? allHold(draft, input)
    : oneFails(draft, input, txn === undefined ? choice - 1 : choice);
  if (!isPossible) return undefined;
  const actions = succeeded ? input.then : input.else;
  return act(draft, actions, { results: txn?.results, isKnown: txn !== undefined, output });
}

/** Implements `Model.choices`: returns the number of outcomes that the search must try. */
export function choicesOfKv(input: KvInput, output: KvOutput | undefined): number {
  if (input.type !== 'txn') return 1;
  if (output?.type === 'txn') return output.succeeded ? 1 : failuresOf(input);
  return 1 + failuresOf(input);
}

/**
 * Returns the number of ways in which a transaction can fail that the search must try. It matters
 * which comparison fails first only if several of them constrain a revision.
 */
function failuresOf({ compare }: KvTxn): number {
  if (compare.length < 2) return 1;
  let telling = 0;
  for (const { target } of compare) {
    if (target === 'mod-revision' || target === 'create-revision') telling += 1;
  }
  return telling < 2 ? 1 : compare.length;
}

interface Reply {
  readonly results: readonly (KvActionOutput | undefined)[] | undefined;
  /** Whether the client received a reply. */
  readonly isKnown: boolean;
  readonly output: KvOutput | undefined;
}

/**
 * Applies the actions at one revision. Returns undefined if they contradict the reply, or if there
 * is no reply and nothing changed.
 */
function act(draft: KvDraft, actions: readonly KvAction[], told: Reply): KvState | undefined {
  if (!isAnswerTo(actions, told.results)) return undefined;
  const changes = isChange(draft, actions);
  if (!changes && !told.isKnown) return undefined;
  if (!draft.begin(changes, told.output?.revision)) return undefined;
  for (let at = 0; at < actions.length; at += 1) {
    if (!perform(draft, actions[at] as KvAction, told.results?.[at])) return undefined;
  }
  return draft.state();
}

function isAnswerTo(actions: readonly KvAction[], results: Reply['results']): boolean {
  if (results === undefined) return true;
  if (results.length !== actions.length) return false;
  for (let at = 0; at < actions.length; at += 1) {
    const result = results[at];
    if (result !== undefined && result.type !== actions[at]?.type) return false;
  }
  return true;
}

/**
 * Whether the actions change a key. It is enough to check each delete against the state before the
 * step, because an earlier put in the same step is already a change.
 */
function isChange(draft: KvDraft, actions: readonly KvAction[]): boolean {
  for (const action of actions) {
    if (action.type === 'put') return true;
    if (action.type === 'delete' && isPresent(draft.recordOf(action.key))) return true;
  }
  return false;
}

/** Returns false if the action contradicts the result. */
function perform(draft: KvDraft, action: KvAction, result: KvActionOutput | undefined): boolean {
  const record = draft.recordOf(action.key);
  switch (action.type) {
    case 'put': {
      const version = draft.tracksRevisions ? record.version + 1 : 1;
      const shown = result?.type === 'put' ? result.version : undefined;
      if (shown !== undefined && shown !== version) return false;
      const { entry } = draft;
      const created = isPresent(record) ? record.created : entry;
      const leased = action.leaseEndsFromMs === undefined ? undefined : action;
      draft.put(action.key, { value: action.value, version, created, modified: entry, leased });
      return true;
    }
    case 'delete': {
      const shown = result?.type === 'delete' ? result.deleted : undefined;
      if (shown !== undefined && shown !== (isPresent(record) ? 1 : 0)) return false;
      if (record !== ABSENT) draft.put(action.key, ABSENT);
      return true;
    }
    case 'get':
      if (result?.type !== 'get') return true;
      if (result.record === undefined) return !isPresent(record);
      return shows(draft, action.key, result.record);
    default:
      return action satisfies never;
  }
}

/** Narrows the state by a record in a reply. Returns false on a contradiction. */
function shows(draft: KvDraft, key: string, shown: KvReplyRecord): boolean {
  const { createRevision, modRevision } = shown;
  const record = draft.recordOf(key);
  if (!matchesReply(record, shown)) return false;
  const { created, modified } = record;
  return (
    (createRevision === undefined ||
      draft.narrowRevisions(exactly(created.change, createRevision))) &&
    (modRevision === undefined || draft.narrowRevisions(exactly(modified.change, modRevision)))
  );
}

function allHold(draft: KvDraft, { compare }: KvTxn): boolean {
  for (const it of compare) {
    const record = draft.recordOf(it.key);
    const outcome = holds(record, it);
    if (outcome === false) return false;
    if (outcome === undefined && !draft.narrowRevisions(narrowedBy(record, it, true))) return false;
  }
  return true;
}

/**
 * Narrows the state, given that one comparison failed. If it is unknown which, assumes that the one
 * that `choice` selects is the first to fail.
 */
function oneFails(draft: KvDraft, { compare }: KvTxn, choice: number): boolean {
  const outcomes = compare.map((it) => holds(draft.recordOf(it.key), it));
  if (outcomes.includes(false)) return choice === 0;
  const first = outcomes.indexOf(undefined);
  if (first === -1) return false;
  const isOnly = first === outcomes.lastIndexOf(undefined);
  if (isOnly && choice > 0) return false;
  const failing = isOnly ? first : choice;
  if (outcomes[failing] !== undefined) return false;
  for (let at = first; at <= failing; at += 1) {
    const it = compare[at];
    if (it === undefined || outcomes[at] !== undefined) continue;
    const taught = narrowedBy(draft.recordOf(it.key), it, at !== failing);
    if (!draft.narrowRevisions(taught)) return false;
  }
  return true;
}

/** Returns the spontaneous operation that deletes the `choice`-th leased key with its lease. */
export function keyExpiryOf(
  state: KvState,
  choice: number,
): Spontaneous<KvState, KvExpire> | undefined {
  let leasedBefore = 0;
  for (const [slot, record] of state.records.entries()) {
    const { leased } = record;
    if (leased === undefined || leasedBefore++ < choice) continue;
    const one = state.tracksRevisions ? 1 : 0;
    const revision = state.revision + one;
    const changes = state.changes + one;
    return {
      state: { ...state, records: state.records.with(slot, ABSENT), revision, changes },
      fromMs: earliestExpiryMs(record),
      input: { type: 'vanish', put: leased },
    };
  }
  return undefined;
}
