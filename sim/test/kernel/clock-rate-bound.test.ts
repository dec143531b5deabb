import { CLOCK_RATE_BOUND as BOUND_OF_CLIENTS } from '@raftd/client/internal';
import { expect, it } from 'vitest';
import { CLOCK_RATE_BOUND } from '../../src/kernel/clock.js';

it('simulated clocks have the drift bound that the client assumes', () => {
  expect(CLOCK_RATE_BOUND).toBe(BOUND_OF_CLIENTS);
});
