import { expect, test } from 'vitest';
import { KeepAlive } from '../src/sockets/keep-alive.js';

/** Fake timers that run only when the test calls `fire()`. */
function manual(): {
  readonly timers: KeepAliveTimers;
  fire(): void;
  readonly armed: () => number;
} {
  const callbacks = new Set<() => void>();
  const timers: KeepAliveTimers = {
    after(_delayMs, callback) {
      callbacks.add(callback);
      return () => callbacks.delete(callback);
    },
    defer: (callback) => callback(),
  };
  const fire = (): void => {
    const due = [...callbacks];
    callbacks.clear();
    for (const callback of due) callback();
  };
  return { timers, fire, armed: () => callbacks.size };
}
type KeepAliveTimers = ConstructorParameters<typeof KeepAlive>[0]['timers'];

function watched(missesMax: number) {
  const { timers, fire, armed } = manual();
  const seen = { pings: 0, dead: 0 };
  const keepAlive = new KeepAlive({
    everyMs: 500,
    missesMax,
    timers,
    ping: () => {
      seen.pings += 1;
    },
    dead: () => {
      seen.dead += 1;
    },
  });
  return { keepAlive, fire, armed, seen };
}

test('consecutive unanswered pings report the connection dead once', () => {
  const { fire, seen, armed } = watched(4);
  for (let interval = 0; interval < 4; interval += 1) fire();
  expect(seen).toEqual({ pings: 4, dead: 0 });
  fire();
  expect(seen).toEqual({ pings: 4, dead: 1 });
  expect(armed()).toBe(0);
});

test('any input resets the miss count', () => {
  const { keepAlive, fire, seen } = watched(2);
  for (let interval = 0; interval < 10; interval += 1) {
    fire();
    keepAlive.heard();
  }
  expect(seen).toEqual({ pings: 10, dead: 0 });
});

test('a freeze of this process, however long, counts as one interval', () => {
  const { keepAlive, fire, seen } = watched(2);
  fire();
  // Simulates a long freeze: one timer fires, then the input that arrived meanwhile is read.
  fire();
  keepAlive.heard();
  fire();
  expect(seen.dead).toBe(0);
});

test('a stopped keep-alive sends no pings and reports nothing', () => {
  const { keepAlive, fire, seen, armed } = watched(1);
  keepAlive.stop();
  expect(armed()).toBe(0);
  fire();
  expect(seen).toEqual({ pings: 0, dead: 0 });
});
