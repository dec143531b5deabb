import { decodeClientFrame, DEFAULT_WIRE_LIMITS, encodeClientFrame } from '@raftd/protocol';
import { expect, test, vi } from 'vitest';
import { Relay } from '../src/requests/relay.js';

// A node of 2.0.0 refuses a hello that has the date.
test.each([
  [10, false],
  [11, true],
])("at feature level %d, a relay passes on a certificate's date: %s", (featureLevel, hasDate) => {
  const remote = { address: '::1', user: 'billing', issuedMs: 1_000 };
  const dial = vi.fn();
  new Relay({ connection: { remote }, clusterId: 'c', featureLevel, dial });
  const { value } = decodeClientFrame(
    encodeClientFrame(dial.mock.calls[0][1]),
    DEFAULT_WIRE_LIMITS,
  );
  expect(value.forwarded).toEqual({ ...remote, issuedMs: hasDate ? 1_000 : undefined });
});
