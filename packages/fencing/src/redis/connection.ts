export type Bytes = string | Buffer;

/** What the guard needs from a Redis driver. */
export interface Connection {
  /**
   * Returns the prefix that the driver puts before every key. `key` must be a key that the user's
   * ACL allows, because a node-redis pool finds its prefix by sending that key to the server.
   */
  keyPrefix(key: string): Bytes | Promise<Bytes>;
  /**
   * Sends a command at most once, and never after the returned promise has been rejected. Does not
   * apply `keyPrefix`. Bulk strings in the reply are Buffers.
   */
  sendOnce(name: string, args: Bytes[]): Promise<unknown>;
  /** Whether an error of `sendOnce` proves that the command was refused or never sent. */
  isDefinite(error: Error): boolean;
}
