import type { Credentials } from '@raftd/protocol';
import type { Dial } from '../ports.js';

/**
 * Sends credentials in each handshake. After a password login, it also sends the token that the
 * node issued, so that reconnects avoid password hashing and its rate limit.
 */
export function withCredentials(dial: Dial, given: Credentials): Dial {
  let credentials = given;
  return ({ address, hello, handlers }) =>
    dial({
      address,
      hello: { ...hello, credentials },
      handlers: {
        onWelcome: ({ token, ...welcome }) => {
          if (token !== undefined) credentials = { ...given, token };
          handlers.onWelcome(welcome);
        },
        onReplies: (replies) => handlers.onReplies(replies),
        onEvents: (frame) => handlers.onEvents(frame),
        onWatchEnded: (frame) => handlers.onWatchEnded(frame),
        onClose: (error) => handlers.onClose(error),
      },
    });
}
