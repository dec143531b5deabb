import type { Hint, Model, Operation, Partition, Spontaneous } from './model.js';
import { hashNumber, mix } from './value.js';

/**
 * A request to acquire a lock. The fencing token that it returns is a whole number above 0 and
 * below 2^53.
 */
export interface Acquire {
  readonly type: 'acquire';
  readonly lock: string;
  /** An owner may acquire the lock again after releasing it. */
  readonly owner: string;
  /**
   * The earliest true time at which the grant may expire, given the last known renewal. If
   * undefined, it may expire at any time.
   */
  readonly heldUntilMs?: number | undefined;
}

export type LockInput =
  | Acquire
  /** A release by the owner or another client. Without a token, it means the grant of `owner`. */
  | {
      readonly type: 'release';
      readonly lock: string;
      readonly owner: string;
      readonly token?: number | undefined;
    }
  /** A write that commits only while the grant of this token is current. */
  | {
      readonly type: 'write';
      readonly lock: string;
      readonly owner: string;
      readonly token: number;
    }
  | { readonly type: 'holder'; readonly lock: string };

/** A spontaneous operation: the grant's lease expires. */
export interface Expire {
  readonly type: 'expire';
  readonly acquire: Acquire;
}

export type LockOutput =
  | { readonly type: 'acquire'; readonly token: number }
  /** The acquire failed because the lock was held. */
  | { readonly type: 'busy' }
  /**
   * `released`: the lock is now free. `ending`: another client revoked the grant, so writes are
   * refused and the lock is free once the lease ends. `not-held`: the grant was not current.
   */
  | { readonly type: 'release'; readonly outcome: 'released' | 'ending' | 'not-held' }
  /** `current` is the current token, or undefined if there is none or it was not recorded. */
  | {
      readonly type: 'write';
      readonly accepted: boolean;
      readonly current?: number | undefined;
    }
  | {
      readonly type: 'holder';
      readonly holder: { readonly owner: string; readonly token: number } | undefined;
    };

export type LockOperation = Operation<LockInput, LockOutput>;

/**
 * The lock's current holder: the acquire operation that obtained the lock, and its fencing token.
 */
interface LockGrant {
  readonly acquire: Acquire;
  /**
   * The fencing token. It is undefined after an acquire with an unknown outcome, and is then at
   * least `lastToken`.
   */
  readonly token: number | undefined;
  /** Whether another client asked to end the grant. */
  readonly ending: boolean;
}

interface LockState {
  readonly grant: LockGrant | undefined;
  /** The highest token granted, or a lower bound if that is unknown. 0 before the first grant. */
  readonly lastToken: number;
  /**
   * Whether a grant has just expired, so that its release may still report success. With `last`,
   * that grant's token is `lastToken`. With `unknown`, it is at least `lastToken`.
   */
  readonly expiredGrant: 'no' | 'last' | 'unknown';
}

const FREE: LockState = { grant: undefined, lastToken: 0, expiredGrant: 'no' };

/**
 * Whether `state` allows everything that `other` allows. That is so if `state` differs only by a
 * lower `lastToken` or an earlier possible expiry.
 */
function coversLock(state: LockState, other: LockState): boolean {
  const { grant, expiredGrant, lastToken } = state;
  if (expiredGrant !== other.expiredGrant || lastToken > other.lastToken) return false;
  if (expiredGrant === 'last' && lastToken !== other.lastToken) return false;
  const { grant: otherGrant } = other;
  if (grant === undefined || otherGrant === undefined) return grant === otherGrant;
  return (
    grant.acquire.owner === otherGrant.acquire.owner &&
    (grant.acquire.heldUntilMs ?? -Infinity) <= (otherGrant.acquire.heldUntilMs ?? -Infinity) &&
    grant.token === otherGrant.token &&
    grant.ending === otherGrant.ending
  );
}

function hashLock({ grant, expiredGrant }: LockState): number {
  if (grant === undefined) return expiredGrant.length;
  return mix(grant.ending ? 1 : 0, hashNumber(grant.token ?? 0));
}

function describeLockState({ grant, lastToken }: LockState): string {
  if (grant === undefined) return `nobody holds the lock; last token ${lastToken}`;
  const { acquire, token, ending } = grant;
  const named = token === undefined ? `a token of ${lastToken} or above` : `token ${token}`;
  const until =
    acquire.heldUntilMs === undefined ? '' : `, at least until ${acquire.heldUntilMs} ms`;
  return `${acquire.owner} holds the lock with ${named}${until}${ending ? ', and is ending' : ''}`;
}

