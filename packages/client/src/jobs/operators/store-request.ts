// All callers update one key with each request, so that together they keep to the limit, and each
// trigger gets a tick of its own. The key holds the last tick and the latest trigger keys.

import { createHash } from 'node:crypto';
import * as jobs from '@raftd/jobs';
import { limitExceeded } from '../../base/errors.js';
import type { CallOptions } from '../../calls/call.js';
import type { KeyValue } from '../../keys/key-value.js';
import type { RecipeHost } from '../../calls/recipe-host.js';
import { requestsIn } from './read.js';

const KEYS_KEPT = 1_000;
const REQUESTS_MAX = 100;

interface Triggers {
  /** The time of the latest trigger's tick. The next one gets a later time. */
  readonly lastMs: number;
  /**
   * The latest triggers with a key, oldest first. The request id is 0 if it equals the revision at
   * which this value was written.
   */
  readonly keys: readonly (readonly [digest: string, tickMs: number, id: number])[];
}

/** A trigger gets its tick when it is stored. `key` is its `TriggerOptions.key`. */
type NewRequest = Omit<jobs.JobRequest, 'id'> & {
  key?: string | undefined;
  needsOutcomes?: boolean;
};

function triggersIn(stored: KeyValue | undefined): Triggers {
  const json = stored && (jobs.parseJson(stored.value) as Triggers);
  if (stored === undefined || json === undefined || !jobs.isTriggers(json))
    return { lastMs: 0, keys: [] };
  const keys = json.keys.map(([digest, ms, id]) => [digest, ms, id || stored.modRevision] as const);
  return { lastMs: json.lastMs, keys };
}

/** Stores a request, unless an earlier trigger had the same key. Then returns that one. */
export async function storeRequest(
  { client, ports }: RecipeHost,
  view: jobs.JobView,
  { key: own, needsOutcomes = false, ...request }: NewRequest,
  { dryRun, ...call }: CallOptions & { readonly dryRun?: boolean | undefined },
): Promise<Pick<jobs.JobRequest, 'id' | 'ticksMs'> & { readonly repeated: boolean }> {
  const [key, prefix] = [jobs.triggersKey(view.name), jobs.requestPrefix(view.name)];
  const digest = own && createHash('sha256').update(own).digest('base64url').slice(0, 16);
  let stored: KeyValue | undefined;
  // Each request raises the key's version, so there is room below this one without a new count.
  for (let fullAtVersion = 0; ;) {
    if ((stored?.version ?? 0) >= fullAtVersion) {
      const { records } = await client.rangeAll({ prefix }, call);
      stored = records.find(({ keyText }) => keyText === key);
      const waiting = requestsIn(records).filter((it) => jobs.ticksLeft(view.record, it).length);
      fullAtVersion = (stored?.version ?? 0) + REQUESTS_MAX - waiting.length;
    }
    const { lastMs, keys } = triggersIn(stored);
    const earlier = keys.find(([it]) => it === digest);
    if (earlier !== undefined) return { ticksMs: [earlier[1]], id: earlier[2], repeated: true };
    if ((stored?.version ?? 0) >= fullAtVersion)
      throw limitExceeded('job', REQUESTS_MAX, 'waiting requests');
    const tickMs = request.action === 'trigger' ? view.triggerTickAfter(lastMs) : undefined;
    const ticksMs = tickMs === undefined ? request.ticksMs : [tickMs];
    if (dryRun === true) return { id: 0, ticksMs, repeated: false };
    const added = digest === undefined ? keys : [...keys, [digest, tickMs, 0]];
    const value = JSON.stringify({ lastMs: tickMs ?? lastMs, keys: added.slice(-KEYS_KEPT) });
    const put = {
      key: prefix + ports.randomId(),
      value: jobs.encodeRequest({ ...request, ticksMs, needsOutcomes }),
    };
    const operand = stored?.modRevision ?? 0;
    const { succeeded, revision, results } = await client.txn(
      {
        compare: [{ key, target: 'mod-revision', operator: '=', operand }],
        then: [put, { key, value }].map((it) => ({ type: 'put', ...it })),
        else: [{ type: 'get', key }],
      },
      call,
    );
    if (succeeded) return { id: revision, ticksMs, repeated: false };
    stored = results.find((result) => result.type === 'get')?.record;
  }
}
