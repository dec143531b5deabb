import { channel } from 'node:diagnostics_channel';
import { Counters, type FenceCounts } from './counters.js';
import { FenceError, isRefusal } from './fence-error.js';
import { type GrantSource, readGrant } from './grant-source.js';
import { type Grant, parseGrant } from './grant.js';
import { admit, type Maximum, staleToken } from './rule.js';
import { within } from './takeover.js';

/**
 * `enforce` refuses writes without a token. `observe` accepts and counts them, for use while
 * writers are being changed to send tokens.
 */
export type FenceMode = 'enforce' | 'observe';

export interface FenceOptions {
  /**
   * Whether writes without a token are refused (`enforce`, the default) or accepted (`observe`). A
   * token that is present is checked in both modes.
   */
  readonly mode?: FenceMode;
  /**
   * Accepts only tokens of this election or lock. Set it if tokens come from other programs,
   * because by default a token of any lock is accepted.
   */
  readonly lock?: string;
  /** Called for each refused write, before the error reaches the writer. It must not throw. */
  readonly onRefused?: (refusal: FenceError) => void;
}

/**
 * The lock and fencing token of a write. `grant` holds the validated token. It is undefined if the
 * write has no token, which is allowed only if the `mode` option is `observe`.
 */
export interface ParsedSource {
  readonly lock: string | undefined;
  readonly grant: Grant | undefined;
}

/** What a `Leadership` offers to guards, which do not import the client. */
interface Standing {
  /** True if the leadership expired or was taken away, rather than given up. */
  isLost(): boolean;
  /** Asks the cluster, which also updates `isLost`. Returns a holder that has replaced this one. */
  successor(): Promise<Maximum | undefined>;
}

const refusals = channel('raftd:refusal');

/** A guard goes on without the cluster's answer after this time. */
const ASK_CLUSTER_MS = 1_000;

/**
 * Throws for unknown options, because ignoring a misspelled `lock` would accept any lock's token.
 */
export function checkOptionNames(options: object, ...extra: string[]): void {
  const known = ['mode', 'lock', 'onRefused', ...extra];
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`unknown option ${unknown}; use ${known.join(', ')}`);
}

/**
 * Throws unless `db` has the driver's `method`. The error omits `db`, which may be a URL with a
 * password.
 */
export function checkDriver(db: unknown, method: string, expected: string): void {
  if (typeof db === 'object' && db !== null && method in db) return;
  throw new TypeError(`createFence needs ${expected}`);
}

/**
 * The base class of all guards, which protect a resource by checking fencing tokens. It implements
 * token validation, the `enforce` and `observe` modes, counters and the reporting of refused
 * writes.
 */
export abstract class BaseFence {
  readonly #options: FenceOptions;
  readonly #counters = new Counters();
  readonly #sources = new WeakMap<Grant, GrantSource>();

  constructor(options: FenceOptions) {
    if (!['enforce', 'observe'].includes(options.mode ?? 'enforce')) {
      throw new TypeError(`mode must be 'enforce' or 'observe', not '${options.mode}'`);
    }
    this.#options = options;
  }

  /**
   * Returns the highest token stored for a lock, together with that token's holder, or `undefined`
   * for a new lock.
   */
  abstract maximum(lock: string): Promise<Maximum | undefined> | Maximum | undefined;

  /**
   * Counts of accepted and refused calls since this object was created, for one lock or for all
   * locks.
   */
  counts(lock?: string): FenceCounts {
    return this.#counters.counts(lock);
  }

  /**
   * Rejects if a write with this fencing token would be refused now. It does not store the token,
   * and a later write may still be refused.
   */
  async precheck(source: GrantSource): Promise<void> {
    const { grant } = this.parse(source);
    if (grant !== undefined) this.admit(grant, await this.maximum(grant.lock));
  }

  /**
   * Tells a `Leadership` that its work uses a guard. The store may end a replaced leader's
   * transaction, so `election.run()` then expects errors after a loss, and campaigns again.
   */
  protected noteUse(source: GrantSource): void {
    const note: unknown = Reflect.get(Object(source) as object, Symbol.for('raftd.guarded'));
    if (typeof note === 'function') note();
  }

