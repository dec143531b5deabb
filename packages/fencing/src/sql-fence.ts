import { BaseFence, checkOptionNames, type FenceOptions } from './base-fence.js';
import { FenceError } from './fence-error.js';
import type { GrantSource } from './grant-source.js';
import type { TakeoverOptions } from './takeover.js';

export interface SqlFenceOptions extends FenceOptions, TakeoverOptions {
  /**
   * The database server closes a connection that is idle for this long inside `write`, so that a
   * paused leader cannot block its successor. Default: 10,000. Use 0 for the server's own setting.
   */
  readonly idleTimeoutMs?: number;
}

const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/** The base class for the fencing token checks in PostgreSQL and MySQL. */
export abstract class SqlFence extends BaseFence {
  protected readonly idleTimeoutMs: number;
  #installed: Promise<void> | undefined;

  constructor(options: SqlFenceOptions) {
    super(options);
    checkOptionNames(options, 'idleTimeoutMs');
    const { idleTimeoutMs = 10_000 } = options;
    if (!Number.isInteger(idleTimeoutMs) || idleTimeoutMs < 0 || idleTimeoutMs > MAX_TIMEOUT_MS) {
      throw new RangeError(`idleTimeoutMs must be an integer from 0 to ${MAX_TIMEOUT_MS}`);
    }
    this.idleTimeoutMs = idleTimeoutMs;
  }

  abstract write(source: GrantSource, work: () => void): Promise<void>;

  /** Stores the token, so that older tokens are refused. A new leader calls this before reading. */
  async raise(source: GrantSource): Promise<void> {
    await this.write(source, () => undefined);
  }

  /** Creates the fence table if it is missing. Other methods, except `check`, call this first. */
  install(): Promise<void> {
    this.#installed ??= this.createSchema().catch((error: unknown) => {
      this.#installed = undefined;
      throw error;
    });
    return this.#installed;
  }

  protected abstract createSchema(): Promise<void>;
}

const USAGE_ERRORS = {
  inTransaction: 'the connection is already in a transaction: use check(grant, connection)',
  noTransaction: 'check() needs a connection with an open transaction: begin one, or use write()',
  notInstalled: 'table raftd_fence is missing: call install() or raise() before the transaction',
};

export function usageError(kind: 'inTransaction' | 'noTransaction' | 'notInstalled'): FenceError {
  return new FenceError('INVALID_OPERATION', USAGE_ERRORS[kind]);
}
