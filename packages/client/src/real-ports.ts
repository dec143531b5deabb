import { randomBytes } from 'node:crypto';
import { DEFAULT_WIRE_LIMITS } from '@raftd/protocol';
import { DEFAULT_TRANSPORT_SETTINGS, dialClient } from '@raftd/transport';
import { startKeeper } from './keep-alive-thread/start-worker.js';
import { endProcess } from './own-process.js';
import {
  afterReading,
  type ClientPorts,
  type Dial,
  type Logger,
  TIMER_MAX_MS,
  type Timers,
} from './ports.js';

/** The real clocks, timers, randomness and sockets. */
export function realPorts(log: Logger): ClientPorts {
  return {
    clock: { monotonicMs: () => performance.now(), wallMs: () => Date.now() },
    timers: TIMERS,
    random: Math.random,
    randomId: () => randomBytes(16).toString('hex'),
    dial,
    log,
    endProcess,
    startKeeper,
  };
}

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

/** The transport's own timers never keep the process alive: its sockets do. */
const dial: Dial = (options) =>
  dialClient({
    ...options,
    limits: DEFAULT_WIRE_LIMITS,
    settings: DEFAULT_TRANSPORT_SETTINGS,
    timers: {
      after: (delayMs, callback) => afterReading(TIMERS, delayMs, callback, { ref: false }),
      defer: (callback) => TIMERS.defer(callback),
    },
  });
