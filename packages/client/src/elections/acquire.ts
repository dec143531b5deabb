import type { CampaignId, CampaignState, ClientCommand, Revision } from '@raftd/protocol';
import type { Answer } from '../calls/call.js';
import { controlCommand } from '../calls/caller.js';
import type { LeaseContext } from '../contexts.js';
import { LeaseLostError, mayHaveHappened, mismatch, RaftdError } from '../errors.js';
import { holdLease } from '../leases/grant-lease.js';
import { type HeldLease, warnIfShort } from '../leases/held-lease.js';
import { isUnsupported, type RequestId } from '../leases/lease-commands.js';
import { serverOf, traced, type TracedOperation } from '../tracing.js';

type AcquireCommand = Extract<ClientCommand, { readonly type: 'acquire' }>;

export interface CampaignStatus {
  readonly revision: Revision;
  readonly state: CampaignState;
}

export interface Acquired {
  readonly lease: HeldLease;
  readonly campaignId: CampaignId;
  /** Undefined if the command was applied, but the cluster no longer has its reply. */
  readonly status: CampaignStatus | undefined;
}

interface AcquireOptions {
  readonly signal: AbortSignal;
  /** Called if the call fails although the command was applied, or may still be. */
  readonly undo: (request: RequestId) => void;
}

/** How long a client uses the older commands after a cluster refused `acquire`. */
const UNSUPPORTED_FOR_MS = 30_000;

/** False if the cluster recently refused `acquire`, because a member runs an older release. */
export function mayAcquire(core: LeaseContext): boolean {
  return core.ports.clock.monotonicMs() >= core.acquireFromMs;
}

/**
 * Creates a lease and campaigns on it with one command, and starts renewing the lease. Resolves
 * with undefined if the cluster does not support the command.
 */
export function acquire(
  core: LeaseContext,
  command: AcquireCommand,
  options: AcquireOptions,
): Promise<Acquired | undefined> {
  const describe = (): TracedOperation => ({
    operation: command.type,
    ...serverOf(core.connection()?.address),
  });
  return traced(
    'lease',
    () => ({ operation: 'grant' }),
    () => traced('command', describe, () => send(core, command, options)),
  );
}

function send(
  core: LeaseContext,
  command: AcquireCommand,
  { signal, undo }: AcquireOptions,
): Promise<Acquired | undefined> {
  return new Promise((resolve, reject) => {
    let hasStarted = false;
    const undoIfSent = (): void => {
      if (!hasStarted || call.session === undefined || call.uncertainAttempts === 0) return;
      undo({ session: call.session.id, sequence: call.sequence });
    };
    const onApplied = (status: CampaignStatus | undefined): void => {
      const lease = holdLease(core, command, call);
      if (lease === undefined) {
        undoIfSent();
        return reject(new LeaseLostError(command.lease, 'expired'));
      }
      lease.isAcquired = true;
      warnIfShort(lease.ttlMs, core.ports.log);
      resolve({ lease, campaignId: command.campaignId, status });
    };
    const onError = (error: unknown): void => {
      const isOwn = error instanceof RaftdError && error !== signal.reason;
      if (isOwn && error.code === 'REPLY_DROPPED') return onApplied(undefined);
      if (!isOwn || mayHaveHappened(error)) undoIfSent();
      if (!isOwn || !isUnsupported(error)) return reject(error);
      core.acquireFromMs = core.ports.clock.monotonicMs() + UNSUPPORTED_FOR_MS;
      resolve(undefined);
    };
    const onAnswer = (answer: Answer): void =>
      answer.type === 'campaign' ? onApplied(answer) : onError(mismatch('campaign', answer.type));
    const asked = controlCommand(command);
    const call = core.requests.start(asked, { signal, resolve: onAnswer, reject: onError });
    hasStarted = true;
  });
}
