import { backOffMs } from '../calls/back-off.js';
import { isStuck, isTransient, type LeaseLostError, RaftdError } from '../errors.js';
import { pause } from '../pause.js';
import type { ClientPorts } from '../ports.js';
import { withEitherSignal } from '../when-aborted.js';

interface Member extends AsyncDisposable {
  readonly signal: AbortSignal;
}

/** Joins, runs the body and leaves. Repeats after a lost membership, until `stop` aborts. */
export async function stayJoined<M extends Member>(
  { timers, random, log }: ClientPorts,
  join: () => Promise<M>,
  body: (membership: M, signal: AbortSignal) => Promise<void> | void,
  stop: AbortSignal,
): Promise<void> {
  for (let failures = 0; !stop.aborted; ) {
    let membership: M;
    try {
      membership = await join();
    } catch (error) {
      if (stop.aborted) return;
      if (!mayJoinLater(error)) throw error;
      log.warn({ event: 'join_retry', err: error }, 'could not join the group; retrying');
      await pause(timers, backOffMs(failures++, random), [stop]);
      continue;
    }
    failures = 0;
    let hasStuckWork = false;
    try {
      await withEitherSignal(membership.signal, stop, async (signal) => body(membership, signal));
      if ((lossOf(membership) ?? 'resigned') === 'resigned') return;
    } catch (error) {
      const loss = lossOf(membership) ?? 'resigned';
      hasStuckWork = loss === 'stuck' || (loss !== 'resigned' && isStuck(error));
      if (hasStuckWork || (loss === 'resigned' && !stop.aborted)) throw error;
    } finally {
      // Leave, unless work is stuck: revoking the lease would release locks that the work still
      // uses.
      if (!hasStuckWork && lossOf(membership) !== 'stuck') await membership[Symbol.asyncDispose]();
    }
  }
}

function lossOf({ signal }: Member): LeaseLostError['reason'] | undefined {
  return (signal.reason as LeaseLostError | undefined)?.reason;
}

const JOIN_AGAIN_AFTER: readonly string[] = ['MEMBER_EXISTS', 'LEASE_LOST', 'LEASE_NOT_FOUND'];

function mayJoinLater(error: unknown): boolean {
  return (
    isTransient(error) || (error instanceof RaftdError && JOIN_AGAIN_AFTER.includes(error.code))
  );
}
