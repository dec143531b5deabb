import type { LeaseId } from '@raftd/protocol';
import { expect, test } from 'vitest';
import { Carriers } from '../src/carriers.js';
import { Connection } from '../src/connections.js';
import { DEFAULT_SERVER_LIMITS } from '../src/options.js';

const id = (name: string): LeaseId => name as LeaseId;

function connect(): Connection {
  const client = { send: () => undefined, bufferedBytes: () => 0, close: () => undefined };
  const listener = { onReply: () => undefined, onUnread: () => undefined };
  return new Connection(client, DEFAULT_SERVER_LIMITS, listener);
}

/** Closes the connection as the transport would. */
function close(carriers: Carriers, connection: Connection): boolean {
  connection.closed();
  return carriers.closed(connection);
}

test('closing a connection reports the leases that it renewed last', () => {
  const carriers = new Carriers();
  const [one, other] = [connect(), connect()];
  const renewed = [
    { lease: id('a'), renewals: 1 },
    { lease: id('b'), renewals: 4 },
  ];
  carriers.applied(renewed, one);
  carriers.applied([{ lease: id('a'), renewals: 2 }], other);
  expect(close(carriers, one)).toBe(true);
  expect(carriers.lost()).toEqual([{ lease: 'b', renewals: 4 }]);
  expect(close(carriers, other)).toBe(true);
  expect(carriers.lost()).toHaveLength(2);
});

test('a connection that closed while its renewal was committed counts as well', () => {
  const carriers = new Carriers();
  const connection = connect();
  expect(close(carriers, connection)).toBe(false);
  carriers.applied([{ lease: id('a'), renewals: 1 }], connection);
  expect(carriers.lost()).toEqual([{ lease: 'a', renewals: 1 }]);
});

test('leases that were renewed elsewhere, ended or proposed by another node are not reported', () => {
  const carriers = new Carriers();
  const connection = connect();
  const leases = ['renewed', 'ended', 'elsewhere'].map(id);
  carriers.applied(
    leases.map((lease) => ({ lease, renewals: 1 })),
    connection,
  );
  carriers.applied([{ lease: id('renewed'), renewals: undefined }], connect());
  carriers.applied([{ lease: id('ended'), renewals: undefined }], undefined);
  carriers.applied([{ lease: id('elsewhere'), renewals: 2 }], undefined);
  expect(close(carriers, connection)).toBe(false);
  expect(carriers.lost()).toEqual([]);
});

test('a renewal on a new connection cancels a pending report', () => {
  const carriers = new Carriers();
  const [old, next] = [connect(), connect()];
  carriers.applied([{ lease: id('a'), renewals: 1 }], old);
  close(carriers, old);
  carriers.applied([{ lease: id('a'), renewals: 2 }], next);
  expect(carriers.lost()).toEqual([]);
});

test('leases are reported until proposed, 1,000 at a time', () => {
  const carriers = new Carriers();
  const connection = connect();
  const carried = Array.from({ length: 1001 }, (_, at) => ({ lease: id(`l${at}`), renewals: 0 }));
  carriers.applied(carried, connection);
  close(carriers, connection);
  const first = carriers.lost();
  expect(first).toHaveLength(1000);
  expect(carriers.lost()).toEqual(first);
  carriers.told(first);
  expect(carriers.lost()).toEqual([{ lease: 'l1000', renewals: 0 }]);
});

test('losing leadership clears all connections', () => {
  const carriers = new Carriers();
  const [closed, open] = [connect(), connect()];
  carriers.applied([{ lease: id('a'), renewals: 1 }], closed);
  carriers.applied([{ lease: id('b'), renewals: 1 }], open);
  close(carriers, closed);
  carriers.clear();
  expect(close(carriers, open)).toBe(false);
  expect(carriers.lost()).toEqual([]);
});
