import { randomUUID } from 'node:crypto';

import {
  type ClientCommand,
  type ClientHello,
  type ClientRequest,
  DEFAULT_WIRE_LIMITS,
  encodeClientCommand,
  type ErrorBody,
  type ReplyBody,
  type SessionId,
  type Stamp,
} from '@raftd/protocol';
import {
  type ClientDial,
  DEFAULT_TRANSPORT_SETTINGS,
  dialClient,
  loadCertificates,
  readPems,
  TlsDialer,
  type TlsSources,
} from '@raftd/transport';

type Unnumbered<R = ClientRequest> = R extends unknown ? Omit<R, 'requestId'> : never;

export function dialerOf(sources: TlsSources): TlsDialer {
  const { context } = loadCertificates(readPems(sources));
  return new TlsDialer({ context: () => context });
}

/** One connection that sends requests exactly as given, without retries. */
export class RawClient {
  readonly wire: ClientDial;
  /** Resolves with the reason if the connection is refused. */
  readonly refusal: Promise<ErrorBody | undefined>;
  closedBy: ErrorBody | undefined;
  readonly #pending = new Map<number, (body: ReplyBody) => void>();
  readonly #session = randomUUID() as SessionId;
  #openedAtMs = 0;
  #lastId = 0;

  constructor(address: string, tls: TlsDialer, hello: Partial<ClientHello> = {}) {
    let settle: (error?: ErrorBody) => void;
    this.refusal = new Promise((resolve) => (settle = resolve));
    this.wire = dialClient({
      address,
      tls,
      hello: { type: 'client-hello', clusterId: undefined, ...hello },
      limits: DEFAULT_WIRE_LIMITS,
      settings: {
        ...DEFAULT_TRANSPORT_SETTINGS,
        handshakeTimeoutMs: 30_000,
        clientPingMs: 600_000,
      },
      timers: {
        after: (delayMs, run) => clearTimeout.bind(undefined, setTimeout(run, delayMs)),
        defer: setImmediate,
      },
      handlers: {
        onWelcome: ({ clusterTimeMs = 0 }) => {
          this.#openedAtMs = clusterTimeMs;
          settle();
        },
        onReplies: (replies) => {
          for (const { requestId, body } of replies) {
            this.#pending.get(requestId)?.(body);
            this.#pending.delete(requestId);
          }
        },
        onEvents: () => undefined,
        onWatchEnded: () => undefined,
        onClose: (error) => {
          this.closedBy = error;
          settle(error);
          for (const reply of this.#pending.values()) reply({ type: 'error', error });
        },
      },
    });
  }

  stamp(): Stamp {
    const sequence = (this.#lastId += 1);
    return { session: this.#session, openedAtMs: this.#openedAtMs, sequence, mark: sequence };
  }

  command(command: ClientCommand, stamp: Stamp = this.stamp()): Unnumbered {
    return {
      type: 'command',
      payload: encodeClientCommand(stamp, command),
      logged: { stamp, command },
    };
  }

  /** Sends the requests in one frame. */
  send(...requests: readonly Unnumbered[]): Promise<readonly ReplyBody[]> {
    const error = this.closedBy;
    if (error) return Promise.resolve(requests.map(() => ({ type: 'error', error })));
    const numbered = requests.map((request) => ({ ...request, requestId: (this.#lastId += 1) }));
    this.wire.send(numbered);
    return Promise.all(
      numbered.map(
        ({ requestId }) => new Promise<ReplyBody>((done) => this.#pending.set(requestId, done)),
      ),
    );
  }

  [Symbol.dispose](): void {
    this.wire.close();
  }
}
