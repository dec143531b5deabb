import { expect, test } from 'vitest';
import {
  decodeClientFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientCommand,
  encodeClientFrame,
} from '../src/index.js';

const stamp = { session: 's', openedAtMs: 1, sequence: 1, mark: 1 };
const payload = encodeClientCommand(stamp, { type: 'session-touch' });
const place = { after: 0, otherSession: 't' };
const FIELDS = [
  { requestId: 1, place },
  { requestId: 2, place, atClose: true },
  { requestId: 3, place: undefined, atClose: true },
];

test('a command keeps its place and whether it waits for the close', () => {
  const requests = FIELDS.map((fields) => ({ type: 'command', payload, ...fields }));
  const bytes = encodeClientFrame({ type: 'requests', requests });
  expect(decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS).value.requests).toMatchObject(FIELDS);
});
