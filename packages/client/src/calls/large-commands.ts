import type { ClientRequest } from '@raftd/protocol';
import { SESSION_WINDOW } from './session.js';

const UNANSWERED_BYTES_MAX = 4 * 1024 * 1024;

/** The session window keeps commands up to this size within `UNANSWERED_BYTES_MAX`. */
const SMALL_BYTES = UNANSWERED_BYTES_MAX / SESSION_WINDOW;

/**
 * The large commands that one connection has sent and its node has not answered. Their size is
 * limited, because a renewal cannot overtake what has been written to the connection.
 */
export class LargeCommands {
  readonly #sizes = new Map<number, number>();
  readonly #forgotten = new Set<number>();
  #bytes = 0;

  hasRoomFor(bytes: number): boolean {
    return bytes <= SMALL_BYTES || this.#bytes < UNANSWERED_BYTES_MAX;
  }

  /** Counts the request if it is a large command. */
  add(request: ClientRequest): void {
    if (request.type !== 'command' || request.payload.length <= SMALL_BYTES) return;
    this.delete(request.requestId);
    this.#sizes.set(request.requestId, request.payload.length);
    this.#bytes += request.payload.length;
  }

  delete(requestId: number): void {
    const bytes = this.#sizes.get(requestId);
    if (bytes === undefined) return;
    this.#bytes -= bytes;
    this.#sizes.delete(requestId);
    this.#forgotten.delete(requestId);
  }

  /** Notes that no call waits for the command, which still counts. False if it is not large. */
  forget(requestId: number): boolean {
    if (!this.#sizes.has(requestId)) return false;
    this.#forgotten.add(requestId);
    return true;
  }

  get forgotten(): readonly number[] {
    return [...this.#forgotten];
  }
}
