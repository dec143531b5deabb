import { LAST_BEGINNING_MS } from '@raftd/coordinator';
import type { MemberAddress } from '@raftd/protocol';
import type { ClusterIdentity } from '@raftd/raft';
import { type Logger, NodeFault } from '@raftd/server';
import type { LoadedStore, LogStore } from '@raftd/storage';
import { beginningOf, forgetFormerLife, readNote } from '../notes.js';
import { askUntilAnswered } from './asking-in.js';
import { forceNewCluster } from './force-new-cluster.js';
import { checkIdentity } from './identity-check.js';
import { makeWay, nodesToRejoin } from './rejoin.js';
import { peerAddress, type RaftdSettings } from './settings.js';
import { closeStorage, openStorage, saveIdentity } from './storage.js';
import { UsageError } from '../usage-error.js';

/** What a node knows when its replica starts. */
export interface EnteredCluster {
  readonly store: LogStore;
  readonly loaded: LoadedStore;
  /** Undefined: it forms one with `members`. */
  readonly identity: ClusterIdentity | undefined;
  /** Until the log names the members. Whoever leads tells a node that joined where he is. */
  readonly members: readonly MemberAddress[];
}

/**
 * Opens the data directory and finds out to which cluster it belongs: as stored, or by asking in,
 * or one that is to be formed by the nodes of `--peers`. What the flags ask to repair comes first.
 */
export async function enterCluster(settings: RaftdSettings, log: Logger): Promise<EnteredCluster> {
  if (settings.repair.forceNewCluster) await forceNewCluster(settings, log);
  if (settings.repair.rejoin) await makeWay(settings, log);
  const { store, loaded } = await openStorage(settings);
  try {
    assertFit(settings, loaded);
    checkIdentity(settings, loaded);
    const identity = loaded.cluster ?? (await join(settings, store, loaded, log));
    return { store, loaded, identity, members: membersOf(settings, identity) };
  } catch (error) {
    await closeStorage(store);
    throw error;
  }
}

/**
 * Opening the directory cannot detect a diverged state or a rollback, so the note decides.
 * @throws {NodeFault} for as long as the directory is the one that the fault was found in.
 */
function assertFit({ dataDirectory }: RaftdSettings, { incarnation, cluster }: LoadedStore): void {
  if (cluster === undefined) return;
  const unfit = readNote(dataDirectory, 'unfit');
  if (unfit?.incarnation !== incarnation || unfit.code === 'SNAPSHOT_UNUSABLE') return;
  throw new NodeFault(unfit.code, unfit.message);
}

/** The tokens of a new cluster start at its first leader's wall clock. */
function assertClock(): void {
  const now = Date.now();
  if (now <= LAST_BEGINNING_MS) return;
  const last = new Date(LAST_BEGINNING_MS).toISOString();
  const message =
    `the clock of this machine says ${new Date(now).toISOString()}, and no cluster can begin ` +
    `after ${last}: correct the clock`;
  throw new UsageError('CLOCK_WRONG', message);
}

/** Undefined: this node does not join a cluster, it forms one. */
async function join(
  settings: RaftdSettings,
  store: LogStore,
  { incarnation }: LoadedStore,
  log: Logger,
): Promise<ClusterIdentity | undefined> {
  const { id, dataDirectory } = settings;
  const { rejoin } = settings.repair;
  const endpoints = rejoin
    ? nodesToRejoin(settings)
    : (settings.join ?? readNote(dataDirectory, 'join')?.endpoints);
  if (endpoints === undefined) {
    assertClock();
    return undefined;
  }
  const node = { id, address: peerAddress(settings), incarnation, rejoin };
  const list = await askUntilAnswered(endpoints, log, (client) => client.members.join(node));
  const identity: ClusterIdentity = { clusterId: list.cluster, members: list.founders };
  forgetFormerLife(dataDirectory);
  await saveIdentity(store, identity);
  log.info({ clusterId: identity.clusterId }, 'joined a cluster');
  return identity;
}

/** A cluster that this node began alone has no other members yet, whatever `--peers` names. */
function membersOf(
  { id, peers, dataDirectory }: RaftdSettings,
  identity: ClusterIdentity | undefined,
): readonly MemberAddress[] {
  const isAlone = beginningOf(dataDirectory, identity?.clusterId) !== undefined;
  return isAlone ? peers.filter((peer) => peer.id === id) : peers;
}
