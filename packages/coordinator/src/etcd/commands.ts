import { invalidArgument, outOfRange, refused } from '../commands/refusals.js';
import type { CommandResult } from '../commands/results.js';
import { TOKEN_BASE_LIMIT } from '../elections/tokens.js';
import { deleteKeyRange, putKey } from '../keys/kv.js';
import type { Entry } from '../state/entry.js';
import type { State } from '../state/state.js';
import type { Revision, Settings } from '../types.js';
import { ETCD_REASONS, Evaluation } from './evaluation.js';
import { etcdSettings } from './limits.js';
import { finish } from './pausable.js';
import type { EtcdCommand, EtcdTxn } from './types.js';

/** Applies a command of the etcd API. */
export function onEtcdCommand(
  state: State,
  entry: Entry,
  settings: Settings,
  command: EtcdCommand,
): CommandResult {
  if (command.type === 'etcd-txn') return onEtcdTxn(state, entry, settings, command.txn);
  const compacted = state.etcd?.compacted ?? -1;
  if (command.type === 'etcd-enable') return raiseRevisions(state, 1, compacted);
  const { revision } = command;
  if (command.type === 'etcd-compact') {
    if (revision <= compacted) return refused(invalidArgument('revision', ETCD_REASONS.compacted));
    if (revision > state.revision) return refused(invalidArgument('revision', ETCD_REASONS.future));
  }
  const invalid = outOfRange(
    'revision',
    revision,
    Math.max(state.revision, Number(TOKEN_BASE_LIMIT)),
  );
  if (invalid !== undefined) return refused(invalid);
  return raiseRevisions(state, revision, Math.max(compacted, revision));
}

/**
 * Sets the compaction revision to `compacted`, and raises the store's revision to `atLeast` if it
 * is lower. Emits no event.
 */
export function raiseRevisions(state: State, atLeast: number, compacted: number): CommandResult {
  const revision = Math.max(state.revision, atLeast, 1) as Revision;
  const lastChanges =
    revision > state.revision ? { revision, events: [] } : state.etcd?.lastChanges;
  state.revision = revision;
  state.etcd = { compacted, lastChanges };
  return { type: 'etcd-result', revision, branches: [], outputs: [] };
}

function onEtcdTxn(state: State, entry: Entry, settings: Settings, txn: EtcdTxn): CommandResult {
  const evaluation = new Evaluation(state, etcdSettings(state, settings), { type: 'command' });
  const result = finish(evaluation.run(txn));
  if ('code' in result) return refused(result);
  for (const write of evaluation.writes) {
    if (write.type === 'put') putKey(state, entry, write);
    else deleteKeyRange(state, entry, write, Number.POSITIVE_INFINITY);
  }
  return result;
}
