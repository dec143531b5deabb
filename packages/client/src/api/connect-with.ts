import { checkArgumentCount } from '../arguments/count.js';
import { checkOptions } from '../arguments/options.js';
import * as shapes from '../arguments/shapes.js';
import { checkWait } from '../arguments/values.js';
import { Endpoints, parseEndpoints } from '../calls/endpoints.js';
import { Client } from './client.js';
import { type CoreOptions, DEFAULT_CORE_OPTIONS } from '../core/core-options.js';
import { ClientCore } from '../core/core.js';
import { invalidArgument } from '../base/errors.js';
import type { ClientPorts, Logger } from '../base/ports.js';
import type { SecurityOptions } from '../security/options.js';
import { serverOf, traced, type TracedOperation } from '../telemetry/tracing.js';
import { prefixOf } from '../namespace/names.js';

export interface ConnectOptions extends SecurityOptions {
  /** Cancels connecting. It has no effect once the client is connected. */
  readonly signal?: AbortSignal | undefined;
  /** Timeout for reaching the first node. Default: 10,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * Resolves without waiting for a node, so that a service can start while the cluster is down.
   * Calls behave as in any other outage until the client has connected. Default: false.
   */
  readonly background?: boolean | undefined;
  /** A pino-compatible logger. Default: no logging. */
  readonly logger?: Logger | undefined;
  /** Timeout of calls that have no `timeoutMs`. Default: 10,000. */
  readonly callTimeoutMs?: number | undefined;
  /** Timeout for connecting to one node. Default: 2,000. */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * How long to wait for any reply before trying another node. The client leaves a silent leader
   * sooner if another node names a newer one. Default: 1,500.
   */
  readonly silenceMs?: number | undefined;
  /** Ping interval of a connection that carries only watches. Default: 5,000. */
  readonly probeMs?: number | undefined;
  /** Timeout for resigning, withdrawing, revoking and `close()`. Default: 3,000. */
  readonly releaseTimeoutMs?: number | undefined;
  /** Maximum number of queued calls; more fail with TOO_MANY_REQUESTS. Default: 10,000. */
  readonly waitingMax?: number | undefined;
  /** Maximum size of pending calls; more fail with TOO_MANY_REQUESTS. Default: 128 MiB. */
  readonly pendingBytesMax?: number | undefined;
  /**
   * Which thread renews leases. With `main`, the event loop must not block for more than about half
   * a TTL, or a tenth for blocks in a row. `worker` uses a separate thread and connection. Default:
   * the main thread, and a separate one for a job's attempt while the event loop is blocked.
   */
  readonly keepAlive?: 'main' | 'worker' | undefined;
  /**
   * How long the keep-alive thread renews leases while the main thread is blocked. Failover from a
   * hung process takes this much longer. Default: 5,000 with `keepAlive: 'worker'`, and otherwise
   * an hour. Without `keepAlive`, a job's `runTimeoutMs` replaces this limit.
   */
  readonly blockedMaxMs?: number | undefined;
  /** The default display name in elections and locks. Default: the host name. */
  readonly label?: string | undefined;
  /**
   * Keeps the client's keys, elections and jobs apart from those of other applications. `/` is the
   * whole cluster. Default: the namespace of the URL, or else the whole cluster.
   */
  readonly namespace?: string | undefined;
}

/** A URL, or endpoints such as `ws://n1:7401,n2:7402` as a string, an array or `{ endpoints }`. */
export type ConnectTarget =
  string | readonly string[] | { readonly endpoints: string | readonly string[] };

const CONNECT_TIMEOUT_MS = 10_000;
/** The default of `blockedMaxMs` with `keepAlive: 'worker'`. */
const WORKER_BLOCKED_MAX_MS = 5_000;

/** Like `connect`, but with injected clocks, timers and sockets, for simulators and tests. */
export async function connectWith(
  ports: ClientPorts,
  target: ConnectTarget,
  options: ConnectOptions = {},
): Promise<Client> {
  checkArgumentCount(arguments, 3);
  return await checkAndConnect(ports, target, options, {});
}

