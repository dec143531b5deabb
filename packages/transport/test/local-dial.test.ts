import { expect, test } from 'vitest';
import { dialLocal } from '../src/index.js';
import { Arrivals, clientHello, welcome } from './support.js';

test.each([
  ['a handler', () => JSON.parse('')],
  ['encoding a request', (wire) => wire.send([null])],
])('an exception in %s is reported, and closes the local connection', async (_, onWelcome) => {
  const [errors, closes] = [new Arrivals(), new Arrivals()];
  const wire = dialLocal({
    accept: ({ send }) => ({ onHello: () => send(welcome), onClose: () => closes.push('server') }),
    remote: { address: '' },
    hello: clientHello,
    handlers: { onWelcome: () => onWelcome(wire), onClose: ({ code }) => closes.push(code) },
    onError: errors.push,
  });
  expect(await errors.next()).toBeInstanceOf(Error);
  expect([await closes.next(), await closes.next()]).toEqual(['server', 'UNAVAILABLE']);
});
