import type {
  CampaignId,
  ChangeEvent,
  ClientCommand,
  CommandResult,
  FencingToken,
  LeaseId,
  LoggedCommand,
  Revision,
} from '@raftd/protocol';
import { describe, it } from 'vitest';
import {
  campaignCommand,
  ended,
  expectBroken,
  expireCommand,
  granted,
  HandRun,
  putCommand,
} from './support/hand-run.js';

const TTL_MS = 1_000;

/** On a lease of its own; tokens count from 101. */
function join(run: HandRun, name: string, shared: boolean, ttlMs = TTL_MS): void {
  run.grantLease(name, `l${name}`, ttlMs);
  run.commit(campaign(run, name, shared));
}

function campaign(run: HandRun, name: string, shared: boolean): LoggedCommand {
  return run.from(name, { ...campaignCommand(`l${name}`, name), shared } as ClientCommand);
}

/** By an operator, who holds nothing. */
function operate(run: HandRun, command: ClientCommand): void {
  run.commit(run.from('operator', command));
}

function configure(settings: { permits?: number; lockDelayMs?: number }): ClientCommand {
  const { permits, lockDelayMs } = settings;
  return { type: 'election-configure', election: 'e0', permits, lockDelayMs };
}

function evict(token: bigint, now = false): ClientCommand {
  const expectToken = token as FencingToken;
  return { type: 'election-evict', election: 'e0', expectToken, now, reason: 'a test' };
}

const PAUSE = { type: 'election-pause', election: 'e0', reason: 'a test' } as const;
const RESUME = { type: 'election-resume', election: 'e0', reason: 'a test' } as const;
const INTERVENED = { type: 'intervention', revision: 1, waitMs: 0, overlapMs: 0 } as CommandResult;

function shares(name: string, token: bigint): ChangeEvent {
  const event = granted(name, `l${name}`, token);
  return event.type === 'granted' ? { ...event, leader: { ...event.leader, shared: true } } : event;
}

describe('L2, locks that are shared', () => {
  /** Two permits, which a and b have; c waits. */
  function full(): HandRun {
    const run = new HandRun();
    operate(run, configure({ permits: 2 }));
    for (const name of ['a', 'b', 'c']) join(run, name, true);
    return run;
  }

  it('accepts as many holders as there are permits, and another for each that goes', () => {
    const run = full();
    run.commit(run.from('a', { type: 'lease-revoke', lease: 'la' as LeaseId }));
    run.finish();
  });

  it('refuses one holder more than there are permits', () => {
    const run = full();
    const again = campaign(run, 'c', true);
    expectBroken('L2', () => run.forge(again, { events: [shares('c', 103n)] }));
  });

  it('refuses an exclusive holder together with shared holders, in either order', () => {
    for (const isAlone of [true, false]) {
      const run = new HandRun();
      join(run, 'a', isAlone);
      run.grantLease('b', 'lb', TTL_MS);
      const event = isAlone ? granted('b', 'lb', 102n) : shares('b', 102n);
      expectBroken('L2', () => run.forge(campaign(run, 'b', !isAlone), { events: [event] }));
    }
  });
});

describe('C5, the order of grants', () => {
  it('refuses a shared request that overtakes a waiting exclusive one', () => {
    const run = new HandRun();
    join(run, 'a', true);
    join(run, 'b', false);
    run.grantLease('c', 'lc', TTL_MS);
    expectBroken('C5', () => {
      run.forge(campaign(run, 'c', true), { events: [shares('c', 102n)] });
    });
  });

  it('refuses that a newly added permit stays unused', () => {
    const run = new HandRun();
    operate(run, configure({ permits: 1 }));
    for (const name of ['a', 'b']) join(run, name, true);
    const more = run.from('operator', configure({ permits: 2 }));
    expectBroken('C5', () => run.forge(more, { result: INTERVENED }));
  });

  it('refuses a grant during a pause, and a missing grant after it', () => {
    const paused = (): HandRun => {
      const run = new HandRun();
      operate(run, PAUSE);
      join(run, 'a', false);
      return run;
    };
    const run = paused();
    operate(run, RESUME);
    const again = paused();
    expectBroken('C5', () => {
      again.forge(campaign(again, 'a', false), { events: [granted('a', 'la', 101n)] });
    });
    const vacant = paused();
    expectBroken('C5', () => {
      vacant.forge(vacant.from('operator', RESUME), { result: INTERVENED });
    });
  });

  /** a died at 1,000 ms, b waits for what it may have left under way. */
  function delayed(): HandRun {
    const run = new HandRun();
    operate(run, configure({ lockDelayMs: 500 }));
    join(run, 'a', false);
    join(run, 'b', false, 10_000);
    run.trueMs = 1_000;
    run.commit(expireCommand('la', 0));
    return run;
  }

  it('refuses a grant during the lock delay, and a missing grant after it', () => {
    const end: LoggedCommand = {
      stamp: undefined,
      command: { type: 'end-lock-delays', elections: ['e0'] },
    };
    const run = delayed();
    run.trueMs = 1_500;
    run.commit(end);
    run.finish();
    const early = delayed();
    early.trueMs = 1_499;
    expectBroken('C5', () => early.forge(end, { events: [granted('b', 'lb', 102n)] }));
    const late = delayed();
    late.trueMs = 1_500;
    expectBroken('C5', () => late.forge(end, {}));
  });

  it('refuses a grant that skips the candidate that an operator put first', () => {
    const transferred = (): HandRun => {
      const run = new HandRun();
      for (const name of ['a', 'b', 'c']) join(run, name, false, 10_000);
      const how = { expectToken: 101n as FencingToken, now: false, reason: 'a test' };
      operate(run, { type: 'election-transfer', election: 'e0', to: 'c', ...how });
      return run;
    };
    const withdraw = {
      type: 'withdraw',
      election: 'e0',
      lease: 'la' as LeaseId,
      campaignId: 'a' as CampaignId,
    } as const;
    const run = transferred();
    run.commit(run.from('a', withdraw));
    run.finish();
    const wrong = transferred();
    const events = [ended('a', 'la', 101n), granted('b', 'lb', 102n)];
    expectBroken('C5', () => wrong.forge(wrong.from('a', withdraw), { events }));
  });
});

