// Runs raftd for the playground. A partition is simulated by closing this process's outgoing
// connections to the ports that the launcher lists for it. That needs no firewall or root access,
// and works with TLS.

import { readFileSync, watchFile } from 'node:fs';
import { Socket } from 'node:net';

const file = process.env['PLAYGROUND_PARTITIONS'] ?? '';
const id = process.argv[process.argv.indexOf('--id') + 1] ?? '';
const outgoing = new Set<Socket>();
let blockedPorts: readonly number[] = [];

function closeBlocked(): void {
  for (const socket of outgoing) {
    if (blockedPorts.includes(socket.remotePort ?? 0)) socket.destroy(new Error('partitioned'));
  }
}

function reload(): void {
  blockedPorts = (JSON.parse(readFileSync(file, 'utf8')) as Record<string, number[]>)[id] ?? [];
  closeBlocked();
}

Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket: Socket, args) {
    outgoing.add(socket);
    socket.once('close', () => outgoing.delete(socket));
    // Deferred, because TLS starts its handshake in a later listener of the same event.
    socket.once('connect', () => process.nextTick(closeBlocked));
    return Reflect.apply(connect, socket, args) as unknown;
  },
});

reload();
watchFile(file, { interval: 100, persistent: false }, (stats) => stats.isFile() && reload());
await import(new URL('../bin/raftd.js', import.meta.resolve('@raftd/cli')).href);
