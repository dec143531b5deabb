// The types of decoded etcd protobuf messages. Every field outside a oneof is present, and enums
// are numbers.

/** A 64-bit integer in decimal. */
export type Int64 = string;

/** One key or a range of keys, as the etcd API writes it. */
export interface Keys {
  readonly key: Buffer;
  /** The exclusive end. It is empty for a single key, and one zero byte for a range without end. */
  readonly range_end: Buffer;
}

export interface EtcdPermission extends Keys {
  /** 0 for read, 1 for write, and 2 for both. */
  readonly permType: number;
}

export interface RangeRequest extends Keys {
  readonly limit: Int64;
  readonly revision: Int64;
  readonly sort_order: number;
  readonly sort_target: number;
  readonly serializable: boolean;
  readonly keys_only: boolean;
  readonly count_only: boolean;
  readonly min_mod_revision: Int64;
  readonly max_mod_revision: Int64;
  readonly min_create_revision: Int64;
  readonly max_create_revision: Int64;
}

export interface PutRequest {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly lease: Int64;
  readonly prev_kv: boolean;
  readonly ignore_value: boolean;
  readonly ignore_lease: boolean;
}

export interface DeleteRangeRequest extends Keys {
  readonly prev_kv: boolean;
}

export interface Compare extends Keys {
  /** The operator: 0 for equal, 1 for greater, 2 for less, and 3 for not equal. */
  readonly result: number;
  /** Which of the five fields below is compared, counted from 0. */
  readonly target: number;
  readonly version?: Int64;
  readonly create_revision?: Int64;
  readonly mod_revision?: Int64;
  readonly value?: Buffer;
  readonly lease?: Int64;
}

export interface RequestOp {
  readonly request_range?: RangeRequest;
  readonly request_put?: PutRequest;
  readonly request_delete_range?: DeleteRangeRequest;
  readonly request_txn?: TxnRequest;
}

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

export interface WatchCreateRequest extends Keys {
  readonly start_revision: Int64;
  readonly progress_notify: boolean;
  readonly filters: readonly number[];
  readonly prev_kv: boolean;
  readonly watch_id: Int64;
  readonly fragment: boolean;
}

export interface WatchRequest {
  readonly create_request?: WatchCreateRequest;
  readonly cancel_request?: { readonly watch_id: Int64 };
  readonly progress_request?: object;
}