export type FencedLockModel = Model<LockState, LockInput, LockOutput, Expire>;

/**
 * Jepsen's FencedMutex model, extended with expiry (L10). An acquire needs a free lock and a token
 * above all earlier ones. A write succeeds if and only if it has the holder's token and the holder
 * has not been asked to stop. The holder's release frees the lock, but another client's release
 * only asks the holder to stop. The lock may expire at any time from `Acquire.heldUntilMs`, the
 * earliest possible end of its lease. If the acquire's outcome is unknown, the lock may expire at
 * any time after the call.
 */
export const fencedLockModel: FencedLockModel = {
  name: 'fenced-lock',
  partition,
  init: () => FREE,
  step: stepLock,
  isRead: isLockRead,
  spontaneous: expiryOf,
  allowsRank: ({ lastToken }, token) => lastToken < token,
  covers: coversLock,
  hash: hashLock,
  describe: describeLock,
  describeState: describeLockState,
};

function partition(history: readonly LockOperation[]): readonly Partition<LockInput, LockOutput>[] {
  const locks = new Map<string, LockOperation[]>();
  for (const recorded of history) {
    const operation = settled(recorded);
    if (operation === undefined) continue;
    const operations = locks.get(operation.input.lock);
    if (operations === undefined) locks.set(operation.input.lock, [operation]);
    else operations.push(operation);
  }
  return [...locks].map(([name, operations]) => ({
    name,
    operations,
    hints: operations.map(hintOf),
  }));
}

/**
 * Prepares an operation for the search. Returns undefined if its outcome is unknown and it cannot
 * change the lock.
 */
function settled(operation: LockOperation): LockOperation | undefined {
  const { input, output } = operation;
  if (output !== undefined || input.type === 'release') return operation;
  if (input.type !== 'acquire') return undefined;
  return { ...operation, input: { ...input, heldUntilMs: undefined } };
}

/** Returns the ordering hint for the search: grants are ordered by their tokens. */
function hintOf({ input, output }: LockOperation): Hint | undefined {
  if (output === undefined) return { equivalenceKey: JSON.stringify(input) };
  return output.type === 'acquire' ? { rank: output.token } : undefined;
}

/** Guarded writes count as reads, because they check the grant without changing the lock. */
function isLockRead(_input: LockInput, output: LockOutput): boolean {
  switch (output.type) {
    case 'busy':
    case 'write':
    case 'holder':
      return true;
    case 'release':
      return output.outcome === 'not-held';
    case 'acquire':
      return false;
    default:
      return output satisfies never;
  }
}

function stepLock(
  state: LockState,
  input: LockInput,
  output: LockOutput | undefined,
): LockState | undefined {
  switch (input.type) {
    case 'acquire':
      return acquire(state, input, output);
    case 'release':
      return release(state, input, output);
    case 'write':
      return write(state, input, output);
    case 'holder':
      return holder(state, output);
    default:
      return input satisfies never;
  }
}

function acquire(
  state: LockState,
  input: Acquire,
  output: LockOutput | undefined,
): LockState | undefined {
  const { grant, lastToken } = state;
  if (output?.type === 'busy') return grant === undefined ? undefined : state;
  if (grant !== undefined) return undefined;
  const token = output?.type === 'acquire' ? output.token : undefined;
  if (token !== undefined && token <= lastToken) return undefined;
  return {
    grant: { acquire: input, token, ending: false },
    lastToken: token ?? lastToken + 1,
    expiredGrant: 'no',
  };
}

function release(
  state: LockState,
  { owner, token }: Extract<LockInput, { type: 'release' }>,
  output: LockOutput | undefined,
): LockState | undefined {
  const { grant } = state;
  const outcome = output?.type === 'release' ? output.outcome : undefined;
  const meant = grant !== undefined && isMeant(state, grant, owner, token) ? grant : undefined;
  if (meant === undefined) {
    if (outcome === 'not-held') return state;
    return outcome === 'released' ? releasedLate(state, token) : undefined;
  }
  const isOwner = meant.acquire.owner === owner;
  const learnt = learn(state, meant, token);
  switch (outcome) {
    case 'released':
      return isOwner ? freed(learnt) : undefined;
    case 'ending':
      return isOwner ? undefined : ended(learnt);
    case 'not-held':
      return undefined;
    case undefined:
      return isOwner ? freed(learnt) : meant.ending ? undefined : ended(learnt);
    default:
      return outcome satisfies never;
  }
}

/**
 * Accepts a successful release of a lock that has just expired, because one log entry may cause
 * both the expiry and the release.
 */
