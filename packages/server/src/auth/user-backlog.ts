import type { ErrorBody } from '@raftd/protocol';
import { limitReached } from '../requests/error-bodies.js';

const COMMANDS_MAX = 8_192;
const BYTES_MAX = 8 * 1024 * 1024;

interface Backlog {
  commands: number;
  bytes: number;
}

/**
 * Limits each user's unapplied commands, so that one user cannot delay the others for long.
 */
export class UserBacklog {
  readonly #users = new Map<string, Backlog>();
  /** The proposals that are not applied yet, in log order. */
  readonly #proposed: { index: number; bytes: number; user: string }[] = [];

  /**
   * Returns OVERLOADED if the number or size of the user's unapplied commands has reached its
   * limit. Both limits are multiplied by `headroom`.
   */
  refusal(user: string, headroom: number): ErrorBody | undefined {
    const backlog = this.#users.get(user);
    if (backlog === undefined) return undefined;
    if (backlog.commands >= COMMANDS_MAX * headroom) {
      return limitReached('OVERLOADED', 'pendingCommandsPerUser', COMMANDS_MAX);
    }
    if (backlog.bytes < BYTES_MAX * headroom) return undefined;
    return limitReached('OVERLOADED', 'pendingBytesPerUser', BYTES_MAX);
  }

  change(user: string, commands: number, bytes: number): void {
    const backlog = this.#users.get(user) ?? { commands: 0, bytes: 0 };
    this.#users.set(user, backlog);
    backlog.commands += commands;
    backlog.bytes += bytes;
  }

  /** Counts a proposal until `settle` reaches its index. */
  add(user: string, index: number, bytes: number): void {
    this.change(user, 1, bytes);
    this.#proposed.push({ index, bytes, user });
  }

  settle(appliedIndex: number): void {
    let count = 0;
    for (const { index, bytes, user } of this.#proposed) {
      if (index > appliedIndex) break;
      this.change(user, -1, -bytes);
      count += 1;
    }
    if (count > 0) this.#proposed.splice(0, count);
  }
}