/** Implements `connectWith`. `internal` has the settings that are no options. */
export async function checkAndConnect(
  ports: ClientPorts,
  target: ConnectTarget,
  options: ConnectOptions,
  internal: Partial<CoreOptions>,
): Promise<Client> {
  checkOptions(shapes.CONNECT, options);
  checkWait('timeoutMs', options.timeoutMs, 1);
  options.signal?.throwIfAborted();
  const isNamed = typeof target === 'object' && target !== null && 'endpoints' in target;
  const listed = isNamed ? target.endpoints : target;
  if (isNamed) checkTarget(target, options);
  const addresses = parseEndpoints(listed);
  const describe = (): TracedOperation => ({ operation: 'connect', ...serverOf(addresses[0]) });
  return traced('connect', describe, () => connected(ports, addresses, options, internal));
}

/**
 * Connects with checked arguments. The simulator lowers `limits`, so that small loads reach them.
 */
export async function connected(
  ports: ClientPorts,
  addresses: readonly string[],
  options: ConnectOptions,
  limits: Partial<CoreOptions> = {},
): Promise<Client> {
  const endpoints = new Endpoints(addresses, ports.random);
  const core = new ClientCore(keeping(ports, options), endpoints, {
    ...coreOptions(options),
    ...limits,
  });
  const client = new Client(core);
  const timeoutMs = options.timeoutMs ?? CONNECT_TIMEOUT_MS;
  try {
    await core.connected(timeoutMs, options.signal);
  } catch (error) {
    await client.close();
    throw error;
  }
  if (options.background) core.connectInBackground(timeoutMs);
  return client;
}

/** Refuses options in the first argument of `connect()`, where they would have no effect. */
function checkTarget(target: object, options: ConnectOptions): void {
  // The properties of a running node or cluster, as in `connect(node)`, are not meant as options.
  if (Symbol.asyncDispose in target) return;
  for (const [name, value] of Object.entries(target)) {
    if (name === 'endpoints' || value === undefined || value === Reflect.get(options, name))
      continue;
    throw invalidArgument(
      name,
      'is not supported here: options are the second argument of connect()',
    );
  }
}

function keeping(ports: ClientPorts, options: ConnectOptions): ClientPorts {
  const { keepAlive, blockedMaxMs } = options;
  if (keepAlive === 'main') return { ...ports, startKeeper: undefined };
  if (keepAlive === 'worker' && ports.startKeeper === undefined) {
    throw invalidArgument(
      'keepAlive',
      'cannot be "worker", because this client cannot start threads',
    );
  }
  checkWait('blockedMaxMs', blockedMaxMs, 1);
  return ports;
}

function coreOptions(options: ConnectOptions): CoreOptions {
  const worker = { threadRenews: 'all', blockedMaxMs: WORKER_BLOCKED_MAX_MS } as const;
  const defaults = { ...DEFAULT_CORE_OPTIONS, ...(options.keepAlive === 'worker' && worker) };
  return {
    ...defaults,
    timeoutMs: options.callTimeoutMs ?? defaults.timeoutMs,
    connectTimeoutMs: options.connectTimeoutMs ?? defaults.connectTimeoutMs,
    silenceMs: options.silenceMs ?? defaults.silenceMs,
    probeMs: options.probeMs ?? defaults.probeMs,
    releaseTimeoutMs: options.releaseTimeoutMs ?? defaults.releaseTimeoutMs,
    waitingMax: options.waitingMax ?? defaults.waitingMax,
    pendingBytesMax: options.pendingBytesMax ?? defaults.pendingBytesMax,
    blockedMaxMs: options.blockedMaxMs ?? defaults.blockedMaxMs,
    label: options.label ?? defaults.label,
    background: options.background,
    prefix: options.namespace === undefined ? '' : prefixOf(options.namespace),
  };
}
