import type { RangePage } from '@raftd/client';
import type { Outcome } from '../call-log.js';
import { ALL_KEYS } from '../names.js';
import type { Worker } from '../worker.js';
import { callOptions } from './call-options.js';
import { sawRevision, seenRecord } from './seen.js';

/** The share of range reads that use small pages. */
const SMALL_PAGES_PERCENT = 40;
const SMALL_PAGE = 3;

export function range(worker: Worker): Promise<Outcome<RangePage>> {
  const limit = worker.rng.percent(SMALL_PAGES_PERCENT) ? SMALL_PAGE : undefined;
  return worker.callLog.record(
    () => ({ type: 'range', ...ALL_KEYS }),
    () => worker.client.rangeAll(ALL_KEYS, { ...callOptions(worker), limit }),
    ({ revision, records }) => {
      sawRevision(worker, revision);
      return { type: 'page', revision, records: records.map(seenRecord) };
    },
  );
}
