// How an attempt learns of a deployment, an outage or a stall of its process.

import { EventEmitter } from 'node:events';
import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { DeploymentWatch } from '../../../src/jobs/worker/deployment.js';
import { OutageWatch } from '../../../src/jobs/worker/outage.js';

captureWarnings('RAFTD_UNHANDLED_ERROR');

/** The time for which the process has stalled. */
let stalledMs = 0;
const ports = {
  process: globalThis,
  clock: { monotonicMs: () => Date.now() + stalledMs },
  log: { error: vi.fn() },
  timers: {
    after: (ms, callback) => clearTimeout.bind(undefined, setTimeout(callback, ms)),
    defer: (callback) => setTimeout(callback, 1),
  },
};

beforeEach(() => {
  stalledMs = 0;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  return () => vi.useRealTimers();
});

describe("a job's error", () => {
  /** The times are in ms after the error. Returns the verdict, and how long it has taken. */
  async function judge({ signalAt, stopAt, handles = true, error = new Error('closed') }) {
    const listener = () => undefined;
    if (handles) process.on('SIGTERM', listener);
    onTestFinished(() => void process.off('SIGTERM', listener));
    using watch = new DeploymentWatch(ports);
    const stop = new AbortController();
    if (signalAt < 0) {
      process.emit('SIGTERM');
      await vi.advanceTimersByTimeAsync(-signalAt);
      watch.beginAttempt();
    } else if (signalAt !== undefined) setTimeout(() => process.emit('SIGTERM'), signalAt);
    if (stopAt !== undefined) setTimeout(() => stop.abort(), stopAt);
    const startMs = Date.now();
    const verdict = watch
      .explains('job', 'threw', error, stop.signal)
      .then((isDeployed) => [isDeployed, Date.now() - startMs, watch.interruption]);
    await vi.advanceTimersByTimeAsync(60_000);
    return await verdict;
  }

  const TEXT = 'the job threw while a signal was stopping the worker (closed)';

  test.for([
    [{ handles: false }, [false, 0, undefined]],
    [{}, [false, 101, undefined]],
    [{ stopAt: 50 }, [false, 50, undefined]],
    [{ signalAt: 50, stopAt: 29_000 }, [true, 29_000, TEXT]],
    [{ signalAt: 101, stopAt: 500 }, [true, 500, TEXT]],
    [{ signalAt: 150, stopAt: 500 }, [false, 101, undefined]],
    [{ signalAt: 50 }, [false, 30_101, undefined]],
    [{ signalAt: -29_000, stopAt: 500 }, [true, 500, TEXT]],
    [{ signalAt: -30_000, stopAt: 500 }, [false, 101, undefined]],
  ])('is judged by the signal and the stop: %j', async ([times, verdict]) =>
    expect(await judge(times)).toEqual(verdict),
  );

  test('is logged and shortened if a signal explains it', async () => {
    const error = new Error(`${'x'.repeat(499)} ${'y'.repeat(100)}`);
    const [, , text] = await judge({ signalAt: 0, stopAt: 500, error });
    expect(text).toBe(TEXT.replace('closed', 'x'.repeat(499)));
    expect(ports.log.error).toHaveBeenLastCalledWith(
      { event: 'unhandled_error', err: error },
      "job 'job' threw while a signal was stopping the worker",
    );
  });

  test('leaves no listener of the signal behind', async () => {
    const before = process.listenerCount('SIGTERM');
    await judge({});
    expect(process.listenerCount('SIGTERM')).toBe(before + 1);
  });
});

describe('the end of a leadership', () => {
  function watchOf(state = 'leading') {
    const [events, ended] = [new EventEmitter(), new AbortController()];
    const host = { ports, hasLeader: () => true, client: { txn: vi.fn(async () => undefined) } };
    const leadership = {
      ...{ election: 'job', token: 7n, stopBudgetMs: 1_000, state, signal: ended.signal },
      on: (event, listener) => (events.on(event, listener), () => events.off(event, listener)),
    };
    const watch = new OutageWatch(host, leadership);
    const become = (next) => events.emit('state', (leadership.state = next));
    const lose = (reason) => {
      Object.assign(leadership, { state: 'lost', loss: { reason } });
      ended.abort();
      return host.client.txn.mock.calls.map(([note]) => note);
    };
    return { watch, host, become, lose };
  }

  const NOTE = {
    then: [{ type: 'put', key: expect.stringContaining('job'), value: '7' }],
    guard: { election: 'job', token: 7n },
  };

  test.for([
    ['expired', 'leading', true],
    ['suspect', 'leading', true],
    ['revoked', 'leading', false],
    ['revoked', 'suspect', true],
    ['aborted', 'suspect', false],
  ])('as %s in the state %s is noted as an outage: %s', ([reason, state, isNoted]) =>
    expect(watchOf(state).lose(reason)).toEqual(isNoted ? [NOTE] : []),
  );

  test.for([
    [2_500, 0, true],
    [2_500, 9_000, true],
    [2_500, 12_000, false],
    [900, 0, false],
  ])(
    'after a stall of %i ms and a further %i ms is due to that stall: %s',
    async ([ms, laterMs, isDue]) => {
      const { watch, lose } = watchOf();
      await vi.advanceTimersByTimeAsync(5_000);
      stalledMs = ms;
      await vi.advanceTimersByTimeAsync(laterMs);
      expect([lose('expired').length, watch.wasBlocked]).toEqual([Number(!isDue), isDue]);
    },
  );

  test('an outage explains an error while it lasts, and a doubt after it', () => {
    const { watch, host, become } = watchOf();
    const errors = [new Error('other'), { code: 'LEADERSHIP_SUSPECT' }];
    const explained = () => errors.map((error) => watch.explains(error));
    expect(explained()).toEqual([false, false]);
    become('suspect');
    expect(explained()).toEqual([true, true]);
    become('leading');
    expect(explained()).toEqual([false, true]);
    host.hasLeader = () => false;
    expect(explained()).toEqual([true, true]);
  });

  test('is not noted after the attempt', () => {
    const { watch, lose } = watchOf();
    watch[Symbol.dispose]();
    expect([lose('expired'), vi.getTimerCount()]).toEqual([[], 0]);
  });
});
