import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { SUBPROTOCOL } from '@raftd/protocol';
import type { HttpRoute } from './gateway.js';

export function pathOf(request: IncomingMessage): string {
  const url = request.url ?? '/';
  const query = url.indexOf('?');
  return query < 0 ? url : url.slice(0, query);
}

/** The paths of the health probes. */
export const PROBES: readonly string[] = ['/livez', '/readyz', '/health'];

/**
 * Whether the path accepts WebSocket upgrades. Any path that ends in `/client` does, because a
 * reverse proxy may leave its own prefix in the path.
 */
function isUpgradePath(path: string): boolean {
  return path === '/peer' || path.endsWith('/client');
}

interface HttpRefusal {
  readonly status: number;
  readonly text: string;
}

/** Returns the HTTP error for an upgrade with a wrong path, origin or subprotocol, if any. */
export function upgradeRefusal(request: IncomingMessage, path: string): HttpRefusal | undefined {
  if (!isUpgradePath(path))
    return { status: 404, text: 'not found: the WebSocket paths are /peer and /client' };
  // Reject requests with an Origin header, so that a web page cannot reach a local node. Browsers
  // send that header, but nodes and clients do not. WebSocket version 8, which `ws` accepts, calls
  // it Sec-WebSocket-Origin.
  if ((request.headers.origin ?? request.headers['sec-websocket-origin']) !== undefined) {
    return { status: 403, text: 'WebSocket connections from browsers are not allowed' };
  }
  const offered = String(request.headers['sec-websocket-protocol'] ?? '').split(',');
  if (!offered.some((subprotocol) => subprotocol.trim() === SUBPROTOCOL)) {
    return { status: 426, text: `the WebSocket subprotocol ${SUBPROTOCOL} is required` };
  }
  return undefined;
}

/** Answers a request that is not a WebSocket upgrade. */
export function answerHttp(
  request: IncomingMessage,
  response: ServerResponse,
  notReady: (() => string | undefined) | undefined,
): void {
  const path = pathOf(request);
  const send = (status: number, body: string, headers: Record<string, string> = {}): void => {
    const plain = { 'content-type': 'text/plain; charset=utf-8', connection: 'close' };
    response.writeHead(status, { ...plain, ...headers }).end(`${body}\n`);
  };
  if (isUpgradePath(path)) {
    return send(426, `upgrade to WebSocket, subprotocol ${SUBPROTOCOL}`, { upgrade: 'websocket' });
  }
  if (notReady === undefined || !PROBES.includes(path)) return send(404, 'not found');
  // As in etcd, `serializable` asks about this process only, not about the cluster.
  const isLiveness =
    path === '/livez' || /^\/health\?(.*&)?serializable=true(&|$)/.test(request.url ?? '');
  const reason = isLiveness ? undefined : notReady();
  const status = reason === undefined ? 200 : 503;
  if (path !== '/health') return send(status, reason ?? 'ok');
  const health = JSON.stringify({ health: String(reason === undefined), reason: reason ?? '' });
  send(status, health, { 'content-type': 'application/json' });
}

/**
 * Serves `/readyz?verbose`. `read` maps each check's name to the reason why it fails, or to
 * undefined if it passes.
 */
export function verboseReadiness(
  read: () => Readonly<Record<string, string | undefined>>,
): HttpRoute {
  return (request, response) => {
    if (!/^\/readyz\?(.*&)?verbose($|[=&])/.test(request.url ?? '')) return false;
    const checks = Object.entries(read());
    const isReady = checks.every(([, reason]) => reason === undefined);
    const lines = checks.map(([name, reason]) =>
      reason === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${reason}\n`,
    );
    response.writeHead(isReady ? 200 : 503, { 'content-type': 'text/plain; charset=utf-8' });
    response.end(`${lines.join('')}${isReady ? 'ok' : 'not ready'}\n`);
    return true;
  };
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  408: 'Request Timeout',
  426: 'Upgrade Required',
  431: 'Request Header Fields Too Large',
  503: 'Service Unavailable',
};

const END_TIMEOUT_MS = 3_000;

/** Writes a plain-text HTTP response directly to the socket, and closes it. */
export function endWith(
  socket: Duplex,
  status: number,
  text: string,
  headers: readonly string[] = [],
): void {
  if (!socket.writable) {
    socket.destroy();
    return;
  }
  const body = `${text}\n`;
  // The write never finishes if the client has stopped reading.
  const timer = setTimeout(() => socket.destroy(), END_TIMEOUT_MS).unref();
  socket.once('finish', () => socket.destroy()).once('close', () => clearTimeout(timer));
  socket.end(
    `HTTP/1.1 ${status} ${STATUS_TEXTS[status] ?? ''}\r\nConnection: close\r\n` +
      headers.map((header) => `${header}\r\n`).join('') +
      'Content-Type: text/plain; charset=utf-8\r\n' +
      `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
  );
}
