import { expect, test } from 'vitest';
import { failureAfter } from '../../src/index.js';

const failure = { scheduledAtMs: 1, error: 'no database' };

test.for([{ last: { ...failure, result: 'failed' } }, { failure }])(
  'a record keeps the last failure until that tick succeeds (%#)',
  (record) => {
    const after = (scheduledAtMs) => failureAfter(record, { scheduledAtMs, result: 'succeeded' });
    expect([after(2), after(1)]).toEqual([failure, undefined]);
  },
);
