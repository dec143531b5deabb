import { Scheduler } from '@raftd/testing/internal';
import { expect, test, vi } from 'vitest';
import { Passwords } from '../src/auth/passwords.js';
import { RefusalLog } from '../src/auth/refusal-log.js';
import { UserBacklog } from '../src/auth/user-backlog.js';

function setUp() {
  const time = new Scheduler(1_000);
  const derive = vi.fn((password, _salt, done) => time.after(100, () => done(password)));
  const hashes = { digest: (key) => key, fingerprint: (text) => text, derive };
  const passwords = new Passwords(hashes, { monotonicMs: () => time.nowMs });
  const results = [];
  const attempt = (password, address = 'a', user = 'user') => {
    const secret = { id: 'salt', kind: 'password', digest: 'right' };
    passwords.verify({ address, user, password, secret }, (result) =>
      results.push(result.key ?? result),
    );
  };
  return { time, derive, attempt, results };
}

test('many logins with one password cost one hash', () => {
  const { time, derive, attempt, results } = setUp();
  for (let count = 0; count < 50; count += 1) attempt('right');
  time.advance(100);
  attempt('right');
  expect(results).toEqual(Array(51).fill('right'));
  expect(derive).toHaveBeenCalledOnce();
});

test('after five guesses, even the right password is throttled, but only at that address', () => {
  const { time, attempt, results } = setUp();
  attempt('right', 'b');
  for (const guess of '12345') attempt(guess);
  time.advance(1_000);
  attempt('right');
  attempt('right', 'b');
  time.advance(1_000);
  attempt('right');
  expect(results).toEqual(['right', ...Array(5).fill('wrong'), 'throttled', 'right', 'right']);
});

test('an overlong user name is refused before it is stored or hashed', () => {
  const { derive, attempt, results } = setUp();
  attempt('right', 'a', 'x'.repeat(65));
  expect(results).toEqual(['wrong']);
  expect(derive).not.toHaveBeenCalled();
});

test('passwords are hashed one at a time, from a bounded queue', () => {
  const { derive, attempt, results } = setUp();
  for (const guess of '0123456789') attempt(guess, guess);
  expect(derive).toHaveBeenCalledOnce();
  expect(results).toEqual(['throttled', 'throttled']);
});

test('every refusal is counted in a bounded number of log lines', () => {
  const time = new Scheduler(0);
  const lines = [];
  const log = new RefusalLog({ warn: (line) => lines.push(line) }, time);
  for (let count = 0; count < 10_000; count += 1)
    log.add({ event: 'login_refused', user: `u${count % 1_000}` });
  time.advance(10_000);
  expect(lines.reduce((sum, { count }) => sum + count, 0)).toBe(10_000);
  expect(lines).toHaveLength(402);
});

test("a user's backlog blocks neither other users nor its own renewals", () => {
  const backlog = new UserBacklog();
  for (let index = 1; index <= 8; index += 1) backlog.add('busy', index, 2 ** 20);
  expect(backlog.refusal('busy', 1).details.field).toBe('pendingBytesPerUser');
  expect(backlog.refusal('busy', 1.25) ?? backlog.refusal('other', 1)).toBeUndefined();
  backlog.settle(8);
  expect(backlog.refusal('busy', 1)).toBeUndefined();
  for (let index = 0; index < 8_192; index += 1) backlog.add('busy', 9 + index, 1);
  expect(backlog.refusal('busy', 1).details.field).toBe('pendingCommandsPerUser');
});