  protected parse(source: GrantSource): ParsedSource {
    this.noteUse(source);
    return this.reportRefusal(() => {
      const presented = readGrant(source);
      const grant = presented && parseGrant(presented);
      const { mode, lock = presented?.lock } = this.#options;
      if (grant === undefined && mode !== 'observe') {
        const suffix = lock === undefined ? '' : ` for lock ${lock}`;
        throw new FenceError('TOKEN_REQUIRED', `a fencing token is required${suffix}`, { lock });
      }
      if (grant !== undefined && grant.lock !== lock) {
        const message = `expected a fencing token of lock ${lock}, not of ${grant.lock}`;
        throw new FenceError('INVALID_GRANT', message, { lock });
      }
      if (grant !== undefined && 'held' in source) this.#sources.set(grant, source);
      return { lock, grant };
    });
  }

  /**
   * Checks the token against the highest token stored for its lock, and throws if it is refused.
   * Returns true if it becomes the new highest token.
   */
  protected admit(grant: Grant, maximum: Maximum | undefined): boolean {
    const held = isHeld(this.#sources.get(grant)) === true;
    const raises = this.reportRefusal(() => admit(grant, maximum, held)).type === 'raise';
    if (raises && this.isLost(grant)) this.#refuseLost(grant);
    return raises;
  }

  protected isLost(grant: Grant): boolean {
    return standingOf(this.#sources.get(grant))?.isLost() === true;
  }

  /**
   * Throws unless a token that is about to be stored is still the cluster's current one. A store
   * whose record was dropped or restored has no other way to know.
   */
  protected async confirm(grant: Grant): Promise<void> {
    const standing = standingOf(this.#sources.get(grant));
    if (standing === undefined) return;
    const asking = standing.isLost() ? undefined : standing.successor().catch(() => undefined);
    const successor = asking && (await within(ASK_CLUSTER_MS, asking));
    if (successor !== undefined) throw this.refusal(grant, successor);
    if (standing.isLost()) this.#refuseLost(grant);
  }

  /** Reports and returns the FENCED error of a grant that `newer` has replaced. */
  protected refusal(grant: Grant, newer: Maximum): FenceError {
    return this.#report(staleToken(grant, newer));
  }

  #refuseLost(grant: Grant): never {
    const message = `token ${grant.token} of lock ${grant.lock} was lost before it was stored`;
    throw this.#report(new FenceError('FENCED', message, grant));
  }

  /**
   * Rethrows the error of a failed write, or throws FENCED instead if the writer has lost its
   * leadership and the store has a newer token. A leader that stalls during a write may get only a
   * connection error, because the server or the successor ends its transaction. Reporting FENCED in
   * that case makes `election.run()` campaign again.
   */
  protected async rethrow(source: GrantSource, error: unknown): Promise<never> {
    if (error instanceof FenceError || isHeld(source) !== false) throw error;
    const refusal = await this.precheck(source).catch((reason: unknown) => reason);
    throw isRefusal(refusal) ? refusal : error;
  }

  protected countAccepted({ lock, grant }: ParsedSource, raised: boolean): void {
    this.#counters.add(lock, grant === undefined ? 'unfenced' : raised ? 'raised' : 'held');
  }

  protected reportRefusal<T>(check: () => T): T {
    try {
      return check();
    } catch (error) {
      throw this.#report(error);
    }
  }

  #report<E>(error: E): E {
    if (isRefusal(error)) {
      this.#counters.add(error.lock, error.code);
      refusals.publish({ operation: 'refuse', election: error.lock, token: error.token, error });
      this.#options.onRefused?.(error);
    }
    return error;
  }
}

function standingOf(source: GrantSource | undefined): Standing | undefined {
  return Reflect.get(Object(source) as object, Symbol.for('raftd.standing')) as
    | Standing
    | undefined;
}

/** Whether a `Leadership` is held. Undefined for other sources, which cannot know. */
function isHeld(source: GrantSource | undefined): boolean | undefined {
  const held = source !== undefined && 'held' in source ? source.held : undefined;
  return typeof held === 'boolean' ? held : undefined;
}
