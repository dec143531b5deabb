import type { QueryResult } from '../commands/results.js';
import { DEFAULT_SETTINGS } from '../settings.js';
import { byCodeUnits } from '../state/ordered-map.js';
import type { State } from '../state/state.js';
import type { ByteString, LeaseId } from '../types.js';
import { Evaluation } from './evaluation.js';
import { finish, type Pausable } from './pausable.js';
import type { ChangeHistory, EtcdQuery, EtcdTxn } from './types.js';

const PAGE_BYTES_MAX = 1024 * 1024;
const PAGE_NAMES_MAX = 5_000;

export function answerEtcdQuery(
  state: State,
  query: EtcdQuery,
  history: ChangeHistory | undefined,
): QueryResult {
  switch (query.type) {
    case 'etcd-read':
      return finish(readEtcd(state, query.txn, history));
    case 'etcd-status':
      return { type: 'etcd-status', revision: state.revision, compacted: state.etcd?.compacted };
    case 'etcd-lease-keys': {
      const keys = Array.from(state.leases.get(query.lease)?.keys ?? []);
      return page(state, keys.sort(byCodeUnits), query.after);
    }
    case 'etcd-leases':
      return page(state, state.etcdLeases.keys(query.after as string as LeaseId), query.after);
  }
}

/** Runs a read-only etcd transaction, with pauses in which other work can run. */
export function* readEtcd(
  state: State,
  txn: EtcdTxn,
  history: ChangeHistory | undefined,
): Pausable<QueryResult> {
  const settings = state.settings ?? DEFAULT_SETTINGS;
  const result = yield* new Evaluation(state, settings, { type: 'query', history }).run(txn);
  return 'code' in result ? { type: 'refused', refusal: result } : result;
}

function page({ revision }: State, sorted: Iterable<string>, after: string): QueryResult {
  const names: ByteString[] = [];
  let bytes = 0;
  for (const name of sorted) {
    if (name <= after) continue;
    bytes += name.length;
    if (bytes > PAGE_BYTES_MAX || names.length === PAGE_NAMES_MAX)
      return { type: 'etcd-names', revision, names, more: true };
    names.push(name as ByteString);
  }
  return { type: 'etcd-names', revision, names, more: false };
}
