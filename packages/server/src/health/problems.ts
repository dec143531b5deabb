import type { NodeId } from '@raftd/raft';
import type { Logger } from '../ports.js';

/** A state in which a node refuses new work or cannot finish it. */
export interface Problem {
  readonly cause:
    | 'disk_low'
    | 'disk_stalled'
    | 'link_stalled'
    | 'log_full'
    | 'no_space'
    | 'no_progress'
    | 'no_leader'
    | 'catching_up'
    | 'quota_full'
    | 'overloaded'
    | 'limit_reached';
  /** The member that has the problem. It need not be the one that reports it. */
  readonly member: NodeId;
  readonly message: string;
}

/**
 * A problem that is known only from events, such as refused requests, stays listed for this long
 * after the last event, so that a metrics scrape sees it.
 */
const EVENT_LASTS_MS = 15_000;

/** Keeps a node's current problems, and logs the start and end of each. */
export class Problems {
  readonly #log: Logger;
  readonly #current = new Map<string, { problem: Problem; sinceMs: number; untilMs: number }>();
  #nowMs = 0;

  constructor(log: Logger) {
    this.#log = log;
  }

  list(): readonly Problem[] {
    return Array.from(this.#current.values(), ({ problem }) => problem);
  }

  /** Records an event, such as a refused request. */
  recordEvent(problem: Problem): void {
    this.#keep(problem, this.#nowMs + EVENT_LASTS_MS);
  }

  /** Replaces the problems that are measured continuously. */
  observe(measured: readonly Problem[], nowMs: number): void {
    this.#nowMs = nowMs;
    for (const problem of measured) this.#keep(problem, nowMs);
    for (const [key, { problem, sinceMs, untilMs }] of this.#current) {
      if (nowMs <= untilMs) continue;
      this.#current.delete(key);
      const { cause, member } = problem;
      this.#log.info(
        { event: 'problem_ended', cause, member, durationMs: Math.round(nowMs - sinceMs) },
        `the problem ${cause} of ${member} has ended`,
      );
    }
  }

  #keep(problem: Problem, untilMs: number): void {
    const { cause, member, message } = problem;
    const key = `${cause} ${member}`;
    const known = this.#current.get(key);
    if (known === undefined) this.#log.warn({ event: 'problem_started', cause, member }, message);
    const sinceMs = known?.sinceMs ?? this.#nowMs;
    this.#current.set(key, { problem, sinceMs, untilMs: Math.max(untilMs, known?.untilMs ?? 0) });
  }
}
