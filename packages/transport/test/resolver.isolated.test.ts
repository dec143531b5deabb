import dns from 'node:dns';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { lookup } from '../src/peers/resolver.js';
import {
  Arrivals,
  connected,
  dialNode,
  listening,
  n1,
  n2,
  PeerSide,
  settings,
  startNetwork,
  startNode,
} from './support.js';

const records = (...hosts: number[]) =>
  hosts.map((host) => ({ address: `127.0.0.${host}`, family: 4 }));
const failure = (code: string) => Object.assign(new Error(code), { code, syscall: 'getaddrinfo' });
const resolve = (name: string) =>
  new Promise((done) => lookup(name, {}, (error, address) => done(error?.code ?? address)));

/** The callbacks of lookups of names under .test, which the test answers. */
let lookups: Arrivals<(error: Error | null, addresses?: object[]) => void>;

beforeEach(() => {
  lookups = new Arrivals();
  const real = dns.lookup;
  vi.spyOn(dns, 'lookup').mockImplementation((host, ...rest) =>
    host.endsWith('.test') ? lookups.push(rest.at(-1)) : real(host, ...rest),
  );
});

afterEach(() => void vi.restoreAllMocks());

test('dials share one slow lookup, name DNS as the cause, and use its late answer', async () => {
  const { port } = await startNode(n2);
  const side = new PeerSide(n1);
  const log = listening();
  const options = { log, settings: { ...settings, handshakeTimeoutMs: 1_000 } };
  const network = startNetwork(side, n2, `slow.test:${port}`, options);
  expect(await log.warnings.next()).toMatchObject({ error: expect.stringContaining('DNS') });
  await log.debugs.until(({ lane }) => lane === 'control');
  expect(lookups.all).toHaveLength(1);
  expect(log.warnings.all).toHaveLength(1);
  (await lookups.next())(null, records(1));
  await connected(network, side);
});

test('the last answer covers DNS outages, until the name changes or is deleted', async () => {
  const answered = async (error: Error | null, addresses?: object[]) => {
    const result = resolve('moving.test');
    (await lookups.next())(error, addresses);
    return result;
  };
  expect(await answered(null, records(1))).toBe('127.0.0.1');
  expect(await answered(failure('EAI_AGAIN'))).toBe('127.0.0.1');
  expect(await resolve('moving.test')).toBe('127.0.0.1');
  expect(await answered(null, records(2))).toBe('127.0.0.2');
  const both = [await answered(null, records(3, 4)), await answered(null, records(3, 4))];
  expect(new Set(both)).toEqual(new Set(['127.0.0.3', '127.0.0.4']));
  expect(await answered(failure('ENOTFOUND'))).toBe('ENOTFOUND');
});

test('a client names DNS as the cause while a lookup is pending and when it fails', async () => {
  const { dial, closes } = dialNode('absent.test:7400');
  const answer = await lookups.next();
  expect(dial.waitingFor()).toContain('DNS lookup of absent.test');
  answer(failure('ENOTFOUND'));
  expect((await closes.next()).message).toContain('DNS lookup failed with ENOTFOUND');
});
