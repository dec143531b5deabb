import type { Logger } from '@raftd/server';
import { type LoadedStore, retireDirectory, StorageError } from '@raftd/storage';
import { type Notes, readNote } from '../notes.js';
import { UsageError } from '../usage-error.js';
import { askBriefly, askUntilAnswered } from './asking-in.js';
import { otherNodes, type RaftdSettings } from './settings.js';
import { closeStorage, openStorage } from './storage.js';

/**
 * `--rejoin`: puts the content of the data directory away where the node cannot go on with it, so
 * that it comes back empty and as a new member. One that is in order stays: the flag may be left
 * in a command line. Nothing is put away before a leader has answered, since until then it may be
 * all that is left, and nothing is ever deleted. Interrupted at any point, the next start goes on.
 */
export async function makeWay(settings: RaftdSettings, log: Logger): Promise<void> {
  const endpoints = nodesToRejoin(settings);
  const reason = await reasonToLeave(settings, endpoints, log);
  if (reason === undefined) return;
  log.warn({ reason }, 'this node cannot go on with its data directory; asks to come back as new');
  await askUntilAnswered(endpoints, log, (client) => client.members.list());
  const path = await retireDirectory(settings.dataDirectory);
  log.warn(
    { path },
    'the data directory is put away; nobody needs it once this node has caught up',
  );
}

/** Whoever could take this node back. */
export function nodesToRejoin(settings: RaftdSettings): string {
  const endpoints = otherNodes(settings);
  if (endpoints !== undefined) return endpoints;
  const message =
    '--rejoin: names nobody who could take this node back; add --peers, or --join with a node of ' +
    'its cluster. A cluster of one comes back from a backup: raftctl snapshot restore';
  throw new UsageError('NOBODY_TO_ASK', message);
}

async function reasonToLeave(
  settings: RaftdSettings,
  endpoints: string,
  log: Logger,
): Promise<string | undefined> {
  const { dataDirectory } = settings;
  let loaded: LoadedStore;
  let unfit: Notes['unfit'] | undefined;
  try {
    const storage = await openStorage(settings);
    await closeStorage(storage.store);
    loaded = storage.loaded;
    unfit = readNote(dataDirectory, 'unfit');
    // A start needs this one, too: here it matters only whether it can be read.
    readNote(dataDirectory, 'begun');
  } catch (error) {
    if (error instanceof StorageError && error.code === 'DATA_DAMAGED') return error.message;
    throw error;
  }
  const { cluster, incarnation } = loaded;
  if (cluster === undefined) return undefined;
  if (unfit?.incarnation === incarnation) return unfit.message;
  const list = await askBriefly(endpoints, (client) => client.members.list());
  if (list === undefined) {
    log.warn({}, '--rejoin: nobody says that this node is no member, so it starts as it is');
    return undefined;
  }
  if (list.cluster !== cluster.clusterId) {
    return `its data are of cluster ${cluster.clusterId}, ${endpoints} of ${list.cluster}`;
  }
  const self = list.members.find((member) => member.id === settings.id);
  if (self?.incarnation !== incarnation) {
    // A change that is undone would leave a good voter without its data.
    if (list.settled) return `${settings.id} is no member with these data`;
    log.warn({}, '--rejoin: the members are changing just now, so it starts as it is');
    return undefined;
  }
  log.warn({}, '--rejoin: found no fault in the data or the membership; using the existing data');
  return undefined;
}
