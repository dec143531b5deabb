import { type Client, type ConnectOptions, RaftdError } from '@raftd/client';
import {
  type ClusterUrl,
  connectReporting,
  coreOf,
  parseEndpoints,
  type Settings,
  tlsFrom,
} from '@raftd/client/internal';
import { isUntrusted, readPems } from '@raftd/transport';

import type { OutputFormat } from '../output/output.js';
import { notice } from '../output/notice.js';

export interface ConnectionOptions {
  readonly endpoints: string;
  /** What to pass to `connect()`. */
  readonly given: Settings;
  /** What the flags, the variables and the URL amount to. */
  readonly settings: Settings;
  /** False if `endpoints` is the default. */
  readonly endpointsGiven: boolean;
  /** The time limit for connecting and for each request, but not for watches or lock waits. */
  readonly timeoutMs: number;
  /**
   * Whether to print why connecting is slow. By default, it is printed only if stderr is a
   * terminal.
   */
  readonly explainsWait?: boolean;
  /** Set by the commands that report endpoints of several clusters, instead of refusing them. */
  readonly allowsOtherClusters?: boolean;
  /** The format of the results (`--output`). */
  readonly output: OutputFormat;
}

/**
 * If connecting takes longer than this, raftctl connects a second client to find the cause. That
 * client uses this value as its timeout.
 */
const PROBE_MS = 500;

/**
 * Connects to the cluster. All commands use this function, so that they report an unreachable
 * cluster in the same way.
 */
export async function connectTo(
  globals: ConnectionOptions,
  options: ConnectOptions,
): Promise<Client> {
  const { given, timeoutMs, allowsOtherClusters } = globals;
  // Refuses contradictory flags.
  void globals.settings;
  const settled = new AbortController();
  const probe = setTimeout(() => {
    if (globals.explainsWait ?? process.stderr.isTTY) void explainWait(globals, settled.signal);
  }, PROBE_MS);
  try {
    // The work runs in child processes and never blocks this one, so it needs no keep-alive thread.
    const asked = {
      timeoutMs,
      callTimeoutMs: timeoutMs,
      keepAlive: 'main',
      ...given.options,
      ...options,
    } as const;
    const client = await connectReporting((text) => warn(globals, text), given.target, asked, {
      allowsOtherClusters,
    });
    // Do not release at exit: the user's command runs on until the watchdog has stopped it.
    coreOf(client).setHandOverAtExit(false);
    return client;
  } catch (error) {
    if (error instanceof RaftdError && error.code === 'UNAVAILABLE') {
      throw unreachable(error, globals);
    }
    throw error instanceof RaftdError ? withSecretAdvice(error, globals) : error;
  } finally {
    clearTimeout(probe);
    settled.abort();
  }
}

/** The TLS options, if TLS is on. `addCredentialFlags` has copied the flags into the variables. */
export function tlsOf({ endpoints, settings }: ConnectionOptions): ReturnType<typeof tlsFrom> {
  return tlsFrom(settings.environment) ?? (/wss:/i.test(endpoints) ? {} : undefined);
}

/** The path or text of the secret, if raftctl logs in with it. */
export function secretOf(globals: ConnectionOptions): string | undefined {
  const { environment } = globals.settings;
  return environment['RAFTD_TLS_CERT'] ? undefined : tlsOf(globals)?.key?.toString();
}

/** With a secret, `--tls-ca` is not the cause of an untrusted certificate. */
function withSecretAdvice(error: RaftdError, globals: ConnectionOptions): RaftdError {
  const { code, attempts, details } = error;
  if (code !== 'TLS_FAILED' || !isUntrusted(details['reason'])) return error;
  const secret = secretOf(globals);
  if (secret === undefined || secret !== tlsOf(globals)?.ca) return error;
  const message =
    'the nodes do not have the secret in --secret-file or RAFTD_SECRET_FILE: it was replaced, or ' +
    "is another cluster's. Use a copy of the file that a node has as its --secret-file";
  return new RaftdError(code, message, { attempts, details });
}

/** How raftctl reaches the cluster, as the parts of a URL. */
export function urlOf(globals: ConnectionOptions): ClusterUrl {
  const tls = tlsOf(globals);
  const { ca } = readPems({ ca: tls?.ca });
  const addresses = parseEndpoints(globals.endpoints);
  return { addresses, isSecure: tls !== undefined, ca, servername: tls?.servername };
}

/** Prints a warning, unless a program reads the output. */
function warn({ output }: Pick<ConnectionOptions, 'output'>, message: string): void {
  if (output !== 'json') notice(`warning: ${message}`);
}

/**
 * Prints why connecting is slow. It finds the cause with a second client that has a short timeout,
 * so that the real connection attempt can continue.
 */
async function explainWait(
  { endpoints, given }: ConnectionOptions,
  signal: AbortSignal,
): Promise<void> {
  try {
    const options = { ...given.options, timeoutMs: PROBE_MS, signal };
    const internal = { allowsOtherClusters: true };
    await (await connectReporting(() => undefined, given.target, options, internal)).close();
  } catch (error) {
    if (signal.aborted || !(error instanceof RaftdError)) return;
    const reasons = reasonsOf(error) || `no reply from ${endpoints}`;
    notice(`still trying to connect: ${reasons}`);
  }
}

/** Lists the most recent connection error for each address. */
function reasonsOf({ attempts }: RaftdError): string {
  const latest = new Map(attempts.map(({ address, message }) => [address, message]));
  return [...latest]
    .map(([address, text]) => (text.includes(address) ? text : `${address}: ${text}`))
    .join('; ');
}

function unreachable(error: RaftdError, { endpointsGiven }: ConnectionOptions): RaftdError {
  const { attempts, cause, details } = error;
  const why = attempts.length === 0 ? '' : `; ${reasonsOf(error)}`;
  const where = endpointsGiven
    ? ''
    : '; this is the default address, as neither --endpoints nor RAFTD_ENDPOINTS is given';
  const message = `${error.message}${why}${where}`;
  return new RaftdError('UNAVAILABLE', message, { attempts, cause, details });
}
