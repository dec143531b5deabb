import { randomBytes } from 'node:crypto';
import { RaftdError } from '@raftd/client';
import { ETCD_LIMITS, etcdLeaseId, etcdLeaseNumber } from '@raftd/coordinator';
import type { ByteString, LeaseId, Query } from '@raftd/protocol';
import { type Backend, hasCode } from '../backend.js';
import { type Call, type StreamCall, untilAborted } from '../call.js';
import { etcdError } from './errors.js';
import type { Int64 } from './messages.js';
import { recordBytes, ResponseSize } from './response-size.js';
import { header, keyBytes } from './responses.js';
import { listOf } from './rows.js';
import { storeStatus } from './store.js';

/** The minimum TTL. It matches etcd's minimum with the default election timeout. */
const TTL_MIN_SECONDS = 2;

/**
 * The gateway stops reading a keep-alive stream while this many of the stream's renewals are
 * pending.
 */
const RENEWALS_MAX = 256;

/** The estimated memory use of one pending renewal. */
const RENEWAL_BYTES = 2_048;

interface LeaseRequest {
  readonly ID: Int64;
}

/** Serves `Lease/LeaseGrant`. An `ID` of 0 asks for a random id. `TTL` is in seconds. */
export async function grant(
  { backend }: Call,
  request: LeaseRequest & { readonly TTL: Int64 },
): Promise<{ header: object; ID: Int64; TTL: number }> {
  const TTL = Math.max(Number(request.TTL), TTL_MIN_SECONDS);
  if (TTL * 1000 > ETCD_LIMITS.leaseTtlMaxMs) throw etcdError('ttlTooLarge');
  const id = BigInt(request.ID) || (randomBytes(8).readBigUInt64BE() >> 1n) | 1n;
  await backend.command('lease-grant', {
    type: 'lease-grant',
    lease: etcdLeaseId(id),
    ttlMs: TTL * 1000,
  });
  return { header: header(backend.node), ID: id.toString(), TTL };
}

/** Serves `Lease/LeaseRevoke`. */
export async function revoke({ backend }: Call, { ID }: LeaseRequest): Promise<object> {
  await backend.command('lease-revoke', { type: 'lease-revoke', lease: etcdLeaseId(BigInt(ID)) });
  // Read the revision for the response header. The revoke has succeeded even if this read fails.
  await storeStatus(backend).catch(() => undefined);
  return { header: header(backend.node) };
}

/**
 * Serves a keep-alive stream. Renewals run concurrently and are answered in request order. An ended
 * lease is reported with a TTL of 0. A denied renewal ends the stream, but only once the others
 * are answered, because a client gives up a lease whose renewals get no answer.
 */
export function keepAlive(call: StreamCall, requests: AsyncIterable<LeaseRequest>): Promise<void> {
  const { backend, signal } = call;
  const serve = async (fail: (error: unknown) => void): Promise<void> => {
    const pending: Promise<unknown>[] = [];
    let isDenied = false;
    for await (const { ID } of requests) {
      signal().throwIfAborted();
      if (isDenied) break;
      call.memory.add(RENEWAL_BYTES);
      const renewal = renew(backend, etcdLeaseId(BigInt(ID)));
      const sent: Promise<void> = Promise.all([renewal, pending.at(-1)]).then(([TTL]) => {
        if (TTL === 'denied') isDenied = true;
        else call.output.send({ header: header(backend.node), ID, TTL });
        if (isDenied && sent === pending.at(-1))
          throw new RaftdError('PERMISSION_DENIED', 'the user may not renew this lease');
      });
      sent.then(() => call.memory.add(-RENEWAL_BYTES), fail);
      if (pending.push(sent) > RENEWALS_MAX) await pending.shift();
      await call.output.drained();
    }
    await pending.at(-1);
  };
  return untilAborted(signal(), (resolve, reject) => {
    serve(reject).then(resolve, reject);
    return () => undefined;
  });
}

/** Returns the lease's new TTL in seconds, which is 0 if it has ended. */
async function renew(backend: Backend, lease: LeaseId): Promise<number | 'denied'> {
  const renewal = await backend.renew(lease);
  if (renewal !== undefined) return renewal.ttlMs / 1000;
  if (!backend.node.options.isAuthEnabled()) return 0;
  // The cluster also reports a lease as missing if the user may not renew it, so look it up.
  try {
    const shown = await backend.query('lease-show', { type: 'lease-show', lease });
    return shown.lease === undefined || shown.lease.ending ? 0 : 'denied';
  } catch (error) {
    if (hasCode(error, 'PERMISSION_DENIED')) return 'denied';
    throw error;
  }
}

/** Serves `Lease/LeaseTimeToLive`. A lease that does not exist is reported with a TTL of -1. */
export async function timeToLive(
  call: Call,
  { ID, keys }: LeaseRequest & { readonly keys: boolean },
): Promise<object> {
  const { backend } = call;
  const lease = etcdLeaseId(BigInt(ID));
  const shown = await backend.query('lease-show', { type: 'lease-show', lease });
  const response = { header: header(backend.node, shown.revision), ID };
  if (shown.lease === undefined) return { ...response, TTL: -1 };
  const names = keys
    ? await allNames(call, (after) => ({ type: 'etcd-lease-keys', lease, after }))
    : [];
  // Round down to whole seconds. Exactly N seconds becomes N - 1, because `remainingMs` was
  // measured at the last log entry and slightly less time remains now.
  const TTL = Math.max(0, Math.ceil(shown.lease.remainingMs / 1000) - 1);
  return {
    ...response,
    TTL,
    grantedTTL: Math.floor(shown.lease.ttlMs / 1000),
    keys: listOf(names, nameBytes, keyBytes),
  };
}

/** Serves `Lease/LeaseLeases`, which lists the ids of the leases. */
export async function list(call: Call): Promise<object> {
  const { backend } = call;
  const names = await allNames(call, (after) => ({ type: 'etcd-leases', after }));
  return {
    header: header(backend.node),
    leases: listOf(names, nameBytes, (name) => ({ ID: etcdLeaseNumber(name).toString() })),
  };
}

function nameBytes(key: ByteString): number {
  return recordBytes({ key });
}

async function allNames(
  call: Call,
  pageAfter: (after: ByteString) => Query,
): Promise<readonly ByteString[]> {
  const size = new ResponseSize(call, 'use `raftctl lease list` or `raftctl lease show`');
  const all: ByteString[] = [];
  for (;;) {
    const { names, more } = await call.backend.query(
      'etcd-names',
      pageAfter(all.at(-1) ?? ('' as ByteString)),
    );
    for (const name of names) all.push(name);
    if (!more) break;
    size.add(names.reduce((sum, key) => sum + nameBytes(key), 0));
  }
  size.release();
  return all;
}
