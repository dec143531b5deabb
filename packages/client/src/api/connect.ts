import { hostname } from 'node:os';
import { checkArgumentCount } from '../arguments/count.js';
import { checkKind } from '../arguments/options.js';
import { environmentProblem } from '../base/environment.js';
import { invalidArgument } from '../base/errors.js';
import { environmentOfProcess } from '../process/own-process.js';
import { SILENT } from '../base/ports.js';
import { weakly } from '../base/scopes.js';
import type { CoreOptions } from '../core/core-options.js';
import { realPorts } from '../core/real-ports.js';
import { authFrom, secretFileOf, tlsFrom } from '../security/environment.js';
import { warnOfExpiry, watchExpiry } from '../security/expiry-warning.js';
import { checkSecurity, type SecurityOptions } from '../security/options.js';
import { assertOnLoopback, isInsecure } from '../security/plain-text.js';
import { type Client, coreOf } from './client.js';
import { checkAndConnect, type ConnectOptions, type ConnectTarget } from './connect-with.js';
import { withUrl } from '../core/url-settings.js';

/**
 * Connects to a cluster, and resolves once a node answers. `target` defaults to the
 * environment variable `RAFTD_URL`, `RAFTD_URL_FILE` or `RAFTD_ENDPOINTS`. See
 * {@link ConnectOptions} for the options, and {@link Client} for the calls.
 */
export async function connect(
  target?: ConnectTarget | undefined,
  options: ConnectOptions = {},
): Promise<Client> {
  checkArgumentCount(arguments, 2);
  return await connectReporting(warnOfExpiry, target, options);
}

interface InternalOptions extends Pick<CoreOptions, 'allowsOtherClusters'> {
  /** Has the effect of `RAFTD_INSECURE`. */
  readonly insecure?: boolean | undefined;
}

/** Like `connect`, but `onExpiry` replaces the process warning of an expiring certificate. */
export async function connectReporting(
  onExpiry: (message: string) => void,
  passed: ConnectTarget | undefined,
  asked: ConnectOptions,
  { insecure, ...internal }: InternalOptions = {},
): Promise<Client> {
  const own = environmentOfProcess();
  const problem = environmentProblem(own);
  if (problem !== undefined) throw invalidArgument('environment', `is invalid: ${problem}`);
  checkKind(asked);
  const { target, options, environment, url } = withUrl({
    target: passed,
    options: asked,
    environment: own,
  });
  const endpoints = target ?? environment['RAFTD_ENDPOINTS'];
  if (endpoints === undefined) {
    throw invalidArgument(
      'endpoints',
      'must be passed to connect() or set in RAFTD_ENDPOINTS or RAFTD_URL',
    );
  }
  const label = options.label ?? hostname();
  // Accept `tls` and `auth` in the first argument too. Ignoring them would connect insecurely.
  const named: SecurityOptions & { endpoints: unknown } =
    typeof endpoints === 'object' && 'endpoints' in endpoints ? endpoints : { endpoints };
  const tls = options.tls || named.tls || tlsFrom(environment);
  const given = options.auth || named.auth;
  const auth = given || authFrom(environment);
  const secretFile = auth && !given ? secretFileOf(environment, auth) : undefined;
  const listed = [named.endpoints].flat().filter((text) => typeof text === 'string');
  const checked = checkSecurity(listed.join(), { tls, auth });
  const isLoopbackOnly = !!checked.auth && !checked.tls && !insecure && !isInsecure(environment);
  if (isLoopbackOnly) assertOnLoopback(listed.join());
  const security = { ...checked, secretFile, isLoopbackOnly, ...(url && { url }) };
  const ports = realPorts(options.logger ?? SILENT, security);
  const client = await weakly(() =>
    checkAndConnect(
      ports,
      endpoints,
      { ...options, label, tls, auth },
      { ...internal, explainsDenials: true },
    ),
  );
  const core = coreOf(client);
  core.setHandOverAtExit(true);
  core.track({ close: weakly(() => watchExpiry(ports, onExpiry)) });
  return client;
}
