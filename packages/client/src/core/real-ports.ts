import { randomBytes } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate, setTimeout } from 'node:timers';
import { DEFAULT_WIRE_LIMITS, type ErrorBody } from '@raftd/protocol';
import { startKeeper } from '../keep-alive-thread/start-worker.js';
import { endProcess } from '../process/own-process.js';
import {
  timeoutAfterReading,
  type ClientPorts,
  type Dial,
  type Logger,
  TIMER_MAX_MS,
  type Timers,
} from '../base/ports.js';
import { credentialsReader, withCredentials } from '../security/credentials.js';
import type { Certificates, Security } from '../security/options.js';
import { onlyOnLoopback } from '../security/plain-text.js';
import { realTls } from '../security/real-tls.js';
import { SharedTimers } from '../time/shared-timers.js';
import { guardedLogger } from '../warnings/unhandled-errors.js';
import {
  CHECK_CA,
  DEFAULT_TRANSPORT_SETTINGS,
  dialClient,
  hashes,
  isMaskingBroken,
  type TlsDialer,
} from '@raftd/transport';
import { invalidArgument } from '../base/errors.js';
import { urlReader } from './url-settings.js';

export interface RealPorts extends ClientPorts {
  /** Undefined without TLS. */
  readonly certificates: Certificates | undefined;
}

/** The real clocks, timers, randomness and sockets. */
export function realPorts(logger: Logger, security: Security = {}): RealPorts {
  if (isMaskingBroken()) {
    const advice = "in Next.js, add 'raftd' or '@raftd/client' to serverExternalPackages";
    throw invalidArgument('ws', `was bundled with an empty bufferutil and cannot send; ${advice}`);
  }
  const clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };
  const log = guardedLogger(clock, logger);
  const { tls, auth, secretFile, isLoopbackOnly, url } = security;
  const readUrl = url?.path === undefined ? undefined : urlReader(security, log);
  const secure = tls && realTls(() => ({ ...tls, ...readUrl?.().tls }), log);
  const anywhere = dialWith(secure?.dialer, url !== undefined);
  const readAuth = auth && credentialsReader(auth, secretFile, log);
  const login = readAuth && (readUrl && !secretFile ? () => readUrl().auth ?? auth : readAuth);
  const dial = isLoopbackOnly ? onlyOnLoopback(anywhere, TIMERS) : anywhere;
  return {
    clock,
    timers: { ...TIMERS, shared: new SharedTimers() },
    random: Math.random,
    randomId,
    dial: login ? withCredentials(dial, login) : dial,
    certificates: secure?.certificates,
    hashes,
    log,
    endProcess,
    process: globalThis,
    startKeeper: (task, handlers) => startKeeper({ ...task, security }, handlers),
  };
}

const ID_BYTES = 16;
let entropy: Buffer = Buffer.alloc(0);
let usedBytes = 0;

/** Returns a random id. Bytes are fetched in batches, because each `randomBytes` call is slow. */
function randomId(): string {
  if (usedBytes === entropy.length) [entropy, usedBytes] = [randomBytes(64 * ID_BYTES), 0];
  usedBytes += ID_BYTES;
  return entropy.toString('hex', usedBytes - ID_BYTES, usedBytes);
}

/**
 * The real timers. They are imported, not global, so that a test's fake timers do not affect them.
 */
const TIMERS: Timers = {
  after(delayMs, callback, { ref }) {
    if (!(delayMs <= TIMER_MAX_MS)) throw new RangeError(`a timer of ${delayMs} ms is too long`);
    const timer = setTimeout(callback, delayMs);
    if (!ref) timer.unref();
    return () => clearTimeout(timer);
  },
  defer(callback) {
    setImmediate(callback);
  },
};

/**
 * Creates the function that connects to a node. An open socket keeps the process alive, but the
 * connection's timers do not.
 */
const dialWith =
  (tls: TlsDialer | undefined, hasUrl: boolean): Dial =>
  ({ handlers, ...options }) =>
    dialClient({
      ...options,
      handlers: hasUrl
        ? { ...handlers, onClose: (it) => handlers.onClose(withUrlAdvice(it)) }
        : handlers,
      tls,
      limits: DEFAULT_WIRE_LIMITS,
      settings: DEFAULT_TRANSPORT_SETTINGS,
      timers: {
        after: (delayMs, callback) =>
          timeoutAfterReading(TIMERS, delayMs, callback, { ref: false }),
        defer: (callback) => TIMERS.defer(callback),
      },
    });

function withUrlAdvice(error: ErrorBody): ErrorBody {
  const advice = 'if the secret was replaced, get a new URL with "raftctl app url"';
  return { ...error, message: error.message.replace(CHECK_CA, advice) };
}
