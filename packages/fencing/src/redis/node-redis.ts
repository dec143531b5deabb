import { isUtf8 } from 'node:buffer';
import type { Bytes, Connection } from './connection.js';

interface Client {
  /** The client's options. A pool does not have them. */
  readonly options?: { readonly keyPrefix?: Bytes; readonly legacyMode?: boolean };
  eval(script: string, options: { readonly keys: string[] }): Promise<unknown>;
  sendCommand(args: Bytes[], options: object): Promise<unknown>;
}

const BULK_STRING = '$'.charCodeAt(0);
/** Version 4 reads `returnBuffers`, and later versions read `typeMapping`. */
const AS_BUFFERS = { returnBuffers: true, typeMapping: { [BULK_STRING]: Buffer } };

/**
 * Matches errors with a known outcome: those of the server, which start with an upper-case code,
 * and two that the client raises before it sends.
 */
const DEFINITE = /^(?:[A-Z]+ |The client is (?:closed|offline)$)/;

/**
 * Adapts a node-redis client or pool. Nothing has to prevent resending, because node-redis rejects
 * its unanswered commands when the connection closes.
 */
export function nodeRedisConnection(redis: object): Connection {
  const client = redis as Client;
  if (client.options?.legacyMode === true) {
    throw new TypeError('the Redis guard does not support legacyMode: pass client.v4');
  }
  let asked: Promise<Bytes> | undefined;
  return {
    keyPrefix(key) {
      if (client.options !== undefined) return client.options.keyPrefix ?? '';
      asked ??= askForPrefix(client, key).catch((error: unknown) => {
        asked = undefined;
        throw error;
      });
      return asked;
    },
    sendOnce: async (name, args) => await client.sendCommand([name, ...args], AS_BUFFERS),
    isDefinite: (error) => DEFINITE.test(error.message),
  };
}

/** Finds a pool's key prefix, which the pool hides, by asking the server to echo a key. */
async function askForPrefix(pool: Client, key: string): Promise<Bytes> {
  const bytes = await pool.eval('return {string.byte(KEYS[1], 1, -1)}', { keys: [key] });
  const prefix = Buffer.from(bytes as number[]).subarray(0, -Buffer.byteLength(key));
  return isUtf8(prefix) ? prefix.toString() : prefix;
}
