import { Client } from '@raftd/client';
import { ClientCore, DEFAULT_CORE_OPTIONS, Endpoints, realPorts } from '@raftd/client/internal';
import { IRREVOCABLE } from '@raftd/protocol';
import type { Logger, Server } from '@raftd/server';
import { dialLocal } from '@raftd/transport';

/** A client of this node that needs no socket, and is logged in as `user`. */
export function connectLocally(server: Server, user: string | undefined, log: Logger): Client {
  const real = realPorts(log);
  const dial: typeof real.dial = ({ hello, handlers }) =>
    dialLocal({
      accept: (connection) => server.acceptClient(connection),
      remote: { address: 'local', user, issuedMs: IRREVOCABLE },
      hello,
      handlers,
      onError: (err) => log.error({ event: 'auth_enable_failed', err }, 'internal error'),
    });
  const endpoints = new Endpoints([server.status().address], real.random);
  const ports = { ...real, dial, startKeeper: undefined };
  return new Client(new ClientCore(ports, endpoints, DEFAULT_CORE_OPTIONS));
}
