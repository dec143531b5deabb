/**
 * One connected client of a system under test. The drivers for etcd and ZooKeeper lack the optional
 * methods, because the Go load generator runs those workloads.
 */
export interface Driver {
  put(key: string, value: Uint8Array): Promise<unknown>;
  /** Resolves to undefined if the key is missing. */
  get(key: string): Promise<Uint8Array | undefined>;
  /** Reads from the memory of one node, which may be stale. */
  getLocal?(key: string): Promise<unknown>;
  /** Returns a function that acquires a lock and resolves to its release function. */
  locker?(reusesLease: boolean): (name: string) => Promise<() => Promise<void>>;
  /** Runs an empty body under a lock. */
  runLocked?(name: string): Promise<unknown>;
  /** Grants a lease and returns a function that renews it. */
  lease?(): Promise<() => Promise<unknown>>;
  watch?(key: string, onChange: () => void): Promise<unknown>;
  close(): Promise<void>;
}
