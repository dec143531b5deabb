import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { isStopped } from '../../src/process-state.js';
import { A, B } from './guard.js';
import { insert, LOG, pausedWrite, type SqlAdapter, waiting } from './sql-adapter.js';
import { gate, outcome } from './store-contract.js';

const WRITER = fileURLToPath(new URL('./frozen-writer.mjs', import.meta.url));
const C = { ...A, token: B.token + 1n, holder: 'C' };

const STATES = {
  postgres: ['idle', 'first write', 'hot row', 'large result', 'check', 'cursor', 'copy'],
  mysql: ['idle', 'first write', 'hot row', 'large result', 'check'],
};

/** Freezes a leader in each state, each with its own lock, and lets a successor write. */
export async function expectTakeovers(sql: SqlAdapter, url: string, successorOf = sql.fence) {
  const states = STATES[sql.dialect];
  await sql.fence().install();
  for (const state of states) await insert(state)(await sql.connect());
  const child = spawn(process.execPath, [WRITER, url, `${A.token}`, ...states], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  await expect.poll(() => isStopped(child.pid), { timeout: 60_000 }).toBe(true);

  const started = performance.now();
  const waits = states.map(async (lock, index) => {
    const update = `UPDATE log SET value = 'of B' WHERE id = ${index + 1}`;
    await successorOf().write({ ...B, lock }, (db) => db.query(update));
    return [lock, Math.round(performance.now() - started)] as const;
  });
  const waited = await Promise.all(waits);
  console.info('milliseconds until the successor wrote:', Object.fromEntries(waited));
  expect(isStopped(child.pid)).toBe(true);

  child.kill('SIGCONT');
  const outcomes = JSON.parse((await lines.next()).value);
  expect(outcomes).toEqual(Object.fromEntries(states.map((state) => [state, 'rejected'])));
  expect(await sql.values(LOG)).toEqual(states.map(() => 'of B'));
}

export function testTakeover(sql: SqlAdapter) {
  const log = () => sql.values(LOG);
  const patient = () => sql.fence({ idleTimeoutMs: 0, takeoverAfterMs: 60_000 });
  const hasty = (connection?) => sql.fence({ idleTimeoutMs: 0, takeoverAfterMs: 100 }, connection);

  test('a successor writes, in whichever state SIGSTOP freezes the leader', () =>
    expectTakeovers(sql, sql.url()));

  test('only the transactions of the older token of the same lock are ended', async () => {
    const other = { ...A, lock: 'other' };
    await patient().raise(A);
    await patient().raise(other);
    const resumeOther = await pausedWrite(patient(), other, 'other lock');
    const resume = await pausedWrite(patient(), { ...A, held: false }, 'of A');
    // This connection has written with the old token, and is now in an unrelated transaction.
    const bystander = await sql.connect();
    await sql.fence({}, bystander).raise(A);
    await bystander.query('BEGIN');
    await insert('unguarded')(bystander);
    await hasty(await sql.connect()).write(B, insert('of B'));
    await bystander.query('COMMIT');
    expect([await resume(), await resumeOther()]).toEqual(['FENCED', 'ok']);
    expect(await log()).toEqual(['unguarded', 'of B', 'other lock']);
  });

  test('an uncommitted token that is newer or the same is waited for, not ended', async () => {
    await patient().raise(A);
    const resume = await pausedWrite(patient(), C, 'of C');
    // Once C has committed, its second write may end B's transaction before that is refused.
    const writes = [{ ...B, held: false }, C].map((grant) =>
      outcome(hasty().write(grant, insert('waited'))),
    );
    // A takeover of another lock, with a longer wait, shows that both have had their chance.
    const clock = { ...A, lock: 'clock' };
    const resumeClock = await pausedWrite(patient(), clock, 'ended');
    await sql.fence({ takeoverAfterMs: 1_000 }).raise({ ...clock, token: B.token });
    await resumeClock();
    expect(await resume()).toBe('ok');
    expect(await Promise.all(writes)).toEqual(['FENCED', 'ok']);
    expect(await log()).toEqual(['of C', 'waited']);
  });

  test('a takeover ends neither a successor that waits nor the holder of another lock', async () => {
    const other = { ...A, lock: 'other' };
    await patient().raise(A);
    const resume = await pausedWrite(patient(), { ...A, held: false }, 'of A');
    const resumeOther = await pausedWrite(patient(), other, 'other lock');
    const writes = [C, other].map((grant) => outcome(patient().raise(grant)));
    await waiting(sql, 2);
    expect(await outcome(hasty().raise({ ...B, held: false }))).toMatch(/^(ok|FENCED)$/);
    expect([await resume(), await resumeOther()]).toEqual(['FENCED', 'ok']);
    expect(await Promise.all(writes)).toEqual(['ok', 'ok']);
  });

  test('without the privilege, a successor gets FENCE_BUSY, which names the blocker', async () => {
    await patient().raise(A);
    const resume = await pausedWrite(patient(), A, 'of A');
    const connection = await sql.connectUnprivileged();
    const successor = hasty(connection);
    const busy = {
      code: 'FENCE_BUSY',
      retryable: true,
      message: expect.stringMatching(`blocked by .*token ${A.token}`),
    };
    const startMs = performance.now();
    await expect(successor.raise(B)).rejects.toMatchObject(busy);
    expect(performance.now() - startMs, 'four times takeoverAfterMs').toBeGreaterThan(390);
    await connection.query('BEGIN');
    await expect(successor.check(B, connection)).rejects.toMatchObject(busy);
    await connection.query('ROLLBACK');
    expect(await resume()).toBe('ok');
    await successor.write(B, insert('of B'));
    expect(await log()).toEqual(['of A', 'of B']);
  });

  test('callbacks that hang and fill the pool do not block a successor on that pool', async () => {
    const fence = hasty(sql.pool(3));
    await fence.raise(A);
    const resumes = await Promise.all([1, 2, 3].map(() => pausedWrite(fence, A, 'hung')));
    const queued = outcome(fence.write(A, () => gate().opened));
    await fence.write(B, insert('of B'));
    const results = await Promise.all([queued, ...resumes.map((resume) => resume())]);
    expect(results).toEqual(['FENCED', 'FENCED', 'FENCED', 'FENCED']);
    expect(await log()).toEqual(['of B']);
  });

  test('a connection that the server has closed is replaced while its callback hangs', async () => {
    await patient().install();
    const fence = sql.fence({ idleTimeoutMs: 2_000 }, sql.pool(1));
    const resume = await pausedWrite(fence, A, 'hung');
    await fence.write(A, insert('next'));
    expect(await resume()).not.toBe('ok');
    expect(await log()).toEqual(['next']);
  });

  test('a successor that gets no connection throws FENCE_BUSY', async () => {
    const pool = sql.pool(1);
    const fence = hasty(pool);
    await fence.raise(A);
    const taken = await (pool.getConnection ?? pool.connect).call(pool);
    const raise = fence.write(B, insert('too late'));
    await expect(raise).rejects.toThrow(/^FENCE_BUSY.*all of the guard's connections/);
    taken.release();
    await fence.write(B, insert('of B'));
    expect(await log()).toEqual(['of B']);
  });

  test('a write nested in the first write of a token is refused, unless nothing waits for it', async () => {
    const fence = sql.fence();
    await fence.write(A, async (db) => {
      await expect(fence.write(A, insert('refused'))).rejects.toThrow('cannot be nested');
      await insert('outer')(db);
    });
    await fence.write(A, () => fence.write(A, insert('nested in a later write')));
    let detached!: Promise<unknown>;
    await fence.write(B, () => void (detached = fence.write(B, insert('detached'))));
    await detached;
    expect(await log()).toEqual(['outer', 'nested in a later write', 'detached']);
  });

  test('a write that waited for the first write of its token has no nested write stall', async () => {
    const fence = patient();
    const resume = await pausedWrite(fence, A, 'first');
    const second = fence.write(A, () => outcome(fence.write(A, insert('nested'))));
    await waiting(sql, 1);
    await resume();
    expect(await second).toBe(sql.dialect === 'postgres' ? 'ok' : 'INVALID_OPERATION');
  });

  if (sql.dialect === 'postgres')
    test('the remedy for a takeover works for a user whose sessions set a role', async () => {
      const admin = await sql.connect();
      await sql.fence().install();
      await admin.query(`CREATE ROLE owner; CREATE ROLE member LOGIN IN ROLE owner;
    ALTER ROLE member SET role = owner; GRANT USAGE ON SCHEMA public TO owner;
    GRANT ALL ON raftd_fence, log, log_id_seq TO owner`);
      const [old, db] = [await sql.connect('member'), await sql.connect('member')];
      const resume = await pausedWrite(sql.fence({ idleTimeoutMs: 0 }, old), A, 'of A');
      const fence = sql.fence({ takeoverAfterMs: 250 }, db);
      await expect(fence.raise(B)).rejects.toThrow(/pg_signal_backend.*SELECT current_user/);
      await admin.query(
        `GRANT pg_signal_backend TO ${await sql.values('SELECT current_user AS value', db)}`,
      );
      await fence.raise(B);
      expect(await resume()).not.toBe('ok');
    });
}
