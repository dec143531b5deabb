export type Bytes = string | Buffer;

/** What the guard needs from a Redis driver. */
export interface Connection {
  /** What the driver puts before every key. `key` is one that the user's ACL allows. */
  keyPrefix(key: string): Bytes | Promise<Bytes>;
  /**
   * Sends a command at most once, and never after the returned promise has been rejected. Does not
   * apply `keyPrefix`. Bulk strings in the reply are Buffers.
   */
  sendOnce(name: string, args: Bytes[]): Promise<unknown>;
  /** Whether an error of `sendOnce` proves that the command was refused or never sent. */
  isDefinite(error: Error): boolean;
}
