import { describe, expect, it } from 'vitest';
import { EventQueue } from '../../src/kernel/event-queue.js';

function runAll(eventQueue: EventQueue): void {
  while (eventQueue.step(Number.POSITIVE_INFINITY)) continue;
}

describe('the event queue', () => {
  it('runs events in order of time, then in the order they were scheduled', () => {
    const eventQueue = new EventQueue();
    const seen: string[] = [];
    for (const [ms, name] of [
      [5, 'c'],
      [1, 'a'],
      [5, 'd'],
      [3, 'b'],
      [5, 'e'],
    ] as const) {
      eventQueue.at(ms, () => seen.push(`${name}@${eventQueue.nowMs}`));
    }
    runAll(eventQueue);
    expect(seen).toEqual(['a@1', 'b@3', 'c@5', 'd@5', 'e@5']);
  });

  it('skips what was cancelled and counts what happened', () => {
    const eventQueue = new EventQueue();
    const seen: number[] = [];
    const bookings = Array.from({ length: 100 }, (_, at) =>
      eventQueue.at(100 - at, () => seen.push(at)),
    );
    for (const [at, booking] of bookings.entries()) if (at % 3 !== 0) booking.cancel();
    runAll(eventQueue);
    expect(seen).toEqual(Array.from({ length: 34 }, (_, at) => 99 - 3 * at));
    expect(eventQueue.eventsRun).toBe(34);
  });

  it('stops at the given time, and runs overdue events at once', () => {
    const eventQueue = new EventQueue();
    const seen: number[] = [];
    eventQueue.at(10, () => {
      eventQueue.at(4, () => seen.push(eventQueue.nowMs));
    });
    eventQueue.at(11, () => seen.push(eventQueue.nowMs));
    while (eventQueue.step(10)) continue;
    expect(seen).toEqual([10]);
    expect(eventQueue.step(10)).toBe(false);
  });
});
