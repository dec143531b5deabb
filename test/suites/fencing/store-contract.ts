import type { FenceError, LevelLike } from '@raftd/fencing/level';
import { consume, stamp } from '@raftd/fencing/messages';
import { type DatabaseServer, findDatabaseProgram } from '@raftd/scripts';
import { withTestCluster } from '@raftd/testing';
import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { BUILD_MS, buildRelease, LAST_RELEASE } from '../../src/releases.js';
import { requireProgram } from '../../src/require-program.js';
import { FAILURE_CASES } from './failure-cases.js';
import { type FaultyProxy, startFaultyProxy } from './faulty-proxy.js';
import { testGrantKinds } from './grant-kinds.js';
import { A, B, type Guard, type GuardOptions, put, type Store } from './guard.js';
import { withoutGuardMemory } from './guard-memory.js';
import { RULE_CASES } from './rule-cases.js';

/** Adapts a store to the contract. A put appends its value to a log; a delete clears the log. */
export interface Adapter {
  /** The entry point in `@raftd/fencing`. Undefined if the fence ends with the process. */
  readonly entry: string | undefined;
  /** `create` replaces the entry point's `createFence`. */
  guard(options?: GuardOptions, create?: unknown): Guard;
  log(): Promise<string[]>;
  restart(): Promise<void>;
  /** Loses the reply to the next commit. An embedded store has no connection to lose. */
  dropCommitReply?(): void;
  /** For a store whose transactions can conflict with others. */
  readonly conflict?: Conflict;
  /** The guard finds out that a commit with a lost reply was applied. */
  readonly confirmsLostCommit?: boolean;
  /** The size of the concurrency test. Default: 1,000. */
  readonly concurrentWrites?: number;
  readonly rejectsNul?: boolean;
  readonly takesOneLock?: boolean;
  /** The store cannot be read inside `write`, so a holder must call `raise` first. */
  readonly needsRaise?: boolean;
}

export interface Conflict {
  /** Makes a write lose against a transaction outside the guard, before its commit. */
  write(): Promise<unknown>;
  /** The fields by which programs recognize the driver's error. */
  readonly error: object;
}

/** The case of the contract that also runs on clusters. */
export function testConflict(conflict: Conflict) {
  test("a conflict before the commit reaches the caller as the driver's own error", async () => {
    const error = await conflict.write().catch((it) => it);
    expect(error).toMatchObject(conflict.error);
    expect(error.name).not.toBe('FenceError');
  });
}

/** Starts one server, behind a proxy, for the tests of a file. */
export function useServer<Server extends Pick<DatabaseServer, 'url' | 'stop'>>(
  program: string,
  start: () => Promise<Server>,
) {
  const used = {} as {
    server: Server;
    proxy: FaultyProxy;
  };
  withoutGuardMemory();
  beforeEach(async (context) => {
    requireProgram(context, findDatabaseProgram(program) ?? program);
    // Each test gets an empty database, which no earlier test has protected.
    delete globalThis[Symbol.for('raftd.protected-names')];
    used.server ??= await start();
    used.proxy ??= await startFaultyProxy(used.server.url);
  });
  afterAll(async () => {
    used.proxy?.close();
    await used.server?.stop();
  });
  return used;
}

/** Resolves to 'ok' or to the code of the error. */
export function outcome(call: Promise<unknown>) {
  return call.then(
    () => 'ok',
    (error: FenceError) => error.code ?? error.message,
  );
}

/** Each guard in turn takes over from the other, and must then refuse it. */
export async function expectSharedFence(guards: readonly [Guard, Guard]) {
  const turns = [...guards, guards[0]];
  const grantOf = (turn: number) => ({
    ...A,
    token: A.token + BigInt(turn),
    holder: `hölder ${turn}`,
  });
  for (const [turn, guard] of turns.entries()) {
    const [grant, other] = [grantOf(turn), guards[(turn + 1) % 2]];
    await guard.write(grant, put(`${turn}`));
    await expect(other.write(grantOf(turn - 1), put('stale'))).rejects.toMatchObject({
      code: 'FENCED',
      current: grant.token,
      currentHolder: grant.holder,
    });
    expect(await outcome(other.raise({ ...grant, holder: 'other' }))).toBe('TOKEN_CONFLICT');
    await other.write(grant, put(`${turn} again`));
  }
  return turns.flatMap((_, turn) => [`${turn}`, `${turn} again`]);
}

