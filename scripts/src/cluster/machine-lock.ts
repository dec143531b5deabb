import { createSocket } from 'node:dgram';

/**
 * Takes a lock that all processes of this machine share, or returns undefined if it is taken. The
 * lock is a bound UDP port on loopback, so the kernel releases it however the process ends.
 */
export function tryMachineLock(port: number): Promise<Disposable | undefined> {
  const socket = createSocket('udp4').unref();
  return new Promise((resolve, reject) => {
    socket.once('error', (error: NodeJS.ErrnoException) => {
      socket.close();
      if (error.code === 'EADDRINUSE') resolve(undefined);
      else reject(error);
    });
    socket.bind(port, '127.0.0.1', () => resolve({ [Symbol.dispose]: () => void socket.close() }));
  });
}
