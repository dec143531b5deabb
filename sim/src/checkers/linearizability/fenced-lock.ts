import { describeLock } from './lock-describe.js';
import type { Expire, LockInput, LockOperation, LockOutput } from './lock-operations.js';
import type { LockState } from './lock-state.js';
import { describeLockState, coversLock, FREE, hashLock } from './lock-state.js';
import { expiryOf, stepLock } from './lock-step.js';
import type { Hint, Model, Partition } from './model.js';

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
  unasked: expiryOf,
  fits: ({ lastToken }, token) => lastToken < token,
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

/** Returns undefined for an unknown outcome that changes nothing. */
function settled(operation: LockOperation): LockOperation | undefined {
  const { input, output } = operation;
  if (output !== undefined || input.type === 'release') return operation;
  if (input.type !== 'acquire') return undefined;
  return { ...operation, input: { ...input, heldUntilMs: undefined } };
}

/** Grants are ordered by their tokens. */
function hintOf({ input, output }: LockOperation): Hint | undefined {
  if (output === undefined) return { likeness: JSON.stringify(input) };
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
