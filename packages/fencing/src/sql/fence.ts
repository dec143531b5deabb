import { BaseFence, checkOptionNames, type FenceOptions } from '../base-fence.js';
import type { GrantSource } from '../grant-source.js';
import { parseTakeoverAfterMs, type TakeoverOptions } from '../takeover.js';

export interface SqlFenceOptions extends FenceOptions, TakeoverOptions {
  /**
   * The database server closes a connection that is idle for this long inside `write`, so that a
   * paused leader does not keep its locks. Default: 10,000. Use 0 for the server's own setting.
   */
  readonly idleTimeoutMs?: number;
}

const ISOLATION_LEVELS = ['read committed', 'repeatable read', 'serializable'] as const;

export interface WriteOptions {
  /** The isolation level of the transaction. Default: the connection's. */
  readonly isolation?: (typeof ISOLATION_LEVELS)[number] | undefined;
}

const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/** The base class for the fencing token checks in PostgreSQL and MySQL. */
export abstract class SqlFence extends BaseFence {
  protected readonly idleTimeoutMs: number;
  protected readonly takeoverAfterMs: number;
  #installing: Promise<void> | undefined;
  #isInstalled = false;

  constructor(options: SqlFenceOptions, ...extraOptions: string[]) {
    super(options);
    checkOptionNames(options, 'idleTimeoutMs', 'takeoverAfterMs', ...extraOptions);
    const { idleTimeoutMs = 10_000 } = options;
    if (!Number.isInteger(idleTimeoutMs) || idleTimeoutMs < 0 || idleTimeoutMs > MAX_TIMEOUT_MS) {
      throw new RangeError(`idleTimeoutMs must be an integer from 0 to ${MAX_TIMEOUT_MS}`);
    }
    this.idleTimeoutMs = idleTimeoutMs;
    this.takeoverAfterMs = parseTakeoverAfterMs(options);
  }

  abstract write(source: GrantSource, work: () => void): Promise<void>;

  /** Stores the token, so that older tokens are refused. A new leader calls this before reading. */
  async raise(source: GrantSource): Promise<void> {
    await this.write(source, () => undefined);
  }

  /**
   * Creates, upgrades or repairs the fence table. The first call of any other method, except
   * `check`, does this too.
   */
  install(): Promise<void> {
    this.#installing ??= this.createSchema(this.#isInstalled)
      .then(() => void (this.#isInstalled = true))
      .finally(() => (this.#installing = undefined));
    return this.#installing;
  }

  /**
   * Installs only once. If a later write recreated a dropped table, a stale leader would find it
   * empty and be accepted.
   */
  protected async ensureInstalled(): Promise<void> {
    if (!this.#isInstalled) await this.install();
  }

  /** `again` is true if this guard has found the table before. */
  protected abstract createSchema(again: boolean): Promise<void>;
}

/** Validates the arguments of `write`. Returns the isolation level as SQL, if one is given. */
export function parseWrite(work: unknown, options: WriteOptions): string | undefined {
  if (typeof work !== 'function') throw new TypeError('the work of write() must be a function');
  const { isolation, ...others } = typeof options === 'object' ? { ...options } : {};
  const [unknown] = typeof options === 'string' ? [options] : Object.keys(others);
  if (unknown !== undefined) throw new TypeError(`unknown option ${unknown}; use { isolation }`);
  if (isolation === undefined) return undefined;
  const words = String(isolation).toLowerCase().replace(/[ _-]/g, '');
  const level = ISOLATION_LEVELS.find((it) => it.replace(' ', '') === words);
  if (level !== undefined) return `ISOLATION LEVEL ${level.toUpperCase()}`;
  throw new TypeError(`isolation must be one of: ${ISOLATION_LEVELS.join(', ')}`);
}
