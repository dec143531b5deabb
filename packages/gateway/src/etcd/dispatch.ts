import type { Presented } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import { hasCode } from '../backend.js';
import { type StreamCall, untilAborted } from '../call.js';
import { authenticate } from './cluster.js';
import { etcdError, toEtcdError } from './errors.js';
import type { Method } from './methods.js';
import { enableEtcd } from './store.js';

/** A stream that requires a leader ends after this many election timeouts without one. */
const LEADERLESS_TIMEOUTS = 3;

/** A call as gRPC or HTTP received it. Requests are decoded only after authentication. */
export interface Incoming {
  readonly presented: Presented;
  readonly requiresLeader: boolean;
  /** A function, because creating a signal is costly and few unary calls need one. */
  signal(): AbortSignal;
  request(): object | Promise<object>;
  readonly stream?: Pick<StreamCall, 'isDuplex' | 'send' | 'drained'> & {
    requests(): AsyncIterable<object>;
  };
}

/** Resolves with the response, or with undefined when a stream ends. Rejects with `EtcdError`. */
export async function dispatch(
  pool: BackendPool,
  method: Method,
  incoming: Incoming,
): Promise<object | undefined> {
  const { node } = pool;
  const { presented, requiresLeader, stream } = incoming;
  try {
    if (method.kind === 'login')
      return await authenticate(node, presented.address, (await incoming.request()) as never);
    return await pool.use(await node.options.identify(presented), async (backend) => {
      if (requiresLeader && !node.hasLeader) throw etcdError('noLeader');
      const request = method.kind === 'stream' ? undefined : await incoming.request();
      if (method.kind !== 'info' && !node.isEtcdEnabled) await enableEtcd(backend);
      if (method.kind !== 'stream')
        return method.run({ backend, signal: incoming.signal }, request as never);
      if (stream === undefined) throw new Error(`${method.grpcPath} needs a stream`);
      const call = { ...stream, backend, signal: incoming.signal };
      const running = method.run(call, stream.requests() as AsyncIterable<never>);
      await (requiresLeader ? Promise.race([running, rejectWithoutLeader(call)]) : running);
      return undefined;
    });
  } catch (err) {
    if (hasCode(err, 'UNAUTHENTICATED') && !presented.authorization) throw etcdError('noUser');
    const error = toEtcdError(err);
    if (error.status === 'Internal' && error !== err && !incoming.signal().aborted) {
      node.options.log.error(
        { event: 'gateway_failed', method: method.grpcPath, err },
        'could not serve a request',
      );
    }
    throw error;
  }
}

function rejectWithoutLeader({ backend: { node }, signal }: StreamCall): Promise<never> {
  return untilAborted(signal(), (_, reject) => {
    let timeouts = 0;
    const timer = setInterval(() => {
      timeouts = node.hasLeader ? 0 : timeouts + 1;
      if (timeouts > LEADERLESS_TIMEOUTS) reject(etcdError('noLeader'));
    }, node.options.electionTimeoutMs);
    return () => clearInterval(timer);
  });
}
