import { hostname } from 'node:os';
import { checkCall } from './calls/check-call.js';
import { Client } from './client.js';
import { ClientCore, type CoreOptions, DEFAULT_CORE_OPTIONS } from './core.js';
import { Endpoints, parseEndpoints } from './calls/endpoints.js';
import { invalidArgument } from './errors.js';
import { checkName } from './keys/keys.js';
import { checkWait } from './calls/patience.js';
import { type ClientPorts, type Logger, SILENT } from './ports.js';
import { endpointsOfProcess } from './own-process.js';
import { realPorts } from './real-ports.js';
import { serverOf, traced, type TracedOperation } from './tracing.js';
import { checkOptions, warnIgnored } from './options/check-options.js';
import * as shapes from './options/shapes.js';

export interface ConnectOptions {
  /** Gives up connecting. Once connected it has done its work: `close()` ends the client. */
  readonly signal?: AbortSignal | undefined;
  /** To reach a first node, ms; default 10,000. */
  readonly timeoutMs?: number | undefined;
  /** pino's shape; silent by default. */
  readonly logger?: Logger | undefined;
  /** Deadline of every call that names none, ms; default 10,000. */
  readonly callTimeoutMs?: number | undefined;
  /** To connect to one node, ms; default 2,000. */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * A connection with calls on it that answers nothing for this long is left for another node,
   * ms; default 1,500. Shorter finds a frozen leader sooner and mistakes a slow one for it.
   */
  readonly silenceMs?: number | undefined;
  /** A connection that carries only watches is asked for a sign of life this often; 5,000. */
  readonly probeMs?: number | undefined;
  /** Own deadline of resigning, withdrawing, revoking and of `close()`, ms; default 3,000. */
  readonly releaseTimeoutMs?: number | undefined;
  /** Calls that may wait for a connection or the window; default 10,000: TOO_MANY_REQUESTS. */
  readonly waitingMax?: number | undefined;
  /** Keys and values of all calls not settled, bytes; default 128 MiB: TOO_MANY_REQUESTS. */
  readonly pendingBytesMax?: number | undefined;
  /**
   * Who renews leases. `main` (default): this thread, which must not stand still for longer than
   * about half a TTL. `worker`: a thread of its own, with its own connection: see the README for
   * what that buys.
   */
  readonly keepAlive?: 'main' | 'worker' | undefined;
  /**
   * With `worker`: for how long this thread may stand still and still be renewed for, ms; default
   * 5,000. So much later is a process noticed whose main thread hangs for good.
   */
  readonly blockedMaxMs?: number | undefined;
  /**
   * What people see of this client as holder of a lock; default: the name of the host. Only a
   * label: the cluster knows every holder by a random id.
   */
  readonly label?: string | undefined;
}

/** `ws://n1:7401,n2:7402`, a list of such or of HOST:PORT, or an object with that list. */
export type ConnectTarget =
  | string
  | readonly string[]
  | { readonly endpoints: string | readonly string[] };

const CONNECT_TIMEOUT_MS = 10_000;

/**
 * Connects to a cluster; resolves once some node of it has answered. Without a target: to the one
 * that RAFTD_ENDPOINTS names in the environment.
 */
export async function connect(
  target?: ConnectTarget | undefined,
  options: ConnectOptions = {},
): Promise<Client> {
  const endpoints = target ?? endpointsOfProcess();
  if (endpoints === undefined) {
    throw invalidArgument('endpoints', 'are not given, nor is RAFTD_ENDPOINTS in the environment');
  }
  checkCall(options);
  const label = options.label ?? hostname();
  return connectWith(realPorts(options.logger ?? SILENT), endpoints, { ...options, label });
}

/** As `connect`, with everything of the outside world handed in: simulators and tests. */
export async function connectWith(
  ports: ClientPorts,
  target: ConnectTarget,
  options: ConnectOptions = {},
): Promise<Client> {
  checkOptions({ ports }, shapes.CONNECT, options);
  checkValues(options);
  options.signal?.throwIfAborted();
  const isNamed = typeof target === 'object' && target !== null && 'endpoints' in target;
  const listed = isNamed ? target.endpoints : target;
  if (isNamed) checkTarget(ports.log, target, options);
  const addresses = parseEndpoints(listed);
  const describe = (): TracedOperation => ({ operation: 'connect', ...serverOf(addresses[0]) });
  return traced('connect', describe, () => connected(ports, addresses, options));
}

async function connected(
  ports: ClientPorts,
  addresses: readonly string[],
  options: ConnectOptions,
): Promise<Client> {
  const endpoints = new Endpoints(addresses, ports.random);
  const core = new ClientCore(keeping(ports, options), endpoints, coreOptions(options));
  const client = new Client(core);
  try {
    await core.connected(options.timeoutMs ?? CONNECT_TIMEOUT_MS, options.signal);
  } catch (error) {
    await client.close();
    throw error;
  }
  return client;
}

/** Options beside `endpoints` have no effect. */
function checkTarget(log: Logger, target: object, options: ConnectOptions): void {
  for (const [name, value] of Object.entries(target)) {
    if (name === 'endpoints' || value === undefined || value === Reflect.get(options, name))
      continue;
    warnIgnored(log, name, 'options are the second argument of connect()');
  }
}

/** Throws INVALID_ARGUMENT: what is wrong with them would show in the midst of things. */
function checkValues(options: ConnectOptions): void {
  checkCall(options);
  const { label, waitingMax, pendingBytesMax } = options;
  if (label !== undefined) checkName('label', label);
  for (const [field, limit] of Object.entries({ waitingMax, pendingBytesMax })) {
    if (limit === undefined || (typeof limit === 'number' && limit >= 0)) continue;
    throw invalidArgument(field, 'is not a number from 0');
  }
  const { timeoutMs, callTimeoutMs, connectTimeoutMs, silenceMs } = options;
  const { probeMs, releaseTimeoutMs } = options;
  const durations = { timeoutMs, callTimeoutMs, connectTimeoutMs, silenceMs, probeMs };
  for (const [field, durationMs] of Object.entries({ ...durations, releaseTimeoutMs })) {
    checkWait(field, durationMs, 1);
  }
}

function keeping(ports: ClientPorts, options: ConnectOptions): ClientPorts {
  const { keepAlive = 'main', blockedMaxMs } = options;
  if (keepAlive === 'main') return { ...ports, startKeeper: undefined };
  if (keepAlive !== 'worker') {
    throw invalidArgument('keepAlive', `is neither main nor worker: ${String(keepAlive)}`);
  }
  if (ports.startKeeper === undefined) {
    throw invalidArgument('keepAlive', 'cannot be worker: the ports have no startKeeper');
  }
  checkWait('blockedMaxMs', blockedMaxMs, 1);
  return ports;
}

function coreOptions(options: ConnectOptions): CoreOptions {
  const defaults = DEFAULT_CORE_OPTIONS;
  return {
    timeoutMs: options.callTimeoutMs ?? defaults.timeoutMs,
    connectTimeoutMs: options.connectTimeoutMs ?? defaults.connectTimeoutMs,
    silenceMs: options.silenceMs ?? defaults.silenceMs,
    probeMs: options.probeMs ?? defaults.probeMs,
    releaseTimeoutMs: options.releaseTimeoutMs ?? defaults.releaseTimeoutMs,
    waitingMax: options.waitingMax ?? defaults.waitingMax,
    pendingBytesMax: options.pendingBytesMax ?? defaults.pendingBytesMax,
    blockedMaxMs: options.blockedMaxMs ?? defaults.blockedMaxMs,
    label: options.label ?? defaults.label,
  };
}
