// Loaded into nodes and clients. It stands in for the DNS and the delays of one site, and
// reads them for each connection from the file in `SITE_NETWORK`.

import { readFileSync } from 'node:fs';
import { ServerResponse } from 'node:http';
import { Socket } from 'node:net';

export interface Network {
  /** By the port that a node dials, the port that it gets. */
  readonly routes: Readonly<Record<string, number>>;
  /** How late the node's answers to `/peer/standing` are. */
  readonly delayMs: number;
}

type Method = (this: unknown, ...args: unknown[]) => unknown;

function network(): Network {
  const path = process.env['SITE_NETWORK'];
  if (path === undefined) return { routes: {}, delayMs: 0 };
  return JSON.parse(readFileSync(path, 'utf8')) as Network;
}

const socket = Socket.prototype as unknown as { connect: Method };
const { connect } = socket;
socket.connect = function (...args) {
  const options = args.flat()[0] as { port?: number | string };
  const port = network().routes[String(options.port)];
  if (port !== undefined) options.port = port;
  return connect.apply(this, args);
};

const response = ServerResponse.prototype as unknown as { end: Method };
const { end } = response;
response.end = function (...args) {
  const delayMs = (this as ServerResponse).req.url === '/peer/standing' ? network().delayMs : 0;
  if (delayMs === 0) return end.apply(this, args);
  setTimeout(() => end.apply(this, args), delayMs);
  return this;
};
