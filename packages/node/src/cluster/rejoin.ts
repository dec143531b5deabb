import { type OpenStorage, retireDirectory, StorageError } from '@raftd/storage';
import { findLeader, type ClusterSearch, withCluster } from './find-cluster.js';
import { inspectDirectory, pendingBaseOf, readKnown, withStoredData } from './known.js';
import type { StartupContext, PeerWatch } from './peer-watch.js';
import { areRelated, isProvenStop } from './recovery-rules.js';
import { readMarker, readUnfit } from './markers.js';
import { UsageError } from '../settings/usage-error.js';
import { otherNodes, type RaftdSettings } from '../settings/settings.js';
import { closeStorage, openStorage } from '../host/storage.js';
import { faultOf } from './stop-messages.js';

/**
 * Implements `--rejoin`: moves unusable data aside, so that the node joins as a new member. It
 * first waits until its own cluster, a related one or the named one has a leader, because until
 * then this data might be the last copy. The operation is safe to interrupt.
 */
export async function archiveUnusableData(
  settings: RaftdSettings,
  startup: StartupContext,
): Promise<void> {
  const { log, watch } = startup;
  const endpoints = nodesToRejoin(settings);
  const search = { endpoints, namedCluster: settings.repair.rejoinCluster, needsRelated: true };
  const reason = await whyUnusable(settings, startup, search);
  if (reason === undefined) return;
  log.warn({ event: 'rejoining', reason }, 'the data is unusable; rejoining as a new member');
  const { peers, clusters, starts, left, cluster } = await inspectDirectory(settings.dataDirectory);
  // `known.json` is missing if it was damaged, and in a directory from before 0.3.0.
  watch.load({ peers: peers.length > 0 ? peers : settings.peers, clusters, starts, left });
  const hasState = clusters.length > 0;
  await withCluster(
    settings,
    startup,
    { ...search, ownCluster: hasState ? cluster : undefined },
    (list) => watch.assertMayJoin(list),
  );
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

/** Loads what the directory knows into `watch`. Returns its data, or why that is unusable. */
async function readData(
  settings: RaftdSettings,
  watch: PeerWatch,
): Promise<{ cluster: string | undefined; incarnation: string } | string> {
  const { dataDirectory } = settings;
  let storage: OpenStorage | undefined;
  try {
    storage = await openStorage(settings);
    const data = {
      cluster: storage.loaded.cluster?.clusterId,
      incarnation: storage.loaded.incarnation,
    };
    const unfit = readUnfit(dataDirectory, data.incarnation);
    // Read `begun.json` only to detect damage, which would make start-up fail later.
    readMarker(dataDirectory, 'begun');
    const known = await withStoredData(dataDirectory, storage, readKnown(dataDirectory));
    watch.load(known, { ...data, pendingBase: pendingBaseOf(dataDirectory, storage, known) });
    return (data.cluster && unfit?.message) ?? data;
  } catch (error) {
    if (error instanceof StorageError && error.code === 'DATA_DAMAGED') return error.message;
    throw error;
  } finally {
    if (storage !== undefined) await closeStorage(storage.store);
  }
}

async function whyUnusable(
  settings: RaftdSettings,
  startup: StartupContext,
  search: ClusterSearch,
): Promise<string | undefined> {
  const { log, watch } = startup;
  const data = await readData(settings, watch);
  if (typeof data === 'string') return data;
  const { cluster, incarnation } = data;
  if (cluster === undefined) return undefined;
  if (search.namedCluster !== undefined && search.namedCluster !== cluster)
    return `the data belongs to cluster ${cluster}, but --rejoin names ${search.namedCluster}`;
  await startup.listen();
  const list = (await watch.askAll())
    ? undefined
    : await findLeader(settings, startup, { ...search, ownCluster: cluster });
  const stop = watch.stop ?? (list?.cluster === cluster ? undefined : await watch.askAll());
  if (stop !== undefined) {
    const fault = faultOf(stop, cluster, settings);
    const { clusters } = watch.known;
    const isRelated = watch.contacts
      .answers()
      .some(
        ({ answer }) =>
          'other' in stop && answer.cluster === stop.other && areRelated(answer, { clusters }),
      );
    if (isProvenStop(stop) || isRelated || clusters.length === 0) return fault.message;
    throw fault;
  }
  if (list?.cluster !== cluster) {
    log.warn(
      { event: 'rejoin_unverified' },
      '--rejoin: could not ask the cluster whether this node is a member; using the existing data',
    );
    return undefined;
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
