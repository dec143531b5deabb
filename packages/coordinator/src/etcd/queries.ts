import type { QueryResult } from '../commands/results.js';
import { DEFAULT_SETTINGS } from '../settings.js';
import { byCodeUnits } from '../state/ordered-map.js';
import type { State } from '../state/state.js';
import type { ByteString } from '../types.js';
import { Evaluation } from './evaluation.js';
import { isEtcdLease } from './lease-ids.js';
import type { ChangeHistory, EtcdQuery } from './types.js';

const PAGE_BYTES_MAX = 1024 * 1024;

export function answerEtcdQuery(
  state: State,
  query: EtcdQuery,
  history: ChangeHistory | undefined,
): QueryResult {
  switch (query.type) {
    case 'etcd-read': {
      const settings = state.settings ?? DEFAULT_SETTINGS;
      const result = new Evaluation(state, settings, { type: 'query', history }).run(query.txn);
      return 'code' in result ? { type: 'refused', refusal: result } : result;
    }
    case 'etcd-status':
      return { type: 'etcd-status', revision: state.revision, compacted: state.etcd?.compacted };
    case 'etcd-lease-keys':
      return page(state, Array.from(state.leases.get(query.lease)?.keys ?? []), query.after);
    case 'etcd-leases':
      return page(
        state,
        Array.from(state.leases.values(), ({ id }) => id).filter(isEtcdLease),
        query.after,
      );
  }
}

function page({ revision }: State, all: readonly string[], after: string): QueryResult {
  const rest = all.filter((name) => name > after).sort(byCodeUnits) as ByteString[];
  let bytes = 0;
  const names = rest.filter((name) => {
    bytes += name.length;
    return bytes <= PAGE_BYTES_MAX;
  });
  return { type: 'etcd-names', revision, names, more: names.length < rest.length };
}
