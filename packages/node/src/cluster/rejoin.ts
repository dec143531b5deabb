import type { Logger } from '@raftd/server';
import { type LoadedStore, retireDirectory, StorageError } from '@raftd/storage';
import { inspectDirectory, readKnown } from './known.js';
import type { Entrance } from './peer-watch.js';
import { type Known, stopOf } from './recovery-rules.js';
import { type Markers, readMarker } from './markers.js';
import { UsageError } from '../settings/usage-error.js';
import { requestOnce, requestWithRetries } from './cluster-requests.js';
import { otherNodes, type RaftdSettings } from '../settings/settings.js';
import { closeStorage, openStorage } from '../host/storage.js';

/**
 * Implements `--rejoin`: moves unusable data aside, so that the node joins as a new member. It
 * first waits until the cluster has a leader, because until then this data might be the last copy.
 * The operation is safe to interrupt.
 */
export async function archiveUnusableData(
  settings: RaftdSettings,
  { log, watch }: Entrance,
): Promise<void> {
  const endpoints = nodesToRejoin(settings);
  const reason = await whyUnusable(settings, endpoints, log);
  if (reason === undefined) return;
  log.warn({ event: 'rejoining', reason }, 'the data is unusable; rejoining as a new member');
  const { peers, clusters, starts } = await inspectDirectory(settings.dataDirectory);
  // Older releases recorded no peers.
  watch.load({ peers: peers.length > 0 ? peers : settings.peers, clusters, starts });
  const list = await requestWithRetries({ endpoints, tls: settings.tls }, log, (client) =>
    client.members.list(),
  );
  await watch.assertMayJoin(list);
  watch.save();
  const path = await retireDirectory(settings.dataDirectory);
  log.warn(
    { event: 'data_archived', path },
    'moved the old data aside; you can delete it once this node has caught up',
  );
}

/** The endpoints through which this node can rejoin. */
export function nodesToRejoin(settings: RaftdSettings): string {
  const endpoints = otherNodes(settings);
  if (endpoints !== undefined) return endpoints;
  const message =
    '--rejoin needs the address of another member: pass --peers or --join. ' +
    'To recover a single node, use raftctl snapshot restore';
  throw new UsageError('NOBODY_TO_ASK', message);
}

async function whyUnusable(
  settings: RaftdSettings,
  endpoints: string,
  log: Logger,
): Promise<string | undefined> {
  const { dataDirectory } = settings;
  let loaded: LoadedStore;
  let unfit: Markers['unfit'] | undefined;
  let known: Known;
  try {
    const storage = await openStorage(settings);
    await closeStorage(storage.store);
    loaded = storage.loaded;
    unfit = readMarker(dataDirectory, 'unfit');
    known = readKnown(dataDirectory);
    // Read `begun.json` only to detect damage, which would make start-up fail later.
    readMarker(dataDirectory, 'begun');
  } catch (error) {
    if (error instanceof StorageError && error.code === 'DATA_DAMAGED') return error.message;
    throw error;
  }
  const { cluster, incarnation } = loaded;
  if (cluster === undefined) return undefined;
  if (unfit?.incarnation === incarnation) return unfit.message;
  const stop = stopOf({ cluster: cluster.clusterId, clusters: known.clusters });
  if (stop !== undefined) return `cluster ${cluster.clusterId} was replaced by ${stop.other}`;
  const list = await requestOnce({ endpoints, tls: settings.tls }, (client) =>
    client.members.list(),
  );
  if (list === undefined) {
    log.warn(
      { event: 'rejoin_unverified' },
      '--rejoin: could not ask the cluster whether this node is a member; using the existing data',
    );
    return undefined;
  }
  if (list.cluster !== cluster.clusterId) {
    const found = `the nodes at ${endpoints} are in cluster ${list.cluster}`;
    return `the data belongs to cluster ${cluster.clusterId}, but ${found}`;
  }
  const self = list.members.find((member) => member.id === settings.id);
  if (self?.incarnation !== incarnation) {
    // Discard the data only once this node's removal is committed. If the removal were rolled back,
    // the node could be a voter again, but without its data.
    if (list.settled) return `${settings.id} was removed or replaced`;
    log.warn(
      { event: 'rejoin_deferred' },
      '--rejoin was skipped because a membership change is in progress; using the existing data',
    );
    return undefined;
  }
  log.warn(
    { event: 'rejoin_not_needed' },
    '--rejoin: found no fault in the data or the membership; using the existing data',
  );
  return undefined;
}
