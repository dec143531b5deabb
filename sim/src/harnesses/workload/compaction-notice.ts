import type { DialHandlers } from '@raftd/client';
import type { ErrorBody, Reply } from '@raftd/protocol';

/**
 * Handlers that say when a client is told that a node no longer has what its watch asks for: only
 * then may an observation leave something out.
 */
export function tellingCompacted(handlers: DialHandlers, onCompacted: () => void): DialHandlers {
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
