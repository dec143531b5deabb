import { expect, test } from 'vitest';
import { checkOptions } from '../src/embedded/check-options.js';

test('startNode starts no single node while a byte order mark hides RAFTD_PEERS', () => {
  const check = (environment) => checkOptions({ dataDir: 'data' }, environment);
  expect(() => check({ '\uFEFFRAFTD_PEERS': 'n1=a:1' })).toThrow(
    'RAFTD_PEERS has a byte order mark',
  );
  expect(check({ '\uFEFFPORT': '80' }).values).toEqual({ 'data-dir': 'data' });
});
