import { STATUS_CODES } from 'node:http';
import type { Steps } from '@raftd/protocol';
import { presentedBy } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import { hasCode } from '../backend.js';
import type { Incoming } from '../call.js';
import { HttpExchange, type HttpHandler } from '../http-exchange.js';
import { BODY_BYTES_MAX, LOGIN_BYTES_MAX } from '../input-limits.js';
import { ITEM_BYTES } from '../memory-limit.js';
import type { Turns } from '../turns.js';
import { dispatch } from './dispatch.js';
import { joined, joinedIfSmall, jsonParts } from './encoding.js';
import { EtcdError, etcdError } from './errors.js';
import { parseMessages } from './json.js';
import { type Method, METHODS } from './methods.js';
import { rowsBytes } from './rows.js';

const ROUTES = new Map(
  METHODS.filter(({ route }) => route !== '').map((method) => [method.route, method]),
);

/** Serves `/version` and the JSON form of the etcd API. */
export function serveJson(pool: BackendPool): HttpHandler {
  return async (request, response, path) => {
    const exchange = new HttpExchange(request, response, pool);
    if (path === '/version') {
      const etcdserver = pool.node.options.etcdVersion;
      return exchange.end(200, { etcdserver, etcdcluster: etcdserver.replace(/\d+$/, '0') });
    }
    // Strip the version prefix. As in etcd, `kv/lease/…` is an alias of `lease/…`.
    const method = ROUTES.get(path.replace(/^\/\w+\/(kv\/(?=lease\/))?/, ''));
    if (method === undefined)
      return exchange.end(404, errorJson(new EtcdError('NotFound', 'Not Found')));
    const refusal = exchange.refusal();
    if (refusal !== undefined) {
      const status = refusal.status === 403 ? 'PermissionDenied' : 'Unimplemented';
      return exchange.end(
        refusal.status,
        errorJson(new EtcdError(status, `raftd: ${refusal.message}`)),
      );
    }
    try {
      const requiresLeader = request.headers['grpc-metadata-hasleader'] === 'true';
      const incoming = incomingOf(method, exchange, pool.node.turns);
      const result = await dispatch(pool, method, incoming, presentedBy(request), requiresLeader);
      if (result === undefined) exchange.end(200);
      else exchange.endWith(200, bodyOf(method, result), rowsBytes(result));
    } catch (cause) {
      if (!(cause instanceof EtcdError)) throw cause;
      exchange.end(
        cause.httpStatus,
        method.kind === 'stream' ? streamErrorJson(cause) : errorJson(cause),
      );
    }
  };
}

function* bodyOf(method: Method, message: object): Steps<readonly Buffer[]> {
  return joinedIfSmall(yield* jsonParts(method.response, message, '', '\n'));
}

function* lineOf(method: Method, message: object): Steps<readonly Buffer[]> {
  return yield* joined(yield* jsonParts(method.response, message, '{"result":', '}\n'));
}

function incomingOf(method: Method, exchange: HttpExchange, turns: Turns): Incoming {
  const parse = async (max: number): Promise<readonly object[]> => {
    let messages: readonly object[];
    try {
      const body = await exchange.body(method.kind === 'open' ? LOGIN_BYTES_MAX : BODY_BYTES_MAX);
      messages = await turns.decode(body.length, () => parseMessages(method.request, body, max));
    } catch (error) {
      throw hasCode(error, 'LIMIT_EXCEEDED') ? etcdError('tooLarge') : error;
    }
    exchange.memory.add(ITEM_BYTES * messages.length);
    return messages;
  };
  return {
    signal: () => exchange.signal,
    request: async () => (await parse(1))[0] as object,
    memory: exchange.memory,
    get unsentBytes() {
      return exchange.unsentBytes;
    },
    send: (message) => exchange.sendLine(lineOf(method, message), rowsBytes(message)),
    drained: () => exchange.drained(),
    async *requests() {
      yield* await parse(Number.POSITIVE_INFINITY);
    },
  };
}

function errorJson({ code, message }: EtcdError): object {
  return { error: message, message, code };
}

function streamErrorJson({ code, message, httpStatus }: EtcdError): object {
  return {
    error: {
      grpc_code: code,
      http_code: httpStatus,
      message,
      http_status: STATUS_CODES[httpStatus],
    },
  };
}
