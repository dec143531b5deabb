import { RaftdError } from '@raftd/client';
import { expect, test } from 'vitest';

import { withFlagName } from '../../src/raftctl/program/flag-names.js';
import { priority } from '../../src/raftctl/arguments/option-values.js';
import { parseGuard, tokenArgument } from '../../src/raftctl/arguments/kv-arguments.js';
import { graceMs, ttlMs, ttlOption } from '../../src/raftctl/arguments/lease-options.js';
import { assertNamed } from '../../src/raftctl/snapshot/file-name.js';

test.each([
  ['a TTL that is too short', () => ttlMs('1ms'), /from 500ms to 24h/],
  ['a TTL that is too long', () => ttlMs('25h'), /from 500ms to 24h/],
  ['a TTL without a unit', () => ttlMs('500'), /from 500ms to 24h/],
  ['a TTL above any timer', () => ttlMs('600h'), /from 500ms to 24h/],
  ['a grace that is too short', () => graceMs('100ms'), /from 200ms to 24h/],
  ['a negative priority', () => priority('-1'), /at least 0\./],
  ['a token of 17 digits', () => tokenArgument('9'.repeat(17)), /from 1 to 9007199254740991/],
  ['the token 0', () => tokenArgument('0'), /from 1/],
  ['a guard with such a token', () => parseGuard(`a:${'9'.repeat(16)}`), /9007199254740991/],
])('%s is refused with the limit', (_, parse, limit) => {
  expect(parse).toThrow(limit);
});

test('values at the limits are accepted', () => {
  expect([ttlMs('500ms'), ttlMs('24h'), priority('0')]).toEqual([500, 86_400_000, 0]);
  expect(tokenArgument('9007199254740991')).toBe(9_007_199_254_740_991n);
  expect(parseGuard('a:b:7')).toEqual({ election: 'a:b', token: 7n });
});

test('the default of --ttl is shown in flag syntax', () => {
  expect(ttlOption('').defaultValueDescription).toBe('10s');
});

test.each([
  ['graceMs', 'must be below the TTL of 9 ms', '--grace must be below the TTL of 9 ms'],
  ['priority', 'must be an integer from 0 to 9', '--priority must be an integer from 0 to 9'],
  ['key', 'must not be empty', 'key must not be empty'],
])('an error about %s uses the name from the command line', (field, reason, shown) => {
  const details = { field, reason };
  const error = new RaftdError('INVALID_ARGUMENT', `${field} ${reason}`, { details });
  expect(withFlagName(error)).toBe(shown);
});

test('a backup cannot be read from stdin', () => {
  expect(() => assertNamed('-')).toThrow(/file name, not '-'/);
  expect(() => assertNamed('./-')).not.toThrow();
});
