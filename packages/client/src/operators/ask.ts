import type { ClientRequest, MemberAddress, ReplyBody } from '@raftd/protocol';
import type { Unnumbered } from '../calls/call-body.js';
import type { Connection } from '../calls/connection.js';
import type { NodeId } from '../calls/endpoints.js';
import type { OperatorContext } from '../core/contexts.js';
import { fromBody, RaftdError } from '../base/errors.js';
import { timeoutOfAnswer } from '../calls/deadline-sweep.js';
import { whenAborted } from '../time/waiting.js';

export interface AskOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** Sends one request to one node without retries. Fails with UNAVAILABLE if no reply arrives. */
export function ask(
  core: OperatorContext,
  connection: Connection,
  question: Unnumbered<ClientRequest>,
  { timeoutMs, signal }: AskOptions,
): Promise<ReplyBody> {
  return new Promise((resolve, reject) => {
    const { address } = connection;
    const requestId = core.nextRequestId();
    const settle = (done: () => void): void => {
      cancel();
      unlisten();
      done();
    };
    const giveUp = (error: unknown): void => {
      connection.forget(requestId);
      settle(() => reject(error));
    };
    const onAbort = (): void => giveUp(signal?.reason);
    const onTimeout = (): void => {
      const message = `${address} did not answer within ${timeoutMs} ms`;
      giveUp(new RaftdError('UNAVAILABLE', message, { details: { address } }));
    };
    const cancel = timeoutOfAnswer(core.ports, timeoutMs, onTimeout);
    const unlisten = whenAborted(signal, onAbort);
    connection.send(
      { ...question, requestId },
      {
        onReply: (body) => {
          if (body.type === 'error') settle(() => reject(fromBody(body.error)));
          else settle(() => resolve(body));
        },
        onLost: (error) => settle(() => reject(fromBody(error))),
      },
    );
  });
}

/**
 * Queries the members that have not answered, using a connected node as a relay. Skips a member
 * that the client could reach directly before, because its silence most likely means that it is
 * down.
 */
export function askThroughRelays<T>(
  { endpoints, router }: OperatorContext,
  answered: readonly (NodeId | undefined)[],
  askOne: (connection: Connection, member: MemberAddress) => Promise<T>,
): Promise<readonly T[]> {
  const answers = endpoints.members.flatMap((member) => {
    const isDirect =
      endpoints.isProven(member.address) && endpoints.belongsToOneMember(member.address);
    const relay = isDirect || answered.includes(member.id) ? undefined : router.relayTo(member.id);
    return relay === undefined ? [] : [askOne(relay, member).finally(() => relay.retire())];
  });
  return Promise.all(answers);
}