function releasedLate(state: LockState, token: number | undefined): LockState | undefined {
  const { expiredGrant, lastToken } = state;
  if (expiredGrant === 'no') return undefined;
  if (token === undefined) return { ...state, expiredGrant: 'no' };
  const isIt = expiredGrant === 'last' ? token === lastToken : token >= lastToken;
  return isIt ? { ...state, lastToken: token, expiredGrant: 'no' } : undefined;
}

function write(
  state: LockState,
  { owner, token }: Extract<LockInput, { type: 'write' }>,
  output: LockOutput | undefined,
): LockState | undefined {
  if (output?.type !== 'write') return undefined;
  const { grant } = state;
  const isInForce = grant !== undefined && !grant.ending && isMeant(state, grant, owner, token);
  if (output.accepted) return isInForce ? learn(state, grant, token) : undefined;
  const { current } = output;
  if (isInForce && (grant.token !== undefined || current === token)) return undefined;
  if (current === undefined) return state;
  if (grant === undefined || !mayBe(state, grant, current)) return undefined;
  return learn(state, grant, current);
}

function holder(state: LockState, output: LockOutput | undefined): LockState | undefined {
  if (output?.type !== 'holder') return undefined;
  const { grant } = state;
  const shown = output.holder;
  if (grant === undefined || shown === undefined) return grant === shown ? state : undefined;
  if (grant.acquire.owner !== shown.owner || !mayBe(state, grant, shown.token)) return undefined;
  return learn(state, grant, shown.token);
}

/** The model's only spontaneous operation: the current grant's lease expires. */
function expiryOf(
  { grant, lastToken }: LockState,
  choice: number,
): Spontaneous<LockState, Expire> | undefined {
  if (grant === undefined || choice > 0) return undefined;
  const { acquire: held, token } = grant;
  return {
    state: { grant: undefined, lastToken, expiredGrant: token === undefined ? 'unknown' : 'last' },
    fromMs: held.heldUntilMs ?? -Infinity,
    input: { type: 'expire', acquire: held },
  };
}

/** Whether a request may refer to this grant: by its token, or by its owner if it has no token. */
function isMeant(
  state: LockState,
  grant: LockGrant,
  owner: string,
  token: number | undefined,
): boolean {
  if (token === undefined) return grant.acquire.owner === owner;
  return mayBe(state, grant, token);
}

/** Whether the grant has this token, or could have it if its token is unknown. */
function mayBe({ lastToken }: LockState, grant: LockGrant, token: number): boolean {
  return grant.token === undefined ? token >= lastToken : grant.token === token;
}

/** Records a token that a reply reveals for a grant whose acquire has an unknown outcome. */
function learn(state: LockState, grant: LockGrant, token: number | undefined): LockState {
  if (token === undefined || grant.token !== undefined) return state;
  return { ...state, grant: { ...grant, token }, lastToken: token };
}

function freed({ lastToken }: LockState): LockState {
  return { grant: undefined, lastToken, expiredGrant: 'no' };
}

function ended(state: LockState): LockState {
  if (state.grant === undefined || state.grant.ending) return state;
  return { ...state, grant: { ...state.grant, ending: true } };
}

function describeLock(input: LockInput | Expire, output: LockOutput | undefined): string {
  if (input.type === 'expire') {
    return `the lease of ${input.acquire.owner} on ${input.acquire.lock} ends`;
  }
  return `${describeCall(input)} → ${output === undefined ? 'unknown' : describeOutput(output)}`;
}

function describeCall(input: LockInput): string {
  switch (input.type) {
    case 'acquire': {
      const until = input.heldUntilMs === undefined ? '' : `, held until ${input.heldUntilMs} ms`;
      return `acquire(${input.lock}, by ${input.owner}${until})`;
    }
    case 'release':
      return `release(${input.lock}, by ${input.owner}, token ${input.token ?? 'of the owner'})`;
    case 'write':
      return `write(${input.lock}, by ${input.owner}, token ${input.token})`;
    case 'holder':
      return `holder(${input.lock})`;
    default:
      return input satisfies never;
  }
}

function describeOutput(output: LockOutput): string {
  switch (output.type) {
    case 'acquire':
      return `token ${output.token}`;
    case 'busy':
      return 'busy';
    case 'release':
      return output.outcome;
    case 'write': {
      const current = output.current === undefined ? '' : `, current is ${output.current}`;
      return output.accepted ? 'accepted' : `fenced${current}`;
    }
    case 'holder':
      return output.holder === undefined
        ? 'nobody'
        : `${output.holder.owner} with token ${output.holder.token}`;
    default:
      return output satisfies never;
  }
}
