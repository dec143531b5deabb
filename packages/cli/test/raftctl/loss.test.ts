import type { Client, Leadership, LossReason } from '@raftd/client';
import { expect, test } from 'vitest';

import { describeLoss } from '../../src/raftctl/elect/loss.js';

const TOKEN = 7n;
const evicted = { from: { token: TOKEN }, cause: 'evicted', reason: 'deploy 17' };
const earlier = { from: { token: 6n }, cause: 'resigned', reason: '' };

/**
 * Returns the message for a leadership that was lost for `reason`. `looks` holds a fake client's
 * answers to successive history queries. Any further query fails.
 */
function told(reason: LossReason, ...looks: readonly object[][]): Promise<string> {
  const left = [...looks];
  const history = (): Promise<object> => {
    const handOvers = left.shift();
    return handOvers === undefined
      ? Promise.reject(new Error('gone'))
      : Promise.resolve({ handOvers });
  };
  const client = { election: () => ({ history }) } as unknown as Client;
  const leadership = { election: 'svc', token: TOKEN, loss: { reason } } as unknown as Leadership;
  return describeLoss(client, leadership, new AbortController().signal);
}

test('an eviction is reported with its reason from the history', async () => {
  const words = "lost the leadership or lock 'svc': evicted with the reason 'deploy 17'";
  expect(await told('revoked', [earlier], [earlier, evicted])).toBe(words);
});

test('the local reason is reported if the cluster does not answer', async () => {
  expect(await told('revoked')).toBe("lost the leadership or lock 'svc': revoked");
  const words = "lost the leadership or lock 'svc': its lease was not renewed in time";
  expect(await told('expired', [evicted])).toBe(words);
});
