// The guards that need no server and do not run the store contract: LevelDB and the carriers.

import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fenceHandler, fenceHeaders } from '@raftd/fencing/http';
import { createFence } from '@raftd/fencing/level';
import { consume, stamp } from '@raftd/fencing/messages';
import { Level } from 'level';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { EXCLUSIVE, replaced, testGrantKinds } from './grant-kinds.js';
import { put } from './guard.js';
import { recordWarnings } from './warnings.js';

let db: Level;
beforeEach(() => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-fencing-'));
  db = new Level(directory);
  return () => db.close().then(() => rmSync(directory, { recursive: true }));
});

describe('LevelDB', () =>
  testGrantKinds({
    guard: (options) => createFence(db, options),
    log: async () => [await db.get('charge')],
    needsRaise: true,
  }));

test('a holder that has raised writes on after the store has lost its token', async () => {
  const { current } = await replaced('election');
  const fence = createFence(db);
  await fence.raise(current);
  await db.clear();
  await fence.write(current, put('again'));
  expect((await fence.maximum(current.election)).token).toBe(current.token);
});

async function request(headers) {
  const fence = createFence(db);
  const server = createServer(
    fenceHandler(fence, (it, response) =>
      fence.write(it.headers, put('x')).then(() => response.end()),
    ),
  );
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  return (await fetch(`http://127.0.0.1:${server.address().port}`, { headers })).ok;
}

describe.each([
  ['HTTP', fenceHeaders, request],
  [
    'messages',
    (it) => stamp(it, {}),
    async (it) => (await consume(createFence(db), it, put('x'))).accepted,
  ],
])('%s', (_, carry, isAccepted) => {
  test.each(EXCLUSIVE)('%s: a replaced holder is refused', async (kind) => {
    const warnings = recordWarnings();
    const { old, early, current } = await replaced(kind, carry);
    expect([await isAccepted(carry(current)), await isAccepted(early)]).toEqual([true, false]);
    expect(() => carry(old)).toThrow(/^FENCED/);
    expect(warnings()).toBe('');
  });

  test.each([
    ['read lock', /^INVALID_GRANT.*exclusive/],
    ['semaphore', /^INVALID_GRANT.*exclusive/],
    ['group', /^TOKEN_REQUIRED/],
  ])('%s: the first use fails', async (kind, message) => {
    const { current } = await replaced(kind);
    expect(() => carry(current)).toThrow(message);
  });

  test.each(['several locks', 'shard of a smaller count'])(
    '%s: a service that forwards the tokens loses none',
    async (kind) => {
      const { early, current } = await replaced(kind, carry);
      expect(carry(carry(current))).toEqual(carry(current));
      expect([await isAccepted(carry(carry(current))), await isAccepted(early)]).toEqual([
        true,
        false,
      ]);
    },
  );

  test('one token has the three headers of every release', async () => {
    const { current, name } = await replaced('shard', undefined, 'a,b:ü');
    expect(carry(current)).toEqual({
      'fencing-lock': encodeURIComponent(`${name}/1`),
      'fencing-token': `${current.token}`,
      'fencing-holder': encodeURIComponent(current.holder),
    });
  });

  test.each(['several locks', 'shard of a smaller count'])(
    '%s: a name stays text',
    async (kind) => {
      const { early, current } = await replaced(kind, carry, 'a,b:ü%2C');
      expect([await isAccepted(carry(current)), await isAccepted(early)]).toEqual([true, false]);
    },
  );
});

test.each([
  [{ 'fencing-token': '1,2' }, 'fencing-lock must have one value for each of the 2 tokens'],
  [{ 'fencing-token': '1,x', 'fencing-lock': 'a,b', 'fencing-holder': 'h,h' }, 'the token must'],
  [{ 'fencing-count-change': 'a:4097:1:h' }, 'a count of 1 to 4096'],
  [{ 'fencing-count-change': 'a:2:0:h' }, 'NAME:COUNT:TOKEN:HOLDER'],
  [{ 'fencing-count-change': 'a:2:1:%' }, 'percent-encoded'],
])('the headers %j are refused, and store nothing', async (changed, message) => {
  const headers = { ...fenceHeaders({ lock: 'a/0', token: 2n, holder: 'h' }), ...changed };
  const error = { code: 'INVALID_GRANT', message: expect.stringContaining(message) };
  await expect(createFence(db).raise(headers)).rejects.toMatchObject(error);
  expect(await db.keys().all()).toEqual([]);
});

test('a new stamp replaces the change of a shard count of an earlier one', async () => {
  const { current } = await replaced('shard of a smaller count');
  const grant = { lock: 'a', token: 2n, holder: 'h' };
  expect(stamp(grant, stamp(current, {}))).toEqual(fenceHeaders(grant));
});
