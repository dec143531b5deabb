import type { DialHandlers } from '@raftd/client';
import type { ErrorBody, Reply } from '@raftd/protocol';

/**
 * Wraps `handlers` to call `onCompacted` for each COMPACTED error. The checkers need to know of
 * these errors, because a client that observes an election may skip changes only after it has
 * received one.
 */
export function withCompactionNotice(
  handlers: DialHandlers,
  onCompacted: () => void,
): DialHandlers {
  const look = ({ code }: ErrorBody): void => {
    if (code === 'COMPACTED') onCompacted();
  };
  const lookAt = ({ body }: Reply): void => {
    if (body.type === 'error') look(body.error);
  };
  return {
    onWelcome: (welcome) => {
      handlers.onWelcome(welcome);
    },
    onReplies: (replies) => {
      replies.forEach(lookAt);
      handlers.onReplies(replies);
    },
    onEvents: (frame) => {
      handlers.onEvents(frame);
    },
    onWatchEnded: (frame) => {
      look(frame.error);
      handlers.onWatchEnded(frame);
    },
    onClose: (error) => {
      handlers.onClose(error);
    },
  };
}
