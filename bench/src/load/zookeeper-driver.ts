import zookeeper from 'node-zookeeper-client';

import type { Driver } from './driver.js';

/** With `hasNewKeys`, a put creates its key without trying to update it first. */
export async function connectZooKeeper(
  addresses: readonly string[],
  { hasNewKeys = false }: { hasNewKeys?: boolean } = {},
): Promise<Driver> {
  const client = zookeeper.createClient(addresses.join(','), { spinDelay: 10 });
  await new Promise<void>((resolve) => client.once('connected', resolve).connect());
  return {
    put: (key, value) =>
      new Promise<void>((resolve, reject) => {
        const data = Buffer.from(value.buffer, value.byteOffset, value.length);
        const done = (error: unknown): void => (error ? reject(failure(error)) : resolve());
        if (hasNewKeys) return client.create(key, data, done);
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
    close: () => {
      // The library throws from a socket handler if it is closed while it connects.
      if (client.getState() === zookeeper.State.SYNC_CONNECTED) client.close();
      else client.once('connected', () => client.close());
      return Promise.resolve();
    },
  };
}

function isMissing(error: unknown): boolean {
  return error instanceof zookeeper.Exception && error.getCode() === zookeeper.Exception.NO_NODE;
}

function failure(cause: unknown): Error {
  return new Error('a ZooKeeper request failed', { cause });
}