describe('C26, an operator ends only the named grant', () => {
  it('refuses the end of another grant, or of one that has already ended', () => {
    const run = new HandRun();
    join(run, 'a', false);
    operate(run, evict(100n));
    const other = run.from('operator', evict(100n, true));
    expectBroken('C26', () => run.forge(other, { result: INTERVENED }));
    const events = [ended('a', 'la', 101n)];
    expectBroken('C26', () => run.forge(run.from('operator', evict(100n, true)), { events }));
  });

  it('refuses a reply that a current grant has ended', () => {
    const run = new HandRun();
    join(run, 'a', false);
    const refusal = { code: 'FENCED', election: 'e0', current: undefined } as const;
    const result: CommandResult = { type: 'refused', refusal };
    expectBroken('C26', () => run.forge(run.from('operator', evict(101n)), { result }));
  });
});

describe('L13, a reclaimed leadership', () => {
  function reclaim(run: HandRun, token: bigint): LoggedCommand {
    const named = { election: 'e0', token: token as FencingToken };
    const again = { lease: 'l2' as LeaseId, campaignId: 'a2' as CampaignId };
    return run.from('a', { type: 'reclaim', ...named, ...again });
  }

  /** a leads, b waits; a has another lease. */
  function given(): HandRun {
    const run = new HandRun();
    for (const name of ['a', 'b']) join(run, name, false);
    run.grantLease('a', 'l2');
    return run;
  }

  it('accepts that the grant ends and its holder has a new one, before whoever waits', () => {
    const run = given();
    run.commit(reclaim(run, 101n));
    run.finish();
  });

  it('refuses a reclaim after another leader, or by another candidate', () => {
    const back = [ended('a', 'la', 101n), granted('a2', 'l2', 102n)];
    const wrong: readonly (readonly [token: bigint, events: readonly ChangeEvent[]])[] = [
      [100n, back],
      [101n, back.slice(0, 1)],
      [101n, [ended('a', 'la', 101n), granted('b', 'lb', 102n)]],
    ];
    for (const [token, events] of wrong) {
      const run = given();
      const state = { state: 'queued', position: 1 } as const;
      const result: CommandResult = { type: 'campaign', revision: 1 as Revision, state };
      expectBroken('L13', () => run.forge(reclaim(run, token), { result, events }));
    }
  });
});

describe('L12, progress that the next leader takes over', () => {
  const KEY = 'checkpoint/e0';
  const by = { election: 'e0', token: 101n };

  function write(run: HandRun, step: number, after: number): void {
    run.commit(run.from('a', putCommand(KEY, JSON.stringify({ step, after }))));
  }

  it('refuses a step that does not follow the last', () => {
    const run = new HandRun();
    write(run, 3, 0);
    write(run, 5, 3);
    expectBroken('L12', () => write(run, 6, 3));
  });

  it('refuses a resume from a checkpoint that was not current during the call', () => {
    const run = new HandRun();
    write(run, 3, 0);
    write(run, 5, 3);
    const resume = (): number => run.invoke('b', { type: 'resume', by });
    run.answer('b', resume(), { type: 'progress', last: { step: 5, after: 3 } });
    const early = resume();
    write(run, 6, 5);
    run.answer('b', early, { type: 'progress', last: { step: 5, after: 3 } });
    const later = resume();
    expectBroken('L12', () => {
      run.answer('b', later, { type: 'progress', last: { step: 5, after: 3 } });
    });
    expectBroken('L12', () => run.answer('b', resume(), { type: 'progress', last: undefined }));
  });

  it('refuses an acknowledged checkpoint that was not stored', () => {
    const run = new HandRun();
    const value = { step: 1, after: 0 };
    const written = run.invoke('a', { type: 'checkpoint', value, guarded: by });
    expectBroken('L12', () => run.answer('a', written, { type: 'nothing' }));
  });
});
