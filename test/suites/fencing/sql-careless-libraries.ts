import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runProperty } from '../run-property.js';
import { A } from './guard.js';
import { insertCharge, librariesOf } from './libraries.mjs';
import { CHARGES, open, tagsOf } from './library-setup.js';
import { heavyRival, type SqlAdapter } from './sql-adapter.js';
import { gate, outcome } from './store-contract.js';

const RUNS = Number(process.env['RAFTD_CARELESS_RUNS'] ?? 2);
const TIMEOUT_MS = 100;

const STEPS = [
  'insert',
  'insert through the main object',
  'nested transaction',
  'failed nested transaction',
  'late insert',
  'late insert in a nested transaction',
  'late hook',
  'throw',
  'time out',
  'deadlock',
  'freeze',
  'successor starts',
] as const;

const plans = fc.record({
  awaitsCheck: fc.constantFrom(true, true, true, false),
  isRaised: fc.boolean(),
  steps: fc.array(
    fc.record({
      step: fc.constantFrom(...STEPS),
      until: fc.constantFrom('next turn', 'end', 'read', 'read'),
      catches: fc.boolean(),
    }),
    { minLength: 1, maxLength: 5 },
  ),
});

/** The successor waits for a transaction of only these steps, so its outcome is certain. */
const PLAIN_STEPS = ['insert', 'throw'];

const EXAMPLES = [
  ...PLAIN_STEPS.map((step) => [step]),
  // Each step follows a branch that continues after the successor has read.
  ...STEPS.map((step) => ['late insert', step]),
].map((steps) => [
  {
    awaitsCheck: true,
    isRaised: true,
    steps: steps.map((step) => ({ step, until: 'read', catches: false })),
  },
]);

/**
 * Runs generated transactions of a leader, which a successor replaces. `check` gets a plain adapter
 * instead of the library's object, so that it patches nothing and only the database can refuse.
 */
async function runCarelessly(sql: SqlAdapter, name: string, isProtected: boolean) {
  const library = await open(sql, name);
  for (const event of ['connect', 'connection']) {
    library.pool?.on(event, (client) => client.on('error', () => undefined));
  }
  const fence = sql.fence();
  const successor = sql.fence({ takeoverAfterMs: 50 });
  if (isProtected) await fence.protect('charges', A.lock);
  const rival = await heavyRival(sql);
  const sleep = `SELECT ${sql.dialect === 'mysql' ? 'SLEEP(0.2)' : 'pg_sleep(0.2)::text'}`;
  const results = new Set<string>();
  let [token, customer] = [100, 0];

  const property = fc.property(plans, async ({ awaitsCheck, isRaised, steps }) => {
    const grant = { ...A, token: A.token + BigInt((token += 2)) };
    const charge = () => ({ customer: (customer += 1), cents: token });
    const own = async (db?) =>
      (await sql.values(CHARGES, db)).filter((row) => row.endsWith(` ${token}`));
    if (isRaised) await fence.raise(grant);
    const [end, read] = [gate(), gate()];
    const waits = { 'next turn': nextTurn, end: () => end.opened, read: () => read.opened };
    const strays: Promise<unknown>[] = [];
    const stray = (send: () => unknown) => void strays.push(outcome((async () => send())()));
    let seen: Promise<string[]> | undefined;
    const takeOver = () =>
      (seen ??= (async () => {
        const newer = { ...grant, token: grant.token + 1n };
        await expect.poll(() => outcome(successor.raise(newer))).toBe('ok');
        return await own().finally(read.open);
      })());

    const add = async (tx) => library.send(tx, insertCharge(charge()));
    const actions: Record<(typeof STEPS)[number], (tx, wait) => unknown> = {
      insert: add,
      'insert through the main object': () => add(library.main),
      'nested transaction': (tx) => library.nested(tx, add),
      'failed nested transaction': (tx) =>
        library.nested(tx, (it) => add(it).then(() => Promise.reject(new Error('thrown')))),
      'late insert': (tx, wait) => stray(() => wait().then(() => add(tx))),
      'late insert in a nested transaction': (tx, wait) =>
        untilReached(wait, (pause) => library.nested(tx, (it) => pause().then(() => add(it)))),
      'late hook': (tx, wait) => untilReached(wait, (pause) => library.save(tx, charge(), pause)),
      throw: () => Promise.reject(new Error('thrown')),
      async 'time out'(tx) {
        const slow = library.timeOut?.(tx, sleep, TIMEOUT_MS) ?? library.send(tx, sql.timedOut);
        await Promise.all([slow, add(tx)]);
      },
      async deadlock(tx) {
        const { statement, released } = await rival.deadlock((text) => library.send(tx, text));
        strays.push(released);
        await Promise.all([library.send(tx, statement), add(tx)]);
      },
      freeze: takeOver,
      'successor starts': () => void takeOver(),
    };
    /** Starts a branch, and leaves it behind once it has paused. */
    const untilReached = (wait, branch) =>
      new Promise<void>((resolve) =>
        stray(() => (async () => branch(() => (resolve(), wait())))().finally(resolve)),
      );

    const body = async (tx) => {
      const unpatched = name === 'Prisma' ? tx : { query: async (text) => library.send(tx, text) };
      const checked = fence.check(grant, unpatched);
      if (awaitsCheck) await checked;
      else stray(() => checked);
      let hasDeadlocked = false;
      for (const { step, until, catches } of steps) {
        if (step === 'deadlock' && hasDeadlocked) continue;
        hasDeadlocked ||= step === 'deadlock';
        const done = (async () => actions[step](tx, waits[until]))();
        strays.push(outcome(done));
        await (catches ? outcome(done) : done);
      }
    };
    const timesOut = steps.some(({ step }) => step === 'time out');
    const transaction = library.transaction(body, timesOut ? TIMEOUT_MS : undefined);
    // Some libraries keep the transaction open until its branches have ended.
    const ended = outcome(transaction).finally(end.open);
    const mayStayOpen = !steps.every(({ step }) => PLAIN_STEPS.includes(step));
    if (mayStayOpen) await Promise.race([ended, sql.values(sleep).then(() => sql.values(sleep))]);
    else await ended;
    const before = await takeOver();
    end.open();
    results.add(await ended);
    for (const branch of strays) await branch;
    results.add(before.length > 0 ? 'committed' : 'nothing');
    expect(await own()).toEqual(before);
  });
  const details = await runProperty(property, {
    numRuns: EXAMPLES.length + RUNS,
    examples: EXAMPLES,
    endOnFailure: true,
  });
  return { details, results };
}

export function testCarelessLibraries(sql: SqlAdapter) {
  const names = librariesOf(sql.dialect).filter((name) => !name.includes(' '));
  const timeout = 300_000 + 2_000 * RUNS;

  for (const name of names) {
    const options = { timeout, tags: tagsOf(sql, name) };
    test(`${name} commits no row after a successor has read`, options, async () => {
      const { details, results } = await runCarelessly(sql, name, true);
      expect(details.errorInstance, fc.stringify(details.counterexample)).toBeNull();
      expect([...results]).toEqual(
        expect.arrayContaining(['ok', 'thrown', 'committed', 'nothing']),
      );
    });
  }

  test('the same transactions commit a stale row if the table is not protected', async () => {
    const { details } = await runCarelessly(sql, 'Drizzle', false);
    expect(String(details.errorInstance)).toContain('to deeply equal');
  });
}
