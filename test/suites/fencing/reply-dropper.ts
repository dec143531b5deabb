import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

/** A TCP proxy that can close a connection after the server has executed a request. */
export async function startReplyDropper(target: string) {
  let pattern: RegExp | undefined;
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({
      host: '127.0.0.1',
      port: Number(new URL(target).port),
      noDelay: true,
    });
    let drop = false;
    const close = () => [client, upstream].forEach((socket) => socket.destroy());
    for (const socket of [client, upstream]) socket.on('error', close).on('close', close);
    client.on('data', (data) => {
      if (pattern?.test(data.toString())) [drop, pattern] = [true, undefined];
      upstream.write(data);
    });
    upstream.on('data', (data) => (drop ? close() : client.write(data)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(target);
  url.port = String((server.address() as AddressInfo).port);
  return {
    url: url.href,
    dropReplyTo: (request: RegExp) => void (pattern = request),
    close: () => void server.close(),
  };
}
