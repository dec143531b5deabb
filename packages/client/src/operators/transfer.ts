import type { ConfigurationMember } from '@raftd/protocol';
import { checkName, checkWait } from '../arguments/values.js';
import { backOffMs } from '../calls/back-off.js';
import type { CallOptions } from '../calls/call.js';
import type { NodeId } from '../calls/endpoints.js';
import type { OperatorContext } from '../core/contexts.js';
import { mismatch, RaftdError } from '../base/errors.js';
import { pause } from '../time/waiting.js';

export interface TransferOptions extends CallOptions {
  /** The node to transfer to. Default: the leader chooses. */
  readonly to?: string | undefined;
}

interface Leader {
  readonly id: NodeId;
  readonly members: readonly ConfigurationMember[];
}

/**
 * Transfers Raft leadership. It checks who leads before each retry, so that a lost reply cannot
 * cause a second transfer.
 */
export async function transferLeadership(
  core: OperatorContext,
  options: TransferOptions,
): Promise<{ readonly leader: NodeId }> {
  const { to, signal, timeoutMs = core.options.timeoutMs } = options;
  checkWait('timeoutMs', timeoutMs, 1);
  if (to !== undefined) checkName('to', to);
  const deadlineMs = core.requests.runningMs() + timeoutMs;
  const remaining = (): CallOptions => {
    const leftMs = deadlineMs - core.requests.runningMs();
    return { signal, timeoutMs: Math.max(1, leftMs) };
  };
  const first = await findLeader(core, remaining());
  let refusal: RaftdError | undefined;
  for (let failures = 0; ; failures += 1) {
    try {
      const now = failures === 0 ? first : await findLeader(core, remaining());
      if (to === undefined ? now.id !== first.id : now.id === to) return { leader: now.id };
      assertSuccessor(now, to);
      const request = { type: 'transfer', to: to as NodeId | undefined } as const;
      const body = { type: 'administration', request } as const;
      const answer = await core.requests.submit(body, { ...remaining(), single: true });
      if (answer.type !== 'transferred') throw mismatch('transferred', answer.type);
      return { leader: answer.leader };
    } catch (error) {
      if (!(error instanceof RaftdError) || !error.retryable) throw error;
      if (error.code === 'TRANSFER_FAILED') refusal = error;
      // Prefer an earlier refusal, because the last attempt may only have run out of time.
      if (core.requests.runningMs() >= deadlineMs) throw refusal ?? error;
    }
    await pause(core.ports.timers, backOffMs(failures, core.ports.random), [signal]);
  }
}

/** Returns the leader's id and member list. */
async function findLeader(core: OperatorContext, options: CallOptions): Promise<Leader> {
  const body = { type: 'administration', request: { type: 'member-list' } } as const;
  const { answer, from } = await core.requests.submitTraced(body, options);
  const id = from?.welcome?.nodeId;
  if (answer.type !== 'members' || id === undefined) throw mismatch('members', answer.type);
  return { id, members: answer.configuration.members };
}

function assertSuccessor({ id, members }: Leader, to: string | undefined): void {
  const others = members.filter((member) => member.role === 'voter' && member.id !== id);
  if (others.length === 0) {
    const message = `${id} is the only voter, so leadership cannot be transferred`;
    throw new RaftdError('TRANSFER_FAILED', message, { retryable: false });
  }
  if (to === undefined || others.some((member) => member.id === to)) return;
  const names = others.map((member) => member.id).join(', ');
  const message = `${to} is not a voter; choose one of ${names}`;
  throw new RaftdError('MEMBER_UNKNOWN', message, { details: { id: to } });
}
