// When the client counts a leadership or lock as held, and what each way to end it releases.

import { captureWarnings } from '@raftd/test/expected-warnings';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Grant } from '../../src/elections/grant.js';
import { LeaseMemory } from '../../src/keep-alive-thread/lease-memory.js';
import { workMs } from '../../src/leases/deadline.js';
import { LeaseShare } from '../../src/leases/held-lease.js';
import { LoopWatch } from '../../src/leases/loop-watch.js';
import { heldLease } from '../harness/held-lease.js';

captureWarnings('RAFTD_HELD_TOO_LONG', 'RAFTD_WORK_PAUSED');

const OWN = { campaignId: 'own', token: 7n };
const WORK_MS = workMs(10_000);
let world, ports, lease, send, grant, states, release, revoke, stopWatch, atExit, loop;

function win(terms = {}, on = lease) {
  const holdings = { add: (holding) => (atExit = holding) };
  const core = {
    ports,
    loop,
    holdings,
    options: {},
    requests: { submit: revoke },
    background: Date,
  };
  const usual = { claim: { end: release }, onSuspect: 'pause', calmMs: 0, stopWatch };
  grant = new Grant(core, { election: 'e', ...OWN }, on, { ...usual, ...terms });
  states = [];
  grant.onChange(() => states.push(grant.state));
}

beforeEach(() => {
  ({ world, ports, lease, send } = heldLease());
  loop = new LoopWatch(ports, () => ports.clock.monotonicMs());
  [release, stopWatch] = [vi.fn().mockResolvedValue(), vi.fn()];
  revoke = vi.fn().mockResolvedValue({ type: 'lease-revoke' });
});

const lostAs = (reason) => expect.objectContaining({ code: 'LEADERSHIP_LOST', reason });
const renew = (reply = send()) => reply({ grants: [{ campaignId: 'other', token: 6n }, OWN] });
const throws = (check) => {
  try {
    return check();
  } catch (error) {
    return error;
  }
};

it.each([
  ['held', () => grant.held, true, false],
  ['state', () => grant.state, 'leading', 'lost'],
  ['signal', () => grant.signal.reason, undefined, lostAs('expired')],
  ['writing', () => grant.writing.reason, undefined, lostAs('expired')],
  ['loss', () => grant.loss, undefined, lostAs('expired')],
  ['lossReason', () => grant.lossReason, undefined, 'expired'],
  ['endReasons', () => grant.endReasons, [], ['expired']],
  ['remainingMs', () => grant.remainingMs, WORK_MS, 0],
  ['assertHeld', () => throws(() => grant.assertHeld(0)), undefined, lostAs('expired')],
  ['assertWritable', () => throws(() => grant.assertWritable()), undefined, lostAs('expired')],
])('%s shows a loss during a block before any timer fires', (_, read, before, after) => {
  win();
  expect(read()).toEqual(before);
  world.block(9_000);
  expect(read()).toEqual(after);
});

it('a grant on a lease that has already ended is not held', () => {
  lease.lose('revoked');
  win();
  expect([grant.held, grant.lossReason]).toEqual([false, 'revoked']);
  expect([grant.signal.reason, grant.writing.reason]).toEqual([grant.loss, grant.loss]);
});

it('the keep-alive thread is told its token', () => {
  lease.follow(new LeaseMemory());
  win();
  expect([lease.memory.isCoveredBy([{ token: 7n }]), grant.held]).toEqual([true, true]);
});

describe('news from the cluster', () => {
  it.each([
    ['revoked', () => grant.onWatchEvent({ type: 'ending', leader: { holder: 'own' } })],
    ['revoked', () => grant.onWatchEvent({ type: 'ended', campaignId: 'own' })],
    ['revoked', () => send()({ grants: [{ ...OWN, ending: true }] })],
    ['revoked', () => send()({ grants: [{ ...OWN, token: 8n }] })],
    ['revoked', () => send()({ grants: [{ ...OWN, campaignId: 'other' }] })],
    ['expired', () => send()({ outcome: 'not-found' })],
    ['fenced', () => grant.onFenced()],
  ])('ends the work as %s, and releases nothing (%#)', (reason, tell) => {
    win();
    const { signal, writing } = grant;
    tell();
    expect([signal.reason, writing.reason]).toEqual([lostAs(reason), lostAs(reason)]);
    expect([states, lease.lost]).toEqual([['lost'], reason]);
    expect([stopWatch.mock.calls.length, release.mock.calls.length]).toEqual([1, 0]);
    grant.lose('closed');
    grant.stop('aborted', { renew: true });
    expect([states, grant.endReasons]).toEqual([['lost'], [reason]]);
  });

  it('ends nothing if it concerns another campaign, or is older than the win', () => {
    const early = send();
    win();
    early({ grants: [] });
    renew();
    grant.onWatchEvent({ type: 'ending', leader: { holder: 'other' } });
    grant.onWatchEvent({ type: 'ended', campaignId: 'other' });
    grant.onWatchEvent({ type: 'granted', leader: { holder: 'own' } });
    grant.onWatchEvent({ type: 'left', campaignId: 'own' });
    expect(grant.state).toBe('leading');
  });
});

