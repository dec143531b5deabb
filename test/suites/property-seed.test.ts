import * as fc from 'fast-check';
import { expect, test } from 'vitest';

test('a generator reaches the size that it names', async () => {
  const arrays = await fc.sample(fc.array(fc.boolean(), { maxLength: 30 }), { numRuns: 1_000 });
  expect(Math.max(...arrays.map(({ length }) => length))).toBe(30);
});
