import type { ClientCommand, Operation } from '../commands/commands.js';
import type { CommandResult } from '../commands/results.js';
import { LARGE_REPLIES_FROM_LEVEL } from '../replay-levels.js';
import { LARGE_REPLY_BYTES } from '../settings.js';
import { replyBytes } from '../state/sizes.js';
import { REPLY_NOT_KEPT, type Session, type State } from '../state/state.js';

// A cached reply stays until its client sends another command, so the replies of idle clients could
// fill the state quota. Only the replies of transactions that return values can be large.

/**
 * Whether the reply is large and the command changes nothing, whichever branch runs. Such a reply
 * is not cached at all: a retry runs the command again.
 */
export function isRepeatableRead(
  state: State,
  command: ClientCommand,
  result: CommandResult,
): boolean {
  if (command.type !== 'txn' || state.featureLevel < LARGE_REPLIES_FROM_LEVEL) return false;
  const isGet = ({ type }: Operation): boolean => type === 'get';
  return command.success.every(isGet) && command.failure.every(isGet) && isLarge(result);
}

/** Whether any session has a cached reply that `dropLargeReplies` would drop. */
export function hasLargeReplies(state: State): boolean {
  return largeReplies(state).next().done !== true;
}

/** Drops every large reply. A retry of its command then gets REPLY_DROPPED. */
export function dropLargeReplies(state: State): void {
  for (const [session, sequence, reply] of largeReplies(state)) {
    state.sessions.edit(session).replies.set(sequence, REPLY_NOT_KEPT);
    state.sessions.addBytes(session, -replyBytes(reply));
  }
}

function* largeReplies(state: State): Generator<readonly [Session, number, CommandResult]> {
  if (state.featureLevel < LARGE_REPLIES_FROM_LEVEL) return;
  for (const session of state.sessions.values()) {
    if (session.bytes <= LARGE_REPLY_BYTES) continue;
    for (const [sequence, reply] of session.replies)
      if (reply !== REPLY_NOT_KEPT && isLarge(reply)) yield [session, sequence, reply];
  }
}

function isLarge(reply: CommandResult): boolean {
  return (
    (reply.type === 'txn' || reply.type === 'etcd-result') && replyBytes(reply) > LARGE_REPLY_BYTES
  );
}
