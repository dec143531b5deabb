import { administer } from '@raftd/client/internal';
import { hasCode } from '../backend.js';
import type { Call } from '../call.js';
import type { LocalNode } from '../local-node.js';
import { EtcdError, etcdError } from './errors.js';
import { header, numericId } from './responses.js';

/** The etcd version that the gateway reports. Clients parse it, so it has no raftd suffix. */
export const VERSIONS = { etcdserver: '3.4.23', etcdcluster: '3.4.0' } as const;

const LEARNERS_TIMEOUT_MS = 500;

export async function memberList(call: Call): Promise<object> {
  const { node } = call.backend;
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

export async function status(call: Call): Promise<object> {
  const { node } = call.backend;
  const learners = await learnerIds(call);
  const { id, leader, stateBytes, term, commitIndex, appliedIndex } = node.status();
  return {
    header: header(node),
    version: VERSIONS.etcdserver,
    dbSize: stateBytes,
    dbSizeInUse: stateBytes,
    leader: leader && numericId(leader.id),
    raftIndex: commitIndex,
    raftTerm: term,
    raftAppliedIndex: appliedIndex,
    errors: leader === undefined ? [etcdError('noLeader').message] : [],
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
 * Handles etcd's Alarm call. raftd has no alarms to list or disarm, because writes resume
 * automatically as soon as there is space.
 */
export async function alarm(
  { backend }: Call,
  request: { readonly action: number },
): Promise<object> {
  const isActivation = request.action === 1;
  if (isActivation)
    throw new EtcdError('Unimplemented', 'raftd has no alarms; see `raftctl status`');
  return { header: header(backend.node) };
}

export async function authenticate(
  node: LocalNode,
  address: string,
  { name, password }: { readonly name: string; readonly password: string },
): Promise<object> {
  if (!node.options.isAuthEnabled()) throw etcdError('authDisabled');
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
