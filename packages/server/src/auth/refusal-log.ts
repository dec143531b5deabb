import type { Logger, Timers } from '../ports.js';

const WINDOW_MS = 10_000;

/**
 * The limit on distinct log lines per `WINDOW_MS`. Further refusals are logged only as a count,
 * without user or address.
 */
const LINES_MAX = 200;
const USER_CHARS_MAX = 64;

/** A refused login or a denied request, as it is logged. */
export interface Refused {
  readonly event: 'login_refused' | 'request_denied';
  readonly user: string | undefined;
  readonly address: string | undefined;
  readonly reason: string;
}

/**
 * Logs refused logins and denied requests. Repetitions are logged as a periodic count, so that they
 * cannot fill the disk.
 */
export class RefusalLog {
  readonly #log: Logger;
  readonly #timers: Timers;
  /** The lines logged in the current `WINDOW_MS`, and how often each has been repeated since. */
  readonly #repeats = new Map<string, { readonly line: Refused; count: number }>();

  constructor(log: Logger, timers: Timers) {
    this.#log = log;
    this.#timers = timers;
  }

  /** Logs a refusal, or only counts it if the same line was logged in the current `WINDOW_MS`. */
  add(refused: Refused): void {
    if (this.#repeats.size === 0) this.#timers.after(WINDOW_MS, () => this.#flush());
    let line: Refused = { ...refused, user: refused.user?.slice(0, USER_CHARS_MAX) };
    if (this.#repeats.size >= LINES_MAX && !this.#repeats.has(JSON.stringify(line))) {
      line = {
        event: line.event,
        user: undefined,
        address: undefined,
        reason: 'too many different refusals to log each one',
      };
    }
    const key = JSON.stringify(line);
    const known = this.#repeats.get(key);
    if (known !== undefined) known.count += 1;
    else {
      this.#repeats.set(key, { line, count: 0 });
      this.#write(line, 1);
    }
  }

  #flush(): void {
    for (const { line, count } of this.#repeats.values()) if (count > 0) this.#write(line, count);
    this.#repeats.clear();
  }

  #write({ event, ...fields }: Refused, count: number): void {
    const message = event === 'login_refused' ? 'refused a login' : 'denied a request';
    this.#log.warn({ event, ...fields, count }, message);
  }
}
