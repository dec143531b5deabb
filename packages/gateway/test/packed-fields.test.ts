import { expect, test } from 'vitest';
import { decode, messageType } from '../src/etcd/schema.js';

test('the items of a packed field count towards the field limit', () => {
  const type = messageType('WatchCreateRequest');
  const FILTERS = 0x2a;
  expect(decode(type, Uint8Array.of(FILTERS, 2, 0, 1)).filters).toEqual([0, 1]);
  const large = Buffer.concat([Buffer.of(FILTERS, 0x80, 0x80, 0x04), Buffer.alloc(2 ** 16)]);
  expect(() => decode(type, large)).toThrow(/too many fields/);
});