export function testStoreContract(adapter: Adapter) {
  withoutGuardMemory();
  const store: Store = {
    db: { get: async () => (await adapter.log()).at(-1) } as unknown as LevelLike,
    restart: () => adapter.restart().then(() => store),
    rejectsNul: adapter.rejectsNul ?? false,
  };
  for (const { name, run } of [...RULE_CASES, ...FAILURE_CASES]) {
    test(name, () => run((_db, options) => adapter.guard(options), store));
  }

  if (adapter.entry !== undefined)
    test('a released fence is shared with the last release, in both directions', {
      timeout: BUILD_MS,
    }, async (context) => {
      const release = await buildRelease(context, LAST_RELEASE);
      const { createFence } = await release.load(`@raftd/fencing/${adapter.entry}`);
      const written = await expectSharedFence([adapter.guard({}, createFence), adapter.guard()]);
      expect(await adapter.log()).toEqual(written);
    });

  describe('kinds of grant', () => testGrantKinds(adapter));

  const { concurrentWrites: count = 1_000 } = adapter;
  test(`${count} concurrent writes with shuffled tokens are applied in token order`, async () => {
    const guards = Array.from({ length: 8 }, () => adapter.guard());
    // A local shuffle causes far more leader changes than a uniform one.
    const offsets = await fc.sample(fc.noBias(fc.nat(4)), { seed: 1, numRuns: count });
    const tokens = offsets.map((offset, index) =>
      String(A.token + BigInt(Math.floor(index / 5) + offset - 5)),
    );
    const outcomes = await Promise.all(
      tokens.map((token, index) =>
        outcome((guards[index % 8] as Guard).write({ ...A, token, holder: token }, put(token))),
      ),
    );
    expect(new Set(outcomes)).toEqual(new Set(['ok', 'FENCED']));
    const accepted = tokens.filter((_, index) => outcomes[index] === 'ok').map(Number);
    expect((await adapter.log()).map(Number)).toEqual(accepted.sort((a, b) => a - b));
    expect(accepted.at(-1)).toBe(Math.max(...tokens.map(Number)));
  });

  test('a hundred guards make their first write together', async () => {
    const grants = Array.from({ length: 100 }, (_, at) => ({ ...B, lock: `worker/${at}` }));
    const writes = grants.map((grant) => outcome(adapter.guard().write(grant, put('first'))));
    expect(await Promise.all(writes)).toEqual(grants.map(() => 'ok'));
    const guard = adapter.guard();
    for (const { lock } of grants)
      expect(await outcome(guard.raise({ ...A, lock }))).toBe('FENCED');
  });

  if (adapter.conflict !== undefined) testConflict(adapter.conflict);

  test('a stale message is refused', async () => {
    const guard = adapter.guard();
    expect(await consume(guard, stamp(B, {}), put('of B'))).toMatchObject({ accepted: true });
    expect(await consume(guard, stamp(A, {}), put('of A'))).toMatchObject({
      refusal: { code: 'FENCED' },
    });
    expect(await adapter.log()).toEqual(['of B']);
  });

  test('a store that has no token does not accept a lost leadership', async () => {
    const ended = [];
    await withTestCluster({ nodes: 1 }, async (cluster) => {
      const election = (await cluster.connect()).election('billing');
      const old = await election.campaign({ candidate: 'old' });
      const lost = new Promise((resolve) => old.on('lost', resolve));
      await Promise.all([election.evict({ expectToken: old.token, now: true }), lost]);
      ended.push(old, await election.campaign({ candidate: 'last' }));
      await ended[1].resign();
    });
    const guard = adapter.guard();
    expect(await outcome(guard.write(ended[0], put('lost')))).toBe('FENCED');
    await guard.write(ended[1], put('resigned without a successor'));
    expect(await adapter.log()).toEqual(['resigned without a successor']);
  });

  if (adapter.dropCommitReply === undefined) return;
  const expected = adapter.confirmsLostCommit === true ? 'ok' : 'OUTCOME_UNKNOWN';
  test(`a commit whose reply is lost is ${expected}, and is applied once`, async () => {
    const guard = adapter.guard();
    await guard.raise(A);
    adapter.dropCommitReply?.();
    expect(await outcome(guard.write(B, put('unanswered')))).toBe(expected);
    expect(await outcome(guard.write(A, put('stale')))).toBe('FENCED');
    await guard.write(B, put('next'));
    expect(await adapter.log()).toEqual(['unanswered', 'next']);
  });
}

/** A promise that a test resolves, to pause work at a chosen point. */
export function gate() {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { open, opened };
}
