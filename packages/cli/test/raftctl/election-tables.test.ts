import type { ElectionRecord } from '@raftd/protocol';
import { expect, test } from 'vitest';

import { queueTable } from '../../src/raftctl/elections/election-tables.js';
import { table } from '../../src/raftctl/output/table.js';

async function lines(waiting: number) {
  const queue = Array.from({ length: waiting }, (_, at) => {
    return { candidate: `w${at + 1}`, campaignId: `id${at + 1}`, position: at + 1 };
  });
  const { headings, rows } = queueTable({ queue } as unknown as ElectionRecord);
  return (await table(headings, rows)).trimEnd().split('\n');
}

test('candidates are listed in queue order, by the names that a transfer accepts', async () => {
  expect(await lines(2)).toEqual([
    'NEXT  CANDIDATE  HOLDER',
    '   1  w1         id1',
    '   2  w2         id2',
  ]);
});

test('a long queue shows its first candidates and the number of others', async () => {
  const [last, beforeLast] = [...(await lines(23))].reverse();
  expect(last).toMatch(/^ +… +and 3 more$/);
  expect(beforeLast).toMatch(/^ +20 +w20 +id20$/);
});
