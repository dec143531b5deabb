import { expect, test } from 'vitest';
import { encodeCommand, affectsAuth } from '../src/index.js';

const stamp = { session: 's', openedAtMs: 0, sequence: 1, mark: 1 };
const change = { type: 'auth-change', action: 'auth-enable', name: '', roles: [], permissions: [] };

test('auth changes are recognized with any sender', () => {
  const principals = [1, 31, 32, 64, 255, 256].flatMap((length) =>
    ['u', 'ü'].flatMap((letter) =>
      [undefined, 'id'].map((secret) => ({ user: letter.repeat(length), secret })),
    ),
  );
  for (const principal of [undefined, ...principals]) {
    const results = [change, { type: 'etcd-enable' }].map((command) =>
      affectsAuth(encodeCommand({ stamp, command, principal })),
    );
    expect(results, principal?.user).toEqual([true, false]);
  }
  expect(affectsAuth(new Uint8Array())).toBe(false);
});
