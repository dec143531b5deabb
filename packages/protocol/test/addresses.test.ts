import { expect, test } from 'vitest';
import { parseEndpoint, splitEndpoints } from '../src/index.js';

test.each(['DB1:7400', '127.1:80', 'db1:443', 'db1.:07400', '[0:0::1]:1', 'raftd.1:1', 'bücher:1'])(
  'the address %s keeps its spelling, with or without a scheme',
  (address) => {
    for (const scheme of ['', 'ws://', 'wss://'])
      expect(parseEndpoint(scheme + address)).toMatchObject({ scheme, address, path: '' });
  },
);

test('a scheme gives the default port, and a path loses its trailing slash', () => {
  expect(parseEndpoint('ws://db1')?.address).toBe('db1:80');
  expect(parseEndpoint('WSS://[::1]/raftd/')).toEqual({
    scheme: 'wss://',
    address: '[::1]:443',
    host: '::1',
    port: 443,
    path: '/raftd',
  });
});

test.each(['', 'db1', 'ws://db1:', 'db1:0', 'db1:65536', '::1:7400', 'http://db1:1', 'a:1/b?c'])(
  '%j is not an endpoint',
  (text) => {
    expect(parseEndpoint(text)).toBeUndefined();
  },
);

test('a list of peers is a list of endpoints', () => {
  expect(splitEndpoints('n1 = a:1, n2=ws://b:2\r\nc:3,')).toEqual(['a:1', 'ws://b:2', 'c:3']);
});
