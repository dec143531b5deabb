import type { Bytes, Connection } from './connection.js';

interface Client {
  /** Both a client and a pool have the configured prefix here. Only a client has `options`. */
  readonly _keyPrefix?: Bytes;
  readonly options?: { readonly keyPrefix?: Bytes; readonly legacyMode?: boolean };
  sendCommand(args: Bytes[], options: object): Promise<unknown>;
}

const BULK_STRING = '$'.charCodeAt(0);
/** Version 4 reads `returnBuffers`, and later versions read `typeMapping`. */
const AS_BUFFERS = { returnBuffers: true, typeMapping: { [BULK_STRING]: Buffer } };

/** A server's error starts with an upper-case code. The other two are raised before sending. */
const DEFINITE = /^(?:[A-Z]+ |The client is (?:closed|offline)$)/;

/** A node-redis client rejects its unanswered commands when the connection closes. */
export function nodeRedisConnection(redis: object): Connection {
  const client = redis as Client;
  if (client.options?.legacyMode === true) {
    throw new TypeError('the Redis guard does not support legacyMode: pass client.v4');
  }
  return {
    keyPrefix: client.options?.keyPrefix ?? client._keyPrefix ?? '',
    sendOnce: async (name, args) => await client.sendCommand([name, ...args], AS_BUFFERS),
    isDefinite: (error) => DEFINITE.test(error.message),
  };
}
