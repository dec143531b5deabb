// Preloaded into a node, to give it the faults that the file in SICK_NODES names by port.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';

const PACKET_BYTES = 1_400;
const SLOW_PACKET_MS = 20;
const LOW_BYTES = 300 * 2 ** 20;

const { SICK_NODES: file = '', SICK_PORT: ownPort = '' } = process.env;

function has(fault: string, ...ports: readonly (string | number | undefined)[]): boolean {
  const faults = JSON.parse(fs.readFileSync(file, 'utf8')) as Record<string, string>;
  return ports.some((port) => faults[port ?? ''] === fault);
}

const { statfs } = fs;
Reflect.set(fs, 'statfs', (path: string, done: (error: unknown, stats: fs.StatsFs) => void) => {
  statfs(path, (error, stats) => {
    if (error === null && has('low disk', ownPort)) stats.bavail = LOW_BYTES / stats.bsize;
    done(error, stats);
  });
});
syncBuiltinESMExports();

// A node dials only its peers.
const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
  connect.apply(this, args);
  const write = this.write.bind(this) as (...args: unknown[]) => boolean;
  const waiting: Buffer[] = [];
  const drip = (): void => {
    write(waiting.shift());
    if (waiting.length > 0) setTimeout(drip, SLOW_PACKET_MS);
  };
  let isBlocked = has('no new connections', ownPort);
  this.write = (data: string | Uint8Array, ...rest: unknown[]): boolean => {
    const isLarge = data.length > PACKET_BYTES;
    isBlocked ||= isLarge && has('small messages', ownPort, this.remotePort);
    if (isBlocked) return true;
    if (waiting.length === 0) {
      if (!isLarge || !has('slow link', ownPort)) return write(data, ...rest);
      setTimeout(drip, SLOW_PACKET_MS);
    }
    const last = waiting.length > 0 ? waiting.splice(-1) : [];
    const bytes = Buffer.concat([...last, Buffer.from(data)]);
    for (let at = 0; at < bytes.length; at += PACKET_BYTES)
      waiting.push(bytes.subarray(at, at + PACKET_BYTES));
    return true;
  };
  return this;
};
