import { errorBody, type ErrorBody } from '../errors/errors.js';
import type { Reply } from './frames.js';

/**
 * Replaces a reply that is too large for a frame. A command gets REPLY_DROPPED, because it was
 * applied and must not look rejected.
 */
export function oversizeReply({ requestId, body }: Reply, actual: number, limit: number): Reply {
  return { requestId, body: { type: 'error', error: oversize(body.type, actual, limit) } };
}

function oversize(type: Reply['body']['type'], actual: number, limit: number): ErrorBody {
  const reason = `reply (about ${actual} bytes) exceeds the limit of ${limit} bytes`;
  if (type === 'command') {
    const message = `the command was applied, but its ${reason}`;
    return errorBody('REPLY_DROPPED', message, { limit, actual });
  }
  const message = `the ${reason}; request less data`;
  return errorBody('LIMIT_EXCEEDED', message, { field: 'reply', limit, actual });
}
