import { conflictBetween } from './kv-between.js';
import type { Component } from './kv-components.js';
import { componentsOf, keysOfTxn } from './kv-components.js';
import { describeKv } from './kv-describe.js';
import { Evidence } from './kv-evidence.js';
import { hintOf, isKvRead } from './kv-hints.js';
import type { KvInput, KvOperation, KvOutput, KvVanish } from './kv-operations.js';
import { possibleActions, shownResults } from './kv-operations.js';
import type { KvState } from './kv-state.js';
import { describeState, emptyState, coversState, hashState } from './kv-state.js';
import { choicesOfKv, stepKv, vanishingOf } from './kv-step.js';
import type { Model, Partition } from './model.js';

export type KeyValueModel = Model<KvState, KvInput, KvOutput, KvVanish>;

/**
 * The model of the key-value store. The store starts empty, and each change increases its revision.
 * If a reply has no revision, the model tracks the possible revisions until later replies narrow
 * them down (`kv-draft.ts`). Each key is checked separately, unless a transaction uses it with
 * other keys. `kv-between.ts` has the checks across keys. The caller must remove rejected
 * operations from the history, and rewrite each range operation as a transaction on the individual
 * keys.
 */
export const keyValueModel: KeyValueModel = {
  name: 'key-value',
  partition: (history) => componentsOf(history).map(toPartition),
  conflict: conflictBetween,
  init: ({ operations }) => emptyState(keysOf(operations), { counts: showsCounts(operations) }),
  step: stepKv,
  choices: choicesOfKv,
  isRead: isKvRead,
  unasked: vanishingOf,
  // A write's rank is its revision. A read's rank is its revision plus 0.5.
  fits: ({ revision }, rank) => revision < Math.ceil(rank),
  covers: coversState,
  words: ({ records }) => records.length,
  hash: hashState,
  describe: describeKv,
  describeState,
};

function toPartition({ keys, operations }: Component): Partition<KvInput, KvOutput> {
  const evidence = new Evidence(operations);
  const settled = operations.filter(mayChange).map((operation) => evidence.settled(operation));
  return {
    name: keys.length === 0 ? 'no key' : keys.join(', '),
    operations: settled,
    hints: settled.map(hintOf),
  };
}

/** Filters out reads with an unknown outcome, which do not constrain the history. */
function mayChange(operation: KvOperation): boolean {
  if (operation.output !== undefined) return true;
  return possibleActions(operation).some(({ type }) => type !== 'get');
}

function keysOf(operations: readonly KvOperation[]): readonly string[] {
  const keys = new Set<string>();
  for (const { input } of operations) {
    if (input.type !== 'txn') keys.add(input.key);
    else for (const key of keysOfTxn(input)) keys.add(key);
  }
  return [...keys];
}

function showsCounts(operations: readonly KvOperation[]): boolean {
  return operations.some(hasCounts);
}

function hasCounts(operation: KvOperation): boolean {
  const { input, output } = operation;
  if (output?.revision !== undefined) return true;
  if (input.type === 'txn' && input.compare.some(({ target }) => target !== 'value')) return true;
  return shownResults(operation).some(({ result }) => {
    if (result?.type === 'put') return result.version !== undefined;
    if (result?.type !== 'get' || result.record === undefined) return false;
    const { version, createRevision, modRevision } = result.record;
    return version !== undefined || createRevision !== undefined || modRevision !== undefined;
  });
}
