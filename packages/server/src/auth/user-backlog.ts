import type { ErrorBody } from '@raftd/protocol';
import { Unapplied } from '../replica/unapplied.js';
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
  /** The proposals that count toward a user's backlog until they are applied. */
  readonly #proposed = new Unapplied<{ index: number; bytes: number; user: string }>(
    ({ user, bytes }) => this.change(user, -1, -bytes),
  );
  readonly #bytesMax: number;

  constructor(bytesMax: number = BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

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
    if (backlog.bytes < this.#bytesMax * headroom) return undefined;
    return limitReached('OVERLOADED', 'pendingBytesPerUser', this.#bytesMax);
  }

  /** Adds to a user's backlog. Negative amounts subtract. */
  change(user: string, commands: number, bytes: number): void {
    const backlog = this.#users.get(user) ?? { commands: 0, bytes: 0 };
    this.#users.set(user, backlog);
    backlog.commands += commands;
    backlog.bytes += bytes;
  }

  /** Counts a proposal until `settle` reaches its index. */
  add(user: string, index: number, bytes: number): void {
    this.change(user, 1, bytes);
    this.#proposed.add({ index, bytes, user });
  }

  /** Stops counting the proposals up to `appliedIndex`. */
  settle(appliedIndex: number): void {
    this.#proposed.settle(appliedIndex);
  }
}
