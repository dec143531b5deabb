import { Level } from 'level';
import { pack, unpack } from 'msgpackr';
import { type WebSocket, WebSocketServer } from 'ws';

import { connectFloor } from '../load/floor-driver.js';

// Writes each batch of requests as one synced record. The primary also sends the record to its
// replicas, and replies once it is on its own disk and on one replica's.

const [port = '', ...replicaPorts] = process.argv.slice(2);
const replicas = await Promise.all(replicaPorts.map((to) => connectFloor([`127.0.0.1:${to}`])));
const database = new Level<string, Uint8Array>(port, { valueEncoding: 'view', compression: false });
let queue: { socket: WebSocket; frame: Buffer }[] = [];
let isWriting = false;
let sequence = 0;

async function drain(): Promise<void> {
  isWriting = true;
  while (queue.length > 0) {
    const batch = queue;
    queue = [];
    sequence += 1;
    const key = String(sequence).padStart(12, '0');
    const record = Buffer.concat(batch.map(({ frame }) => frame));
    const copies = replicas.map((replica) => replica.put(key, record));
    await database.put(key, record, { sync: true });
    if (copies.length > 0) await Promise.race(copies);
    for (const { socket, frame } of batch) {
      socket.send(pack((unpack(frame) as [id: number][]).map(([id]) => [id])));
    }
  }
  isWriting = false;
}

new WebSocketServer({ port: Number(port), host: '127.0.0.1' }).on('connection', (socket) => {
  socket.on('message', (frame: Buffer) => {
    queue.push({ socket, frame });
    if (!isWriting) void drain();
  });
});
