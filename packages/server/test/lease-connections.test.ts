import type { LeaseId } from '@raftd/protocol';
import { expect, test } from 'vitest';
import { LeaseConnections } from '../src/replica/lease-connections.js';
import { Connection } from '../src/requests/connections.js';
import { DEFAULT_SERVER_LIMITS } from '../src/options.js';

const id = (name: string): LeaseId => name as LeaseId;

function connect(): Connection {
  const client = { send: () => undefined, bufferedBytes: () => 0, close: () => undefined };
  const listener = {
    onReply: () => undefined,
    onRefusal: () => undefined,
    onUnread: () => undefined,
  };
  return new Connection(client, DEFAULT_SERVER_LIMITS, listener);
}

/** Closes the connection as the transport would. */
function close(leaseConnections: LeaseConnections, connection: Connection): boolean {
  connection.closed();
  return leaseConnections.closed(connection);
}

test('closing a connection reports the leases that it renewed last', () => {
  const leaseConnections = new LeaseConnections();
  const [one, other] = [connect(), connect()];
  const renewed = [
    { lease: id('a'), renewals: 1 },
    { lease: id('b'), renewals: 4 },
  ];
  leaseConnections.applied(renewed, one);
  leaseConnections.applied([{ lease: id('a'), renewals: 2 }], other);
  expect(close(leaseConnections, one)).toBe(true);
  expect(leaseConnections.lost()).toEqual([{ lease: 'b', renewals: 4 }]);
  expect(close(leaseConnections, other)).toBe(true);
  expect(leaseConnections.lost()).toHaveLength(2);
});

test('a connection that closed while its renewal was being committed is also reported', () => {
  const leaseConnections = new LeaseConnections();
  const connection = connect();
  expect(close(leaseConnections, connection)).toBe(false);
  leaseConnections.applied([{ lease: id('a'), renewals: 1 }], connection);
  expect(leaseConnections.lost()).toEqual([{ lease: 'a', renewals: 1 }]);
});

test('leases that were renewed elsewhere, ended or proposed by another node are not reported', () => {
  const leaseConnections = new LeaseConnections();
  const connection = connect();
  const leases = ['renewed', 'ended', 'elsewhere'].map(id);
  leaseConnections.applied(
    leases.map((lease) => ({ lease, renewals: 1 })),
    connection,
  );
  leaseConnections.applied([{ lease: id('renewed'), renewals: undefined }], connect());
  leaseConnections.applied([{ lease: id('ended'), renewals: undefined }], undefined);
  leaseConnections.applied([{ lease: id('elsewhere'), renewals: 2 }], undefined);
  expect(close(leaseConnections, connection)).toBe(false);
  expect(leaseConnections.lost()).toEqual([]);
});

test('a renewal on a new connection cancels a pending report', () => {
  const leaseConnections = new LeaseConnections();
  const [old, next] = [connect(), connect()];
  leaseConnections.applied([{ lease: id('a'), renewals: 1 }], old);
  close(leaseConnections, old);
  leaseConnections.applied([{ lease: id('a'), renewals: 2 }], next);
  expect(leaseConnections.lost()).toEqual([]);
});

test('leases are reported until proposed, 1,000 at a time', () => {
  const leaseConnections = new LeaseConnections();
  const connection = connect();
  const carried = Array.from({ length: 1001 }, (_, at) => ({ lease: id(`l${at}`), renewals: 0 }));
  leaseConnections.applied(carried, connection);
  close(leaseConnections, connection);
  const first = leaseConnections.lost();
  expect(first).toHaveLength(1000);
  expect(leaseConnections.lost()).toEqual(first);
  leaseConnections.markProposed(first);
  expect(leaseConnections.lost()).toEqual([{ lease: 'l1000', renewals: 0 }]);
});

test('losing leadership clears all connections', () => {
  const leaseConnections = new LeaseConnections();
  const [closed, open] = [connect(), connect()];
  leaseConnections.applied([{ lease: id('a'), renewals: 1 }], closed);
  leaseConnections.applied([{ lease: id('b'), renewals: 1 }], open);
  close(leaseConnections, closed);
  leaseConnections.clear();
  expect(close(leaseConnections, open)).toBe(false);
  expect(leaseConnections.lost()).toEqual([]);
});
