import type { LeaseId } from '@raftd/protocol';
import type { CallOptions } from '../calls/call.js';
import { type Caller, command, dataCommand } from '../calls/caller.js';
import { checkCall } from '../calls/check-call.js';
import type { CallContext } from '../contexts.js';
import { invalidArgument, mayHaveHappened } from '../errors.js';
import { type Bytes, checkFlag } from './keys.js';
import { type PutCommand, type PutOptions, type PutResult, toPut } from './kv.js';
import { revoke } from '../leases/release.js';
import { checkOptions, isHandle, warnIgnored } from '../options/check-options.js';
import * as shapes from '../options/shapes.js';

export async function put(
  core: CallContext,
  key: Bytes,
  value: Bytes,
  options: PutOptions,
): Promise<PutResult> {
  checkCall(options);
  checkOptions(core, shapes.PUT, options);
  checkFlag('ifAbsent', options.ifAbsent);
  const asked = toPut(key, value, options);
  const write = options.ifAbsent === true ? putIfAbsent : putAlways;
  const { ttlMs } = options;
  if (ttlMs !== undefined) {
    if (asked.lease === undefined && !isHandle(options)) {
      return await withTtl(core, ttlMs, options, (lease, call) =>
        write(core.requests, { ...asked, lease }, call),
      );
    }
    warnIgnored(core.ports.log, 'ttlMs', 'pass either { lease } or { ttlMs }');
  }
  return await write(core.requests, asked, options);
}

async function putAlways(caller: Caller, asked: PutCommand, call: CallOptions): Promise<PutResult> {
  const { revision, version } = await command(caller, 'put', dataCommand(asked), call);
  return { revision, version };
}

async function putIfAbsent(
  caller: Caller,
  { key, value, lease, guards }: PutCommand,
  call: CallOptions,
): Promise<PutResult> {
  const body = dataCommand({
    type: 'txn',
    compares: [{ target: 'version', key, operator: '=', operand: 0 }],
    success: [{ type: 'put', key, value, lease }],
    failure: [{ type: 'get', key }],
    guards,
  });
  const { revision, succeeded, results } = await command(caller, 'txn', body, call);
  const existing = results[0]?.type === 'get' ? results[0].record : undefined;
  return { revision, version: existing?.version ?? 1, succeeded };
}

/**
 * Creates a lease and calls `write` with it. `timeoutMs` covers both steps. Revokes the lease if
 * the write certainly did not happen.
 */
async function withTtl(
  core: CallContext,
  ttlMs: number,
  { signal, timeoutMs = core.options.timeoutMs }: CallOptions,
  write: (lease: LeaseId, call: CallOptions) => Promise<PutResult>,
): Promise<PutResult> {
  if (!Number.isSafeInteger(ttlMs) || ttlMs < 1) {
    throw invalidArgument('ttlMs', 'must be a positive whole number of ms');
  }
  const { clock } = core.ports;
  const startMs = clock.monotonicMs();
  const lease = core.ports.randomId() as LeaseId;
  const grant = dataCommand({ type: 'lease-grant', lease, ttlMs });
  await command(core.requests, 'lease-grant', grant, { signal, timeoutMs });
  try {
    const leftMs = Math.max(1, Math.ceil(timeoutMs - (clock.monotonicMs() - startMs)));
    const result = await write(lease, { signal, timeoutMs: leftMs });
    if (result.succeeded === false) core.background(revoke(core, lease));
    return result;
  } catch (error) {
    // Revoke the lease only if the write certainly failed, because revoking it would delete a
    // written key before its TTL ends.
    if (!mayHaveHappened(error)) core.background(revoke(core, lease));
    throw error;
  }
}
