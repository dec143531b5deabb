import { RaftdError } from '@raftd/client';
import type { ErrorCode } from '@raftd/protocol';
import { presentedBy } from '@raftd/transport';
import type { BackendPool } from '../backend-pool.js';
import type { StreamCall } from '../call.js';
import { HttpExchange, type HttpHandler } from '../http-exchange.js';
import { BODY_BYTES_MAX, V1_SHAPE } from '../input-limits.js';
import { scanJson } from '../json-scan.js';
import { HANDLERS } from './handlers.js';
import { openApiDocument } from './openapi.js';
import { type Requests, SCHEMAS } from './schemas.js';

const STATUSES: Partial<Record<ErrorCode, number>> = {
  UNAUTHENTICATED: 401,
  PERMISSION_DENIED: 403,
  LIMIT_EXCEEDED: 413,
  TOO_MANY_REQUESTS: 429,
  TOO_MANY_CONNECTIONS: 429,
};

/** Serves raftd's own HTTP API for elections under `/v1`. */
export function serveV1(pool: BackendPool): HttpHandler {
  return async (request, response, path) => {
    const exchange = new HttpExchange(request, response, pool);
    const route = path.slice('/v1/'.length);
    if (route === 'openapi.json') return exchange.end(200, openApiDocument());
    const refusal = Object.hasOwn(SCHEMAS, route)
      ? exchange.refusal()
      : { status: 404, message: 'no such route; see /v1/openapi.json' };
    if (refusal !== undefined)
      return exchange.end(
        refusal.status,
        errorJson(new RaftdError('INVALID_ARGUMENT', refusal.message)),
      );
    try {
      const { memory } = exchange;
      const caller = await pool.node.options.identify(presentedBy(request));
      pool.admit(memory.connection, caller);
      const body = await exchange.body(BODY_BYTES_MAX);
      const stream = { memory, signal: () => exchange.signal, output: exchange };
      exchange.end(
        200,
        await pool.use(caller, (backend) =>
          handle(route as keyof Requests, { ...stream, backend }, body),
        ),
      );
    } catch (error) {
      if (exchange.signal.aborted) return;
      if (!(error instanceof RaftdError)) throw error;
      const status = statusOf(error);
      if (status === 401 && !response.headersSent) response.setHeader('www-authenticate', 'Bearer');
      exchange.end(status, errorJson(error));
    }
  };
}

function handle<Route extends keyof Requests>(
  route: Route,
  call: StreamCall,
  body: Buffer,
): Promise<object> {
  return HANDLERS[route](call, parseRequest(route, body));
}

/** @throws {RaftdError} */
export function parseRequest<Route extends keyof Requests>(
  route: Route,
  body: Buffer,
): Requests[Route] {
  scanJson(body, V1_SHAPE);
  let json: unknown;
  try {
    json = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(body));
  } catch {
    throw new RaftdError('INVALID_ARGUMENT', 'the body must be JSON in UTF-8');
  }
  const parsed = SCHEMAS[route].request.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new RaftdError(
    'INVALID_ARGUMENT',
    `${issue?.path.join('.') || 'the body'}: ${issue?.message}`,
  );
}

function statusOf(error: RaftdError): number {
  if (error.class === 'indeterminate') return 504;
  const isTemporary = error.retryable || error.code === 'CLIENT_CLOSED';
  return STATUSES[error.code] ?? (error.class === 'invalid' ? 400 : isTemporary ? 503 : 409);
}

function errorJson({ code, message, class: kind, retryable }: RaftdError): object {
  return { error: { code, message, class: kind, retryable } };
}
