const owned = new WeakSet<object>();

/**
 * Marks a body or transaction that the client itself passes to its public methods. Such a body
 * calls `raiseFirst` before each piece of the program's work, and leaves nothing behind when it
 * returns. Such a transaction is no write of a job.
 */
export function asOwn<T extends object>(value: T): T {
  owned.add(value);
  return value;
}

export function isOwn(value: object): boolean {
  return owned.has(value);
}
