// Gives each trigger a tick of its own. All callers update one key, which holds the last tick and
// the digests of the latest trigger keys.

import { createHash } from 'node:crypto';
import { isTriggered, isTriggers, type JobView, parseJson, triggersKey } from '@raftd/jobs';
import type { CallOptions } from '../../calls/call.js';
import type { KeyValue } from '../../keys/key-value.js';
import type { TxnOperation } from '../../keys/txn.js';
import type { RecipeHost } from '../../calls/recipe-host.js';

const KEYS_KEPT = 1_000;

interface Accepted {
  readonly id: number;
  readonly tickMs: number;
}

interface Triggers {
  /** The time of the latest trigger's tick. The next one gets a later time. */
  readonly lastMs: number;
  /**
   * The latest triggers with a key, oldest first. The request id is 0 if it equals the revision at
   * which this value was written.
   */
  readonly keys: readonly (readonly [digest: string, tickMs: number, id: number])[];
}

export interface NewTrigger {
  /** The caller's key for preventing duplicates (`TriggerOptions.key`). */
  readonly key: string | undefined;
  /** Returns the write of the request, or throws if there is no room for one. */
  put(tickMs: number): TxnOperation;
}

function triggersIn(stored: KeyValue | undefined): Triggers {
  const json = stored && (parseJson(stored.value) as Triggers);
  if (stored === undefined || json === undefined || !isTriggers(json))
    return { lastMs: 0, keys: [] };
  const keys = json.keys.map(([digest, ms, id]) => [digest, ms, id || stored.modRevision] as const);
  return { lastMs: json.lastMs, keys };
}

/** Stores a trigger, unless an earlier one had the same key. Then returns that one. */
export async function storeTrigger(
  { client }: RecipeHost,
  view: JobView,
  trigger: NewTrigger,
  call: CallOptions,
): Promise<Accepted & { readonly repeated: boolean }> {
  const key = triggersKey(view.name);
  const digest =
    trigger.key && createHash('sha256').update(trigger.key).digest('base64url').slice(0, 16);
  let stored = await client.get(key, call);
  for (;;) {
    const { lastMs, keys } = triggersIn(stored);
    const earlier = keys.find(([it]) => it === digest);
    if (earlier !== undefined) return { tickMs: earlier[1], id: earlier[2], repeated: true };
    let tickMs = Math.max(view.nowMs, lastMs + 1);
    // Find an unused time, because the key can be missing or damaged.
    while (!isTriggered(tickMs) || view.isPending(tickMs) || view.endingOf(tickMs)) tickMs += 1;
    const added = digest === undefined ? keys : [...keys, [digest, tickMs, 0]];
    const value = JSON.stringify({ lastMs: tickMs, keys: added.slice(-KEYS_KEPT) });
    const operand = stored?.modRevision ?? 0;
    const { succeeded, revision, results } = await client.txn(
      {
        compare: [{ key, target: 'mod-revision', operator: '=', operand }],
        then: [trigger.put(tickMs), { type: 'put', key, value }],
        else: [{ type: 'get', key }],
      },
      call,
    );
    if (succeeded) return { id: revision, tickMs, repeated: false };
    stored = results.find((result) => result.type === 'get')?.record;
  }
}
