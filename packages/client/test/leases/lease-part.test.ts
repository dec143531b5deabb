import { expect, it } from 'vitest';
import { LeasePart } from '../../src/leases/lease-part.js';
import { heldLease } from '../harness/held-lease.js';

it('a divided lease is given up with the last of its parts', () => {
  const { ports, lease } = heldLease();
  const reasons = [];
  lease.listen({ onLost: (reason) => reasons.push(reason) });
  const [first, second] = LeasePart.divide(ports, lease, 2);
  first.lose('revoked');
  expect(reasons).toEqual([]);
  second.lose('revoked');
  expect(reasons).toEqual(['resigned']);
});

it('a part has won only once it has a token', () => {
  const { ports, lease } = heldLease();
  const parts = LeasePart.divide(ports, lease, 2);
  parts[0].relyOn(7n);
  expect(parts.map(({ hasWon }) => hasWon)).toEqual([true, false]);
});
