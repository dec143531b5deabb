import { expect, test } from 'vitest';
import { withFlippedBit } from '../../src/harnesses/storm/net/flip-bit.js';

test("the network alters a part without changing the sender's Buffer", () => {
  const sent = Buffer.from([2, 4]);
  expect([...withFlippedBit(sent, 1)]).toEqual([2, 5]);
  expect([...sent]).toEqual([2, 4]);
});
