import { createHash, randomBytes } from 'node:crypto';
import { RaftdError } from '@raftd/client';
import { workMs } from '@raftd/client/internal';
import { HTTP_LEASE_PREFIX } from '@raftd/coordinator';
import {
  byteString,
  type CampaignId,
  type FencingToken,
  jsonBytes,
  type LeaseId,
  type Operation,
} from '@raftd/protocol';
import { hasCode } from '../backend.js';
import type { Call, StreamCall } from '../call.js';
import { nextChange } from '../feed.js';
import type { Bytes, Requests } from './schemas.js';

/**
 * `/v1/observe` sends the current leader at least this often, so that the client can detect a dead
 * connection.
 */
const OBSERVE_REPEAT_MS = 10_000;

/** The handler of each `/v1` route. */
export const HANDLERS: {
  readonly [Route in keyof Requests]: (
    call: StreamCall,
    request: Requests[Route],
  ) => Promise<object>;
} = { campaign, renew, resign, leader, observe, write, read };

/**
 * Derives the lease and campaign ids by hashing the client's secret id. Observers can see the
 * derived ids, but cannot use them to recover the secret, which is needed to resign.
 */
function idsOf({ election, id }: Requests['resign']): { lease: LeaseId; campaignId: CampaignId } {
  const hash = createHash('sha256')
    .update(JSON.stringify([election, id]))
    .digest('hex')
    .slice(0, 32);
  return { lease: (HTTP_LEASE_PREFIX + hash) as LeaseId, campaignId: hash as CampaignId };
}

async function campaign(call: Call, request: Requests['campaign']): Promise<object> {
  const { backend } = call;
  const { election, candidate, ttlMs, id = randomBytes(16).toString('hex') } = request;
  const { lease, campaignId } = idsOf({ election, id });
  const granted = await backend
    .command('lease-grant', { type: 'lease-grant', lease, ttlMs })
    .catch((error: unknown) => {
      if (!hasCode(error, 'LEASE_EXISTS')) throw error;
    });
  try {
    const fields = { election, lease, campaignId, candidate, metadata: toBuffer(request.metadata) };
    await backend.command('campaign', { type: 'campaign', ...fields, shared: false, priority: 0 });
  } catch (error) {
    // Release the lease only after a permanent error. After a temporary error, the client may have
    // retried through another node and won the election with this same lease.
    const isFinal =
      error instanceof RaftdError && !error.retryable && error.class !== 'indeterminate';
    if (granted && isFinal) await resign(call, { election, id }).catch(() => undefined);
    throw error;
  }
  return renew(call, { election, id, waitMs: 0 });
}

/**
 * Renews a campaign's lease. Reports the caller as `leader` only if the cluster's reply to this
 * renewal confirms it.
 */
async function renew(call: Call, request: Requests['renew']): Promise<object> {
  const { election, id, waitMs } = request;
  const { lease, campaignId } = idsOf(request);
  const renewal = await call.backend.renew(lease);
  const grant = renewal?.grants.find((each) => each.campaignId === campaignId);
  if (renewal === undefined || grant?.ending) throw ended(election);
  if (grant !== undefined) {
    return {
      id,
      state: 'leader',
      token: String(grant.token),
      validForMs: Math.floor(workMs(renewal.ttlMs)),
    };
  }
  const shown = await call.backend.query('campaign-show', {
    type: 'campaign-show',
    election,
    campaignId,
  });
  if (shown.state.state === 'absent') throw ended(election);
  if (shown.state.state === 'queued') {
    const target = { type: 'campaign', election, campaignId } as const;
    const changed =
      waitMs > 0 &&
      (await nextChange(call, target, shown.revision, Math.min(waitMs, renewal.ttlMs / 3)));
    if (!changed) return { id, state: 'queued', token: null, validForMs: 0 };
  }
  return renew(call, { ...request, waitMs: 0 });
}

function ended(election: string): RaftdError {
  return new RaftdError(
    'LEADERSHIP_LOST',
    `this campaign in election ${election} has ended; stop working, then call /v1/resign`,
  );
}

async function resign({ backend }: Call, request: Requests['resign']): Promise<object> {
  await backend.command('done', { type: 'lease-release', lease: idsOf(request).lease });
  return {};
}

async function leader(
  { backend }: Call,
  { election }: Requests['leader'],
): Promise<{ leader: object | null; revision: number }> {
  const { election: record, revision } = await backend.query('election-show', {
    type: 'election-show',
    election,
  });
  if (record?.leader === undefined) return { leader: null, revision };
  const { candidate, token, metadata, ending } = record.leader;
  return {
    leader: { candidate, token: String(token), metadata: jsonBytes(metadata), ending },
    revision,
  };
}

async function observe(call: StreamCall, request: Requests['observe']): Promise<never> {
  let sent = '';
  let repeatAtMs = 0;
  for (;;) {
    const current = await leader(call, request);
    if (JSON.stringify(current.leader) !== sent || performance.now() >= repeatAtMs) {
      sent = JSON.stringify(current.leader);
      repeatAtMs = performance.now() + OBSERVE_REPEAT_MS;
      call.output.send(current);
      await call.output.drained();
    }
    await nextChange(
      call,
      { type: 'election', ...request },
      current.revision,
      Math.max(1, repeatAtMs - performance.now()),
    );
  }
}

async function write({ backend, signal }: Call, request: Requests['write']): Promise<object> {
  const success = [
    ...request.delete.map((key): Operation => ({ type: 'delete', key: byteString(toBuffer(key)) })),
    ...request.put.map(
      ({ key, value }): Operation => ({
        type: 'put',
        key: byteString(toBuffer(key)),
        value: toBuffer(value),
        lease: undefined,
      }),
    ),
  ];
  const guards = [{ election: request.election, token: BigInt(request.token) as FencingToken }];
  const txn = { type: 'txn', compares: [], success, failure: [], guards } as const;
  const { revision } = await backend.command('txn', txn, signal);
  return { revision };
}

async function read({ backend }: Call, { key }: Requests['read']): Promise<object> {
  const { record, revision } = await backend.query('get', {
    type: 'get',
    key: byteString(toBuffer(key)),
  });
  return { value: record === undefined ? null : jsonBytes(record.value), revision };
}

function toBuffer(bytes: Bytes): Buffer {
  return typeof bytes === 'string' ? Buffer.from(bytes) : Buffer.from(bytes.base64, 'base64');
}
