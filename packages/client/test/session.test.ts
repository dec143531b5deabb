import type { SessionId } from '@raftd/protocol';
import { describe, expect, it } from 'vitest';
import { SESSION_WINDOW, Session } from '../src/calls/session.js';

const at = (ms: number, asleepMs = 0) => ({ monotonicMs: ms, asleepMs, aheadMs: 0 });
const open = () => new Session('s' as SessionId, 7, at(0));

describe('a session', () => {
  it('numbers commands from 1 and reports the lowest one that is still pending', () => {
    const session = open();
    expect(session.stamp()).toEqual({ session: 's', openedAtMs: 7, sequence: 1, mark: 1 });
    session.stamp();
    session.stamp();
    session.settled(2);
    expect(session.stamp().mark).toBe(1);
    session.settled(1);
    expect(session.stamp()).toMatchObject({ sequence: 5, mark: 3 });
  });

  it('stays full while the lowest command of its window is pending', () => {
    const session = open();
    for (let sequence = 1; sequence <= SESSION_WINDOW; sequence += 1) session.stamp();
    for (let sequence = 2; sequence <= SESSION_WINDOW; sequence += 1) session.settled(sequence);
    expect(session.hasRoom('all')).toBe(false);
    session.settled(1);
    expect(session.hasRoom('all')).toBe(true);
    expect(session.stamp()).toMatchObject({ sequence: 1_025, mark: 1_025 });
  });

  it('reserves half of its window for releases', () => {
    const session = open();
    for (let n = 0; n < SESSION_WINDOW / 2; n += 1) session.stamp('half');
    expect(session.hasRoom('half')).toBe(false);
    expect(session.hasRoom('all')).toBe(true);
  });

  it('numbers commands that bypass the window separately', () => {
    const session = open();
    for (let n = 0; n < SESSION_WINDOW; n += 1) session.stamp();
    expect(session.hasRoom('none')).toBe(true);
    const [first, second] = [session.stamp('none'), session.stamp('none')];
    expect(second.sequence).toBeGreaterThan(first.sequence);
    expect(first.sequence).toBeGreaterThan(Number.MAX_SAFE_INTEGER / 4);
    expect(Number.isSafeInteger(second.sequence)).toBe(true);
    session.settled(first.sequence);
    for (let sequence = 1; sequence <= SESSION_WINDOW; sequence += 1) session.settled(sequence);
    expect(session.stamp()).toMatchObject({ sequence: 1_025, mark: 1_025 });
  });

  it('is not trusted after nine minutes without an applied command, on either clock', () => {
    const session = open();
    session.applied(at(60_000));
    expect(session.mayHaveExpired(at(60_000 + 539_000))).toBe(false);
    expect(session.mayHaveExpired(at(60_000, 540_000))).toBe(true);
  });
});
