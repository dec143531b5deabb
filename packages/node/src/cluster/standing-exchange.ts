import { type IncomingMessage, request as plainRequest } from 'node:http';
import { request as secureRequest } from 'node:https';
import {
  type HttpRoute,
  lookup,
  remoteOf,
  type TlsDialer,
  verifiedCertificate,
} from '@raftd/transport';
import { z } from 'zod';
import type { Peer, Standing } from './recovery-rules.js';

const PATH = '/peer/standing';
const BODY_BYTES_MAX = 64 * 1024;
const TIMEOUT_MS = 2_000;
/** No cluster starts at or above this token. */
const BASE_LIMIT = 2 ** 53 - 2 ** 40;
/** A cluster that starts just below `BASE_LIMIT` needs half a trillion grants to get here. */
const TOKEN_MAX = BASE_LIMIT + 2 ** 39;

const text = z.string().max(300);
const count = z.int().min(0);
const peer = { id: text, address: text };
const schema = z.object({
  ...peer,
  name: text,
  listed: z.array(z.object(peer)),
  peers: z.array(
    z.object({ ...peer, memberOf: text.optional(), isRemoved: z.boolean().optional() }),
  ),
  clusters: z.array(
    z.object({ cluster: text, token: count.max(TOKEN_MAX), revision: count, atMs: z.number() }),
  ),
  starts: z
    .array(
      z.object({
        cluster: text,
        id: text,
        incarnation: text,
        count,
        recent: z.array(text).min(1),
        atMs: z.number(),
      }),
    )
    .optional(),
  cluster: text.optional(),
  incarnation: text.optional(),
  pendingBase: count.lt(BASE_LIMIT).optional(),
  hasLeader: z.boolean(),
});

/** `older` is the answer of a release that does not have the route. */
export type Answer = Standing | 'older' | undefined;

/** Sends this node's standing to a peer, and resolves with the peer's. Never rejects. */
export async function exchange(
  to: Peer,
  own: Standing,
  dialer: TlsDialer | undefined,
): Promise<Answer> {
  const tls = dialer?.optionsFor(to.address, to.id);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const options = { ...tls, method: 'POST', agent: false, lookup, signal };
      const url = `${tls ? 'https' : 'http'}://${to.address}${PATH}`;
      const request = (tls ? secureRequest : plainRequest)(url, options, resolve);
      request.on('error', reject).end(JSON.stringify(own));
    });
    const theirs = await readStanding(response);
    return response.statusCode === 404 ? 'older' : theirs;
  } catch (error) {
    const isPlain = (error as NodeJS.ErrnoException).code === 'EPROTO';
    return isPlain && dialer?.isOptional ? exchange(to, own, undefined) : undefined;
  }
}

/**
 * Serves the other side of `exchange`, to the same callers as `/peer`. `answer` returns this node's
 * standing, and a function to call once that is sent.
 */
export function standingRoute(
  isMember: (id: string) => boolean,
  answer: (theirs: Standing) => readonly [Standing, () => void],
): HttpRoute {
  return (request, response) => {
    if (request.url !== PATH || request.method !== 'POST') return false;
    const send = (status: number, body: string): void =>
      void response.writeHead(status, { connection: 'close' }).end(body);
    void readStanding(request).then((theirs) => {
      if (theirs === undefined) return send(400, 'not the standing of a node\n');
      if (!isFromNode(request, theirs.id, isMember))
        return send(403, 'only a node may call this route\n');
      const [own, onSent] = answer(theirs);
      if (response.destroyed) return onSent();
      response.once('close', onSent);
      send(200, JSON.stringify(own));
    });
    return true;
  };
}

/** Browsers send an Origin header with every POST. */
function isFromNode(
  { headers, socket }: IncomingMessage,
  id: string,
  isMember: (id: string) => boolean,
): boolean {
  if (headers.origin !== undefined) return false;
  return (
    !('encrypted' in socket) || remoteOf('', verifiedCertificate(socket), isMember).node === id
  );
}

async function readStanding(message: IncomingMessage): Promise<Standing | undefined> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of message as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > BODY_BYTES_MAX) return undefined;
      chunks.push(chunk);
    }
    return schema.safeParse(JSON.parse(Buffer.concat(chunks).toString())).data;
  } catch {
    return undefined;
  }
}
