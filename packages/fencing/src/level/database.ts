/**
 * One write of a batch, as `level` takes it. Keys and values are whatever the encodings of the
 * database, the sublevel or the operation accept.
 */
export type FenceOperation =
  | (OperationOptions & { readonly type: 'put'; readonly key: unknown; readonly value: unknown })
  | (OperationOptions & { readonly type: 'del'; readonly key: unknown });

interface OperationOptions {
  /** The sublevel that the key belongs to, if it is not the database itself. */
  readonly sublevel?: { readonly prefix: string } | undefined;
  readonly keyEncoding?: string | object | undefined;
  readonly valueEncoding?: string | object | undefined;
}

/**
 * The part of the `level` or `classic-level` API that this package uses. No other database object
 * may have the same directory open. A batch written with `sync` must be on disk when its promise
 * resolves.
 */
export interface LevelLike {
  /** The root database, if this is a sublevel of one. */
  readonly db?: object | undefined;
  get(
    key: string,
    options: { keyEncoding: 'utf8'; valueEncoding: 'utf8' },
  ): Promise<string | undefined>;
  batch(operations: FenceOperation[], options: { sync: boolean }): Promise<unknown>;
}
