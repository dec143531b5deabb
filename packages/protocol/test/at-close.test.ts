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

test.each([
  [8, FIELDS],
  [7, FIELDS.slice(0, 1)],
])('only a node that can wait for the close gets such commands: version %i', (version, sent) => {
  const requests = FIELDS.map((fields) => ({ type: 'command', payload, ...fields }));
  const bytes = encodeClientFrame({ type: 'requests', requests }, version);
  expect(decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS, version).value.requests).toMatchObject(sent);
});