describe('an interruption', () => {
  it.each([
    ['pause', 'suspect', 'LEADERSHIP_SUSPECT'],
    ['continue-fenced', 'suspect', undefined],
    ['abort', 'lost', 'LEADERSHIP_LOST'],
  ])('with onSuspect %s makes the state %s', (onSuspect, state, code) => {
    win({ onSuspect });
    grant.assertHeld(0);
    lease.shake();
    expect([states, throws(() => grant.assertHeld(0))?.code]).toEqual([[state], code]);
    expect(grant.lossReason).toBe(onSuspect === 'abort' ? 'suspect' : undefined);
  });

  it('by a block shows at the first check after it', () => {
    loop.watch(lease);
    win({ onSuspect: 'abort' });
    world.block(3_000);
    expect(grant.held).toBe(false);
  });

  /** Interrupts the renewals for 100 ms after each of the pauses. */
  async function interrupt(...pausesMs) {
    for (const ms of pausesMs) {
      await world.advance(ms);
      lease.shake();
      await world.advance(100);
      renew();
    }
  }

  it.each([
    [[0, 0], 'leading'],
    [[0, 900, 901], 'leading'],
    [[0, 900, 900], 'suspect'],
    [[0, 3_000, 0, 0], 'suspect'],
  ])('after each of %j ms leaves it %s with a calmMs of 1 s', async (pausesMs, state) => {
    win({ calmMs: 1_000 });
    await interrupt(...pausesMs);
    await world.advance(999);
    expect([states.at(-1), grant.state, world.liveTimers.ref]).toEqual([state, state, 1]);
    await world.advance(1);
    expect(states.at(-1)).toBe('leading');
  });

  it('is reported once calmMs has held work back for three periods, and once for each pause', async () => {
    win({ calmMs: 1_000 });
    const reports = () => grant.isPaused && world.messages.length;
    for (const earlier of [0, 1]) {
      await interrupt(3_000, 0, 0, 900, 900, 899);
      expect(reports()).toBe(earlier);
      await world.advance(1);
      expect([reports(), reports()]).toEqual([earlier + 1, earlier + 1]);
    }
    expect(world.logged[0]).toEqual({ level: 'warn', event: 'work_paused' });
    grant.lose('closed');
    expect([grant.isPaused, world.liveTimers.all]).toEqual([false, 0]);
  });

  it('is reported after three TTLs in which each renewal took half of one', async () => {
    win();
    await interrupt(0, 0);
    const reports = [];
    for (let second = 0; second < 36; second += 1) {
      world.after(5_500, renew.bind(null, send()));
      await world.advance(1_000);
      reports.push(grant.isPaused && world.messages.length);
    }
    expect(reports).toEqual([...Array(4).fill(false), ...Array(30).fill(0), 1, 1]);
    expect(world.messages[0]).toContain('raise ttlMs');
  });
});

it('assertHeld throws if less time is left than the caller needs', () => {
  win();
  grant.assertHeld(WORK_MS);
  expect(throws(() => grant.assertHeld(WORK_MS + 1))).toMatchObject({
    code: 'LEADERSHIP_SUSPECT',
    details: { election: 'e', token: '7', remainingMs: Math.floor(WORK_MS) },
  });
});

it('a listener is called once for each change, until it is removed', () => {
  win();
  const [listener, onEnd] = [vi.fn(), vi.fn()];
  grant.whenEnded(onEnd);
  grant.onChange(listener);
  const remove = grant.onChange(listener);
  renew();
  remove();
  expect(onEnd).not.toHaveBeenCalled();
  grant.lose('closed');
  for (const late of [onEnd, undefined]) grant.whenEnded(late);
  expect([listener.mock.calls.length, onEnd.mock.calls.length]).toEqual([1, 2]);
  expect([states, world.logged]).toEqual([['leading', 'lost'], []]);
});

