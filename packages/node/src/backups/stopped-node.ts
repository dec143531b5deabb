import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BackupHeader } from '@raftd/protocol';
import type { Coordinator } from '@raftd/coordinator';
import { copyContent, hasContent, openLevelStorage, type OpenStorage } from '@raftd/storage';
import { lastConfiguration, lastTerm, stateOf } from '../cluster/stored-state.js';
import { closeStorage } from '../host/storage.js';
import { drawIncarnation } from '../host/system.js';
import { UsageError } from '../settings/usage-error.js';

/** A stopped node's state machine, and the header for a backup of it. */
export interface StoredState {
  readonly header: BackupHeader;
  readonly machine: Coordinator;
}

/**
 * Loads a stopped node's snapshot and whole log from a temporary copy. As with
 * `--force-new-cluster`, that includes entries that are not known to be committed.
 */
export async function readStoppedNode(directory: string): Promise<StoredState> {
  const empty = new UsageError('NO_DATA', `${directory} holds no data; check --data-dir`);
  if (!hasContent(directory)) throw empty;
  const copy = mkdtempSync(join(tmpdir(), 'raftd-copy-'));
  try {
    await copyContent(directory, copy);
    const options = { nodeId: undefined, incarnation: drawIncarnation, ballastBytes: 0 };
    const storage = await openLevelStorage({ directory: copy, ...options });
    const machine = await stateOf(storage).finally(() => closeStorage(storage.store));
    if (!machine.initialized) throw empty;
    return { header: headerOf(storage, machine.appliedIndex), machine };
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function headerOf(storage: OpenStorage, index: number): BackupHeader {
  const { cluster, incarnation } = storage.loaded;
  const members = lastConfiguration(storage.loaded)?.members ?? [];
  const self = [...members, ...(cluster?.members ?? [])].find(
    (it) => it.incarnation === incarnation,
  );
  return {
    cluster: cluster?.clusterId ?? '',
    node: self?.id ?? '',
    index,
    term: lastTerm(storage),
    members: members.map(({ id, address }) => ({ id, address })),
    takenAt: new Date().toISOString(),
  };
}
