import type { ByteString } from '../types.js';
import type { EtcdOperation, EtcdTxn, KeyRange } from './types.js';

/** A key range that a transaction may access, and whether it may read or write the range. */
export interface KeyAccess extends KeyRange {
  readonly reads: boolean;
  readonly writes: boolean;
}

/** Returns the operation and, for a transaction, all operations nested in either branch. */
export function etcdOperations(operation: EtcdOperation): readonly EtcdOperation[] {
  if (operation.type !== 'txn') return [operation];
  return [operation, ...[...operation.success, ...operation.failure].flatMap(etcdOperations)];
}

/** Every range that a transaction may read or write, whichever branches run. */
export function etcdAccesses(txn: EtcdTxn): readonly KeyAccess[] {
  const read = ({ start, end }: KeyRange): KeyAccess => ({
    start,
    end,
    reads: true,
    writes: false,
  });
  return etcdOperations(txn).flatMap((operation) => {
    if (operation.type === 'txn') return operation.compares.map(read);
    if (operation.type === 'range') return read(operation);
    const { start, end } =
      operation.type === 'put'
        ? { start: operation.key, end: `${operation.key}\0` as ByteString }
        : operation;
    return { start, end, reads: operation.previous, writes: true };
  });
}