describe('work that was told to stop', () => {
  it.each([
    ['expired', () => world.block(9_000)],
    ['fenced', () => grant.onFenced()],
  ])('may write until its grant is %s', (reason, lose) => {
    win();
    grant.stop('aborted', { renew: true, cause: 'why' });
    renew();
    grant.assertWritable();
    expect([grant.held, grant.remainingMs, grant.writing.aborted]).toEqual([false, 0, false]);
    expect([states, grant.endReasons, grant.loss.cause]).toEqual([
      ['resigning'],
      ['aborted'],
      'why',
    ]);
    lose();
    expect(grant.endReasons).toEqual(['aborted', reason]);
    expect([throws(() => grant.assertWritable()), grant.writing.aborted]).toEqual([
      grant.loss,
      true,
    ]);
  });

  it('may not write without renewals, and counts as expired after the TTL', () => {
    win();
    grant.stop('unhealthy', { renew: false });
    expect(() => grant.assertWritable()).toThrow(lostAs('unhealthy'));
    world.block(9_999);
    expect(grant.endReasons).toEqual(['unhealthy']);
    world.block(1);
    expect(grant.endReasons).toEqual(['unhealthy', 'expired']);
  });

  it('ends the whole lease if it is stuck', () => {
    win({}, new LeaseShare(ports, lease));
    grant.abandon();
    expect([grant.endReasons, lease.lost]).toEqual([['stuck', 'stuck'], 'stuck']);
    expect([states, release.mock.calls]).toEqual([['resigning'], []]);
  });
});

describe('maxHoldMs', () => {
  it.each(['advance', 'block'])('ends the renewals on time: %s', async (pass) => {
    win();
    grant.limitHold(1_000);
    await world[pass](999);
    expect([grant.remainingMs, world.liveTimers.ref]).toEqual([1, 1]);
    await world[pass](1);
    expect(states).toEqual(pass === 'advance' ? ['resigning'] : []);
    expect([grant.held, lease.lost, world.liveTimers.all]).toEqual([false, 'held-too-long', 0]);
    expect(world.logged).toEqual([{ level: 'warn', event: 'held_too_long' }]);
  });

  it('neither extends a grant nor outlasts it', () => {
    win();
    grant.limitHold(60_000);
    expect(grant.remainingMs).toBe(WORK_MS);
    grant.lose('revoked');
    grant.limitHold(60_000);
    expect(world.liveTimers.all).toBe(0);
  });
});

describe('resign', () => {
  beforeEach(() => win());

  it('stops the work first, can be repeated after a failure, and releases once', async () => {
    release.mockRejectedValueOnce(new Error('down'));
    const failing = grant.resign();
    expect([grant.lossReason, lease.lost]).toEqual(['resigned', 'resigned']);
    await expect(failing).rejects.toThrow('down');
    await Promise.all([grant.resign(), grant.resign()]);
    await grant.resign();
    grant.releaseInBackground();
    expect([states, release.mock.calls.length]).toEqual([['resigning', 'resigned'], 2]);
  });

  it('does not wait for the cluster after a loss', async () => {
    release.mockRejectedValue(new Error('down'));
    world.block(9_000);
    await Promise.all([grant.resign(), grant.resign()]);
    expect([grant.state, release.mock.calls.length]).toEqual(['lost', 1]);
  });

  it('releases nothing while the kill switch guards the body', async () => {
    const unbind = grant.bind();
    await grant.resign();
    expect([lease.lost, release.mock.calls]).toEqual(['resigned', []]);
    unbind();
    await grant.resign();
    expect(grant.state).toBe('resigned');
  });
});

it.each([
  [undefined, 'own', 1, 0],
  ['revoke', 'own', 0, 1],
  ['revoke', 'shared', 1, 0],
  ['expire', 'shared', 0, 0],
])(
  'an exit that asks to %s its %s lease sends %i releases and %i revocations',
  (how, whose, ...sent) => {
    win({}, whose === 'own' ? lease : new LeaseShare(ports, lease));
    grant.endAtExit(how && (() => how));
    atExit.stop();
    expect([grant.lossReason, lease.lost]).toEqual([
      'resigned',
      how === 'expire' ? 'resigned' : undefined,
    ]);
    atExit.release();
    expect([release.mock.calls.length, revoke.mock.calls.length]).toEqual(sent);
  },
);

it('a write after a block beyond maxHoldMs is refused, although the lease is valid', () => {
  win();
  grant.limitHold(1_000);
  world.block(1_000);
  expect(() => grant.assertWritable()).toThrow(lostAs('held-too-long'));
});
