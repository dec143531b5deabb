import { expect, test } from 'vitest';
import { aborted } from '../../src/raftctl/session/aborted.js';

test('waiting for a grant to end returns if it has already ended', async () => {
  const lost = new AbortController();
  lost.abort();
  await expect(aborted(lost.signal)).resolves.toBeUndefined();
});

test('waiting for a grant to end returns when it ends', async () => {
  const held = new AbortController();
  const waiting = aborted(held.signal);
  held.abort();
  await expect(waiting).resolves.toBeUndefined();
});
