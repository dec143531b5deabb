import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import { Agent } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { SecureContextOptions } from 'node:tls';
import { send, sendAsset, sendJson } from '@raftd/dashboard';
import { browserRefusal } from '@raftd/transport';
import type { NodeFaults } from './node-faults.js';
import { WORKER_IDS, type Workers } from './workers.js';

const ASSETS = new URL('assets/', import.meta.url);
const NODE_TIMEOUT_MS = 2_000;

export interface PlaygroundParts {
  readonly nodes: NodeFaults;
  readonly workers: Workers;
  /** If this port is in use, a free one is chosen. */
  readonly port: number;
  /** The client certificate for a secure cluster. */
  readonly tls: SecureContextOptions | undefined;
}

/** Serves the dashboard with the playground's controls on loopback. Returns its URL. */
export async function servePlayground(parts: PlaygroundParts): Promise<string> {
  const { nodes, workers, tls } = parts;
  // The page reads a secure cluster as its administrator, so its URL must be a secret.
  const base = tls === undefined ? '' : `/${randomBytes(16).toString('hex')}`;
  const agent = tls && new Agent({ ...tls, keepAlive: true });
  const actions = actionsOf(parts);
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const refusal = browserRefusal(request, () => false);
    if (refusal !== undefined) return send(response, 403, 'open the URL that npm start printed\n');
    if (!request.url?.startsWith(`${base}/`)) return send(response, 404, 'not found\n');
    const url = request.url.slice(base.length);
    const [path = ''] = url.split('?');
    const action = actions.get(path);
    if (action !== undefined) {
      if (request.method !== 'POST') return send(response, 405, 'use POST\n');
      await action();
    }
    if (action !== undefined || path === '/api/playground') {
      return sendJson(response, { nodes: nodes.list(), ...workers.view() });
    }
    if (path.startsWith('/api/')) return forward(nodes, agent, url, response);
    return sendAsset(response, path, ASSETS);
  };
  const server = createServer((request, response) => {
    serve(request, response).catch((error: Error) => send(response, 500, error.message));
  });
  const listen = (port: number) => once(server.listen(port, '127.0.0.1'), 'listening');
  await listen(parts.port).catch(() => listen(0));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}/`;
}

function actionsOf({ nodes, workers }: PlaygroundParts): ReadonlyMap<string, () => unknown> {
  const actions = new Map<string, () => unknown>();
  const add = (path: string, action: () => unknown) =>
    actions.set(`/api/playground/${path}`, action);
  add('fencing/on', () => workers.setFencing(true));
  add('fencing/off', () => workers.setFencing(false));
  for (const id of WORKER_IDS) {
    add(`${id}/freeze`, () => workers.freeze(id));
    add(`${id}/restore`, () => workers.restore(id));
  }
  for (const { id } of nodes.list()) {
    add(`${id}/kill`, () => nodes.set(id, 'killed'));
    add(`${id}/freeze`, () => nodes.set(id, 'frozen'));
    add(`${id}/partition`, () => nodes.set(id, 'partitioned'));
    add(`${id}/restore`, () => nodes.set(id, 'running'));
  }
  return actions;
}

/**
 * Forwards an API request to the nodes in turn until one answers, so that the page survives the
 * loss of any node.
 */
async function forward(
  nodes: NodeFaults,
  agent: Agent | undefined,
  path: string,
  response: ServerResponse,
): Promise<void> {
  const inState = (wanted: string) => nodes.list().filter(({ state }) => state === wanted);
  let refusal: { status: number; body: Uint8Array } | undefined;
  for (const { address } of ['running', 'partitioned', 'starting'].flatMap(inState)) {
    try {
      const options = { agent, path, signal: AbortSignal.timeout(NODE_TIMEOUT_MS) };
      const answer = await new Promise<IncomingMessage>((resolve, reject) => {
        get(`${agent ? 'https' : 'http'}://${address}`, options, resolve).on('error', reject);
      });
      const status = answer.statusCode ?? 502;
      const body = await buffer(answer);
      if (status === 200) return send(response, status, body, 'application/json');
      if (status === 400 || status === 404) return send(response, status, body);
      // A node that has just restarted may not have the state or know the users yet.
      refusal ??= { status, body };
    } catch {
      // Try the next node.
    }
  }
  send(response, refusal?.status ?? 503, refusal?.body ?? 'no node answers\n');
}
