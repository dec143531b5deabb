import type { Bytes, KeyRange } from '../keys/keys.js';
import type {
  DeleteRangeResult,
  DeleteResult,
  PutOptions,
  PutResult,
  WriteOptions,
} from '../keys/kv.js';
import type { Txn, TxnResult } from '../keys/txn.js';

/**
 * Write methods that commit only while this leadership is current, and fail with FENCED otherwise.
 * A `run()` callback that was told to stop can still use these methods until it finishes.
 */
export interface LeadershipGuard {
  put(key: Bytes, value: Bytes, options?: PutOptions): Promise<PutResult>;
  delete(key: Bytes, options?: WriteOptions): Promise<DeleteResult>;
  deleteRange(range: KeyRange, options?: WriteOptions): Promise<DeleteRangeResult>;
  txn(asked: Txn, options?: WriteOptions): Promise<TxnResult>;
}
