import zookeeper from 'node-zookeeper-client';

import type { Driver } from './driver.js';

const CONNECT_TIMEOUT_MS = 5_000;

export async function connectZooKeeper(addresses: readonly string[]): Promise<Driver> {
  const client = zookeeper.createClient(addresses.join(','));
  await new Promise<void>((resolve, reject) => {
    const fail = (): void => {
      client.close();
      reject(new Error(`ZooKeeper at ${addresses.join()} gave no session`));
    };
    const timer = setTimeout(fail, CONNECT_TIMEOUT_MS);
    client.once('connected', () => {
      clearTimeout(timer);
      resolve();
    });
    client.connect();
  });
  return {
    put: (key, value) =>
      new Promise<void>((resolve, reject) => {
        const data = Buffer.from(value.buffer, value.byteOffset, value.length);
        const done = (error: unknown): void => (error ? reject(failure(error)) : resolve());
        client.setData(key, data, (error) => {
          if (isMissing(error)) client.create(key, data, done);
          else done(error);
        });
      }),
    get: (key) =>
      new Promise((resolve, reject) => {
        client.getData(key, (error, data) => {
          if (!error || isMissing(error)) resolve(data);
          else reject(failure(error));
        });
      }),
    close: () => Promise.resolve(client.close()),
  };
}

function isMissing(error: unknown): boolean {
  return error instanceof zookeeper.Exception && error.getCode() === zookeeper.Exception.NO_NODE;
}

function failure(cause: unknown): Error {
  return new Error('a ZooKeeper request failed', { cause });
}
