import { expect, test } from 'vitest';

import { NodeStates } from '../../src/report/node-states.js';

test.each([
  ['an empty log', undefined, 0, 0],
  ['a log that was never compacted', undefined, 9, 1],
  ['a compacted log', { base: { index: 5 } }, 9, 6],
])('a trace shows the first and last index of %s', (_, start, lastIndex, logFirst) => {
  const node = { id: 'n1', view: undefined, disk: { hardState: { term: 1 }, start, lastIndex } };
  const state = new NodeStates({ node: () => node }).state('n1');
  expect(state).toMatchObject({ logFirst, logLast: lastIndex });
});
