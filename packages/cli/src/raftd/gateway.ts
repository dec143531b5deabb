import { RaftdError } from '@raftd/client';
import type { Coordinator } from '@raftd/coordinator';
import type { Remote } from '@raftd/protocol';
import type { Login, Server } from '@raftd/server';
import {
  type Caller,
  dialLocal,
  type Gateway,
  parseAuthorization,
  remoteOf,
} from '@raftd/transport';

/** Lets the HTTP and gRPC APIs act as their callers, so that roles are enforced in one place. */
export function createGateway(
  server: Server,
  machine: Coordinator,
  isMember: (id: string) => boolean,
): Gateway {
  const isAuthEnabled = (): boolean => machine.auth?.record.enabled === true;
  const callerOf = (remote: Remote, { principal, token }: Login): Caller => ({
    user: principal?.user,
    key: JSON.stringify(principal ?? null),
    token,
    mayMonitor: () =>
      !isAuthEnabled() || machine.auth?.rightsOf(principal)?.has('monitor') === true,
    may: (query) => server.hasState() && machine.queryRefusal(query, principal) === undefined,
    dial: ({ address, hello, handlers }) => {
      const { leader, members } = server.status();
      const target =
        hello.target ?? [leader, ...members].find((one) => one?.address === address)?.id;
      const credentials = token === undefined ? undefined : { token };
      const accept = server.acceptClient.bind(server);
      return dialLocal({ accept, remote, hello: { ...hello, target, credentials }, handlers });
    },
  });
  return {
    isAuthEnabled,
    identify: ({ address, authorization, certificate }) =>
      new Promise((resolve, reject) => {
        // A node certificate is not a user.
        const remote = { address, user: remoteOf(address, certificate, isMember).user };
        // While authentication is off, the header may be meant for a proxy.
        const credentials =
          authorization && isAuthEnabled() ? parseAuthorization(authorization) : undefined;
        server.logins.login(remote, credentials, (login) => {
          if ('code' in login) reject(new RaftdError(login.code, login.message));
          else resolve(callerOf(remote, login));
        });
      }),
  };
}
