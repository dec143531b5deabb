import type { CommandEnd } from './run-while-held.js';

/**
 * When to restart the user's command. Each policy includes the cases of the policies listed before
 * it.
 */
export const RESTART_POLICIES = ['never', 'on-lost', 'on-failure', 'always'] as const;

export type RestartPolicy = (typeof RESTART_POLICIES)[number];

export function shouldRestart(policy: RestartPolicy, { code, lost }: CommandEnd): boolean {
  switch (policy) {
    case 'never':
      return false;
    case 'on-lost':
      return lost;
    case 'on-failure':
      return lost || code !== 0;
    case 'always':
      return true;
    default:
      return policy satisfies never;
  }
}

const DELAY_MIN_MS = 1_000;
const DELAY_MAX_MS = 60_000;

/**
 * The delay before the command is restarted. It doubles with each restart, and is reset after the
 * command has run for a long time. There is no delay after the leadership or lock was lost.
 */
export class RestartDelay {
  #nextMs = DELAY_MIN_MS;

  /** Returns the delay before the next restart, for a command that ran for `ranMs`. */
  after({ lost }: CommandEnd, ranMs: number): number {
    if (lost) return 0;
    const delayMs = ranMs > DELAY_MAX_MS ? DELAY_MIN_MS : this.#nextMs;
    this.#nextMs = Math.min(2 * delayMs, DELAY_MAX_MS);
    return delayMs;
  }
}
