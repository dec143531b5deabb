import { administer } from '@raftd/client/internal';
import type { BackendPool } from '../backend-pool.js';
import { hasCode } from '../backend.js';
import type { Call, Incoming } from '../call.js';
import type { LocalNode } from '../local-node.js';
import { EtcdError, etcdError } from './errors.js';
import { header, numericId } from './responses.js';
import { storeStatus } from './store.js';

const LEARNERS_TIMEOUT_MS = 500;

const ALARM_GET = 0;
const ALARM_NOSPACE = 1;

/**
 * The quota counts as full once this fraction is used. Use may never reach the whole quota, because
 * the write that would exceed it is refused.
 */
const QUOTA_FULL_SHARE = 0.99;

export async function memberList(
  call: Call,
  { linearizable }: { readonly linearizable: boolean },
): Promise<object> {
  const { node } = call.backend;
  if (linearizable) {
    await call.backend.query('etcd-status', { type: 'etcd-status', progress: false });
    await call.backend.catchUp();
  }
  const learners = await learnerIds(call);
  const members = node.status().members.map(({ id, address }) => {
    const urls = [`${node.options.scheme}://${address}`];
    return {
      ID: numericId(id),
      name: id,
      peerURLs: urls,
      clientURLs: urls,
      isLearner: learners.includes(id),
    };
  });
  return { header: header(node), members };
}

/** Handles etcd's Status call, which describes this node. */
export async function status(call: Call): Promise<object> {
  const { node } = call.backend;
  const learners = await learnerIds(call);
  const { id, leader, stateBytes, term, commitIndex, appliedIndex } = node.status();
  return {
    header: header(node),
    version: node.options.etcdVersion,
    dbSize: stateBytes,
    dbSizeInUse: stateBytes,
    leader: leader && numericId(leader.id),
    raftIndex: commitIndex,
    raftTerm: term,
    raftAppliedIndex: appliedIndex,
    errors: [
      ...(leader === undefined ? [etcdError('noLeader').message] : []),
      ...alarmsOf(node).map(({ memberID }) => `memberID:${decimal(memberID)} alarm:NOSPACE `),
    ],
    isLearner: learners.includes(id),
  };
}

/**
 * Returns the learners' ids. If the leader does not answer, returns an empty list instead of
 * failing, so that clients can list the members during an outage.
 */
async function learnerIds({ backend }: Call): Promise<readonly string[]> {
  if (!backend.node.hasLeader) return [];
  const options = { timeoutMs: LEARNERS_TIMEOUT_MS };
  const reply = await administer(
    backend.core.requests,
    'members',
    { type: 'member-list' },
    options,
  ).catch(() => undefined);
  return (
    reply?.configuration.members.filter(({ role }) => role === 'learner').map(({ id }) => id) ?? []
  );
}

/** Does nothing, because raftd compacts its storage automatically. */
export async function defragment({ backend }: Call): Promise<object> {
  return { header: header(backend.node) };
}

/**
 * Handles etcd's Alarm call. Listing reports NOSPACE for nodes that are out of space. Disarming
 * does nothing, because writes resume automatically as soon as there is space. Activating fails,
 * except for the alarm type NONE, which does nothing, as in etcd.
 */
export async function alarm(
  { backend }: Call,
  request: { readonly action: number; readonly alarm: number },
): Promise<object> {
  const isActivation = request.action === 1 && request.alarm !== 0;
  if (isActivation) {
    throw new EtcdError(
      'Unimplemented',
      'raftd has no alarms to activate: writes stop and resume by themselves at the state quota. ' +
        'To stop writes by hand, revoke the write permissions.',
    );
  }
  const { node } = backend;
  if (request.action !== ALARM_GET || request.alarm > ALARM_NOSPACE)
    return { header: header(node) };
  return { header: header(node), alarms: alarmsOf(node) };
}

function decimal({ high, low }: ReturnType<typeof numericId>): string {
  return String((BigInt(high >>> 0) << 32n) | BigInt(low >>> 0));
}

function alarmsOf(node: LocalNode): { memberID: ReturnType<typeof numericId>; alarm: number }[] {
  const { id, quotaUsedBytes = 0, quotaBytes = Number.POSITIVE_INFINITY } = node.status();
  const ids = new Set(node.options.shortOfSpace());
  if (quotaUsedBytes >= QUOTA_FULL_SHARE * quotaBytes) ids.add(id);
  return [...ids].map((one) => ({ memberID: numericId(one), alarm: ALARM_NOSPACE }));
}

/** Handles etcd's Authenticate call, which exchanges a user's name and password for a token. */
export async function authenticate(
  incoming: Incoming,
  pool: BackendPool,
  address: string,
): Promise<object> {
  const { node } = pool;
  const { name, password } = (await incoming.request()) as { name: string; password: string };
  if (!node.options.isAuthEnabled() && !(await isEnabledAtLeader(pool, address)))
    throw etcdError('authDisabled');
  const authorization = `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`;
  const { user, token } = await node.options
    .identify({ address, authorization })
    .catch((error: unknown) => {
      throw hasCode(error, 'UNAUTHENTICATED') ? etcdError('authFailed') : error;
    });
  // Repeat the check. `isAuthEnabled()` returns true until the node has loaded its authentication
  // settings, and `identify` has now waited for them to load.
  if (!node.options.isAuthEnabled()) throw etcdError('authDisabled');
  if (user !== name) throw etcdError('authFailed');
  return { header: header(node), token };
}

/**
 * Asks the leader whether authentication is on, and if so waits until this node knows it too. This
 * node's state alone could be stale, and a client that is told that authentication is off sends no
 * credentials afterwards.
 */
async function isEnabledAtLeader(pool: BackendPool, address: string): Promise<boolean> {
  const { node } = pool;
  if (!node.hasLeader) return false;
  try {
    await pool.use(await node.options.identify({ address }), storeStatus);
    return false;
  } catch (error) {
    return hasCode(error, 'UNAUTHENTICATED') && node.until(() => node.options.isAuthEnabled());
  }
}
