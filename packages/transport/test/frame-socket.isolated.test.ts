import { once } from 'node:events';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type AddressInfo, WebSocketServer } from 'ws';
import { FrameSocket } from '../src/sockets/frame-socket.js';
import { NamedCloseSocket, zeroMask } from '../src/sockets/web-socket.js';

const SIZES = [0, 1, 125, 126, 127, 4_000, 4_001, 3, 65_535, 65_536, 300];
const ignore = () => undefined;

it.each([true, false])(
  'sends every size in order both ways (zero mask: %s)',
  async (hasZeroMask) => {
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0, WebSocket: NamedCloseSocket });
    await once(server, 'listening');
    const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const socket = new NamedCloseSocket(url, hasZeroMask ? { generateMask: zeroMask } : {});
    onTestFinished(() => {
      socket.terminate();
      server.close();
    });
    const common = {
      timers: { after: () => ignore, defer: ignore },
      closeTimeoutMs: 1,
      goodbye: undefined,
      onOpen: ignore,
      onBeat: ignore,
      onClosed: ignore,
    };
    const received: string[] = [];
    const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
    const onBytes = (bytes: Uint8Array) => received.push(hex(bytes));
    const dialed = new FrameSocket({ ...common, socket, hasZeroMask, onBytes });
    const [[accepted, { socket: stream }]] = await Promise.all([
      once(server, 'connection'),
      once(socket, 'open'),
    ]);
    const write = vi.spyOn(stream, 'write');
    const echo: FrameSocket = new FrameSocket({
      ...common,
      socket: accepted,
      stream,
      onBytes: (bytes) => echo.send(bytes),
    });
    const messages = SIZES.map((size) => Buffer.alloc(size, `size ${size}`));
    for (const message of messages) dialed.send(message);
    await expect.poll(() => received.length).toBe(SIZES.length);
    expect(received).toEqual(messages.map(hex));
    // A small message takes one write, and a large one two.
    expect(write).toHaveBeenCalledTimes(SIZES.length + SIZES.filter((size) => size > 4_000).length);
  },
);
