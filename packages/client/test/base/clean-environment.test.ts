import { expect, test } from 'vitest';
import { cleanEnvironment } from '../../src/base/clean-environment.js';

test.each([
  ['RAFTD_TLS_CA', '"/tls/ca.crt"\r', '/tls/ca.crt'],
  ['RAFTD_PASSWORD_FILE', "'/run/my secret' ", '/run/my secret'],
  ['RAFTD_PASSWORD', '"secret"', '"secret"'],
])('%s loses its quotes only if it names a file', (name, value, meant) => {
  expect(cleanEnvironment({ [name]: value })).toEqual({ [name]: meant });
});
