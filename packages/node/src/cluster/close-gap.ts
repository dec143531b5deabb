import { rm } from 'node:fs/promises';
import type { Logger } from '@raftd/server';
import { seedDirectory } from '@raftd/storage';
import { closeStorage, openStorage } from '../host/storage.js';
import type { RaftdSettings } from '../settings/settings.js';
import { pendingBaseOf, readKnown } from './known.js';
import { readMarker } from './markers.js';
import { partsOf } from './new-cluster.js';
import { gapEdits } from './repeated-work.js';
import { stateOf } from './stored-state.js';

const NAMES_LOGGED = 100;

/** False if the directory has no recovery, or its last one is known to have served. */
export function mayHaveGap(directory: string): boolean {
  const latest = readMarker(directory, 'begun')?.beginnings.at(-1);
  if (latest === undefined) return false;
  return !readKnown(directory).clusters.some(({ cluster }) => cluster === latest.cluster);
}

/**
 * Applies `gapEdits` to a recovered cluster that has never served. The restore itself cannot,
 * because the old cluster may run further ticks after it. The new data replaces the old as a whole,
 * and a start that is interrupted before it serves only extends the gap at the next one.
 */
export async function closeGap(settings: RaftdSettings, log: Logger): Promise<void> {
  const { id: nodeId, dataDirectory: directory } = settings;
  const known = readKnown(directory);
  const storage = await openStorage(settings);
  const { cluster: identity, incarnation, start, entries, hardState } = storage.loaded;
  const isUnserved = entries.length === 0 && pendingBaseOf(directory, storage, known) !== undefined;
  const reading = isUnserved ? stateOf(storage) : Promise.resolve(undefined);
  const machine = await reading.finally(() => closeStorage(storage.store));
  if (machine === undefined || identity === undefined || start === undefined) return;
  const edits = gapEdits(machine.state, Date.now());
  const { keys, pauses, opened } = edits;
  if (keys.size + pauses.length === 0) return;
  machine.editNewCluster(edits);
  const data = { nodeId, incarnation, identity, hardState, snapshot: start.snapshot };
  const unedited = await seedDirectory({ directory, ...data, parts: partsOf(machine) });
  if (unedited !== undefined) await rm(unedited, { recursive: true, force: true });
  const report = (event: string, names: readonly string[], fact: string): void => {
    const details = { event, count: names.length, names: names.slice(0, NAMES_LOGGED) };
    if (names.length > 0) log.warn(details, `${fact}; "raftctl doctor" gives the commands`);
  };
  report('recovery_ticks_open', opened, 'these jobs have ticks that may or may not have run');
  report('recovery_paused', pauses, 'paused these elections, whose checkpoints may be behind');
}
