import { describe, expect, it } from 'vitest';
import { EventQueue } from '../../src/kernel/event-queue.js';
import { ProcessClock } from '../../src/kernel/clock.js';
import { SimProcess } from '../../src/kernel/process.js';

function createProcess(rate = 1): {
  eventQueue: EventQueue;
  process: SimProcess;
  clock: ProcessClock;
} {
  const eventQueue = new EventQueue();
  const clock = new ProcessClock(eventQueue.clock, { rate, bootOffsetMs: 500, wallOffsetMs: 0 });
  return { eventQueue, clock, process: new SimProcess('p', eventQueue, clock) };
}

function runUntil(eventQueue: EventQueue, ms: number): void {
  eventQueue.at(ms, () => undefined);
  while (eventQueue.step(ms)) continue;
}

describe('a process', () => {
  it('fires its timers by its own clock, which may be fast', () => {
    const { eventQueue, process, clock } = createProcess(1.25);
    let firedMs = 0;
    process.start(() => {
      process.after(100, () => (firedMs = clock.monotonicMs()));
    });
    runUntil(eventQueue, 81);
    expect(firedMs).toBeGreaterThanOrEqual(600);
    expect(firedMs).toBeLessThan(600.01);
  });

  it('handles nothing while frozen, and everything in order at the thaw', () => {
    const { eventQueue, process } = createProcess();
    const seen: string[] = [];
    process.start(() => {
      process.after(10, () => seen.push('timer'));
    });
    process.freeze();
    runUntil(eventQueue, 20);
    process.deliver(() => seen.push('input 1'));
    process.deliver(() => seen.push('input 2'));
    expect(seen).toEqual([]);
    expect(process.thaw({ timersFirst: false })).toBe(20);
    expect(seen).toEqual(['input 1', 'input 2', 'timer']);
  });

  it('runs no callback from before a restart', () => {
    const { eventQueue, process } = createProcess();
    const seen: string[] = [];
    process.start(() => {
      process.after(10, () => seen.push('old'));
      process.defer(() => seen.push('old deferred'));
    });
    process.kill();
    process.deliver(() => seen.push('to the dead'));
    process.start(() => {
      process.after(10, () => seen.push('new'));
    });
    runUntil(eventQueue, 30);
    expect(seen).toEqual(['new']);
    expect(process.runNumber).toBe(2);
  });

  it('a timer cancelled while the process was frozen does not fire at the thaw', () => {
    const { eventQueue, process } = createProcess();
    let cancel = (): void => undefined;
    let fired = false;
    process.start(() => {
      cancel = process.after(10, () => (fired = true));
    });
    process.freeze();
    process.deliver(() => cancel());
    runUntil(eventQueue, 20);
    process.thaw({ timersFirst: false });
    expect(fired).toBe(false);
  });

  it('drops input that exceeds its socket buffers', () => {
    const { process } = createProcess();
    let handled = 0;
    process.start(() => undefined);
    process.freeze();
    for (let count = 0; count < 10_000; count += 1) process.deliver(() => (handled += 1));
    process.thaw({ timersFirst: true });
    expect(handled).toBe(4_096);
  });
});

describe('the clocks of a machine', () => {
  it('a step of the wall clock leaves the monotonic one alone', () => {
    const { eventQueue, clock } = createProcess();
    runUntil(eventQueue, 10);
    const wallMs = clock.wallMs();
    clock.jumpWall(-3_600_000);
    expect(clock.wallMs()).toBe(wallMs - 3_600_000);
    expect(clock.monotonicMs()).toBe(510);
  });

  it('a reboot begins the monotonic clock anew', () => {
    const { eventQueue, clock } = createProcess();
    runUntil(eventQueue, 10);
    clock.reboot(3);
    expect(clock.monotonicMs()).toBe(3);
    runUntil(eventQueue, 30);
    expect(clock.monotonicMs()).toBe(23);
  });
});
