import type { Presented } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import { hasCode } from '../backend.js';
import { type Incoming, type StreamCall, untilAborted } from '../call.js';
import { etcdError, INTERNAL_ERROR, isLimit, toEtcdError } from './errors.js';
import type { Method } from './methods.js';
import { enableEtcd } from './store.js';

/** A stream that requires a leader ends after this many election timeouts without one. */
const LEADERLESS_TIMEOUTS = 3;

/**
 * Authenticates and runs an etcd call. Resolves with the response, or with undefined when a stream
 * ends. Rejects with `EtcdError`.
 */
export async function dispatch(
  pool: BackendPool,
  method: Method,
  incoming: Incoming,
  presented: Presented,
  requiresLeader: boolean,
): Promise<object | undefined> {
  const { node } = pool;
  const { memory, signal } = incoming;
  let user: string | undefined;
  try {
    if (method.kind === 'open') return await method.run(incoming, pool, presented.address);
    const caller = await node.options.identify(presented);
    ({ user } = caller);
    pool.admit(memory.connection, caller);
    const input = method.kind === 'stream' ? incoming.requests() : await incoming.request();
    return await pool.use(caller, async (backend) => {
      if (requiresLeader && !node.hasLeader) throw etcdError('noLeader');
      if (method.kind !== 'info' && !node.isEtcdEnabled) await enableEtcd(backend);
      if (method.kind !== 'stream') return method.run({ backend, memory, signal }, input as never);
      const call = { backend, memory, signal, output: incoming };
      const running = method.run(call, input as AsyncIterable<never>);
      await (requiresLeader ? Promise.race([running, rejectWithoutLeader(call)]) : running);
      return undefined;
    });
  } catch (err) {
    if (hasCode(err, 'UNAUTHENTICATED') && !presented.authorization) throw etcdError('noUser');
    const error = toEtcdError(err);
    if (isLimit(err)) node.limitReached(method.grpcPath, user, (err as Error).message);
    // The server logs the denials that it decides itself.
    if (error.status === 'PermissionDenied' && error === err) {
      const reason = `user ${user} lacks the admin permission`;
      const line = { event: 'request_denied', user, address: presented.address, reason };
      node.refusals.warn(line, 'denied a request');
    }
    if (error.status === 'Internal' && error !== err && !incoming.signal().aborted) {
      node.options.log.error(
        { event: 'gateway_failed', method: method.grpcPath, err },
        'could not serve a request',
      );
    }
    throw error;
  }
}

/** Rejects once the node has had no leader for `LEADERLESS_TIMEOUTS` election timeouts. */
function rejectWithoutLeader({ backend: { node }, signal }: StreamCall): Promise<never> {
  return untilAborted(signal(), (_, reject) => {
    let timeouts = 0;
    const check = (): void => {
      timeouts = node.hasLeader ? 0 : timeouts + 1;
      if (timeouts > LEADERLESS_TIMEOUTS) reject(etcdError('noLeader'));
    };
    const guarded = node.guard(check, () => reject(INTERNAL_ERROR));
    const timer = setInterval(guarded, node.options.electionTimeoutMs);
    return () => clearInterval(timer);
  });
}
