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
import { replaced, testGrantKinds } from './grant-kinds.js';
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
  }));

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
  test.each(['election', 'lock', 'job tick', 'shard'])(
    '%s: a replaced holder is refused',
    async (kind) => {
      const warnings = recordWarnings();
      const { old, early, current } = await replaced(kind, carry);
      expect([await isAccepted(carry(current)), await isAccepted(early)]).toEqual([true, false]);
      expect(() => carry(old)).toThrow(/^FENCED/);
      expect(warnings()).toBe('');
    },
  );

  test.each([
    ['several locks', /^INVALID_OPERATION.*carries one token/],
    ['group', /^TOKEN_REQUIRED/],
  ])('%s: the first use fails', async (kind, message) => {
    const { current } = await replaced(kind);
    expect(() => carry(current)).toThrow(message);
  });

  test.each([
    ['one of several locks', 'RAFTD_UNCHECKED_LOCKS'],
    ['read lock', 'RAFTD_SHARED_GRANT'],
    ['semaphore', 'RAFTD_SHARED_GRANT'],
  ])('%s: the first use warns', async (kind, code) => {
    const { current } = await replaced(kind);
    const warnings = recordWarnings();
    expect(await isAccepted(carry(current))).toBe(true);
    expect(warnings()).toContain(code);
  });

  test('a change of the shard count is reported, and the advice fences the old holder', async () => {
    const { early, current } = await replaced('shard of a smaller count', carry);
    const warnings = recordWarnings();
    expect(await isAccepted(carry(current))).toBe(true);
    expect(warnings()).toMatch(/^RAFTD_SHARD_COUNT_CHANGED.*Call raise/);
    await createFence(db).raise(current);
    expect([await isAccepted(early), await isAccepted(carry(current))]).toEqual([false, true]);
  });
});
