import { expect, test } from 'vitest';
import { createGateway } from '../src/wiring/gateway.js';
import { RequiredAuth } from '../src/wiring/required-auth.js';

const OFF = { record: { enabled: false } };
const ON = { record: { enabled: true } };

test.each([
  ['admin', OFF, {}, false],
  ['admin', OFF, { user: 'worker' }, false],
  ['admin', undefined, { user: 'worker' }, false],
  ['admin', OFF, { user: 'admin' }, true],
  ['admin', OFF, { node: 'n2' }, true],
  ['admin', ON, {}, true],
  [undefined, OFF, {}, true],
])('--auth-admin %s with %j passes %j to the login: %s', (admin, auth, remote, isPassed) => {
  const outcomes: string[] = [];
  const server = { acceptClient: () => ({ onHello: () => outcomes.push('passed') }) };
  const connection = { remote, close: ({ code }) => outcomes.push(code) };
  new RequiredAuth(admin, server, { auth }, console).acceptClient(connection).onHello({});
  expect(outcomes).toEqual([isPassed ? 'passed' : 'UNAVAILABLE']);
});

test('the HTTP and gRPC APIs refuse callers until authentication is on', async () => {
  const storedAuth = { auth: OFF };
  const required = new RequiredAuth('admin', {}, storedAuth, console);
  const gateway = createGateway({}, { storedAuth, required }, () => false, console);
  await expect(gateway.identify({ address: '::1' })).rejects.toMatchObject({ code: 'UNAVAILABLE' });
});
