import { QueueSet } from '@raftd/queues';
import type { Call, Lane } from './call.js';

/**
 * The queues, by the calls that they hold:
 * - `again`: retries of commands that already have a sequence number
 * - `held`: commands that have a sequence number and wait for large ones to be answered
 * - `query`, `stale`: requests that need no session
 * - `windowless`: commands that are exempt from the limit on unanswered commands
 * - `urgent`: commands that are sent ahead of others, such as releases
 * - `data`, `control`: all other commands
 */
type Line = 'again' | 'held' | 'query' | 'stale' | 'windowless' | 'urgent' | Lane;

/** FIFO queues of calls that cannot be sent yet. */
export class WaitingCalls {
  readonly #lines: Readonly<Record<Line, QueueSet<Call>>> = {
    again: new QueueSet(),
    held: new QueueSet(),
    query: new QueueSet(),
    stale: new QueueSet(),
    windowless: new QueueSet(),
    urgent: new QueueSet(),
    control: new QueueSet(),
    data: new QueueSet(),
  };

  get size(): number {
    const { again, query, stale } = this.#lines;
    return again.size + query.size + stale.size + this.held + this.#unstamped;
  }

  get held(): number {
    return this.#lines.held.size;
  }

  /** Whether any command is still waiting for its first attempt. */
  get unsent(): boolean {
    return this.held + this.#unstamped > 0;
  }

  get #unstamped(): number {
    const { windowless, urgent, control, data } = this.#lines;
    return windowless.size + urgent.size + control.size + data.size;
  }

  /** Whether other calls are in the queue that this call would join. */
  hasBefore(call: Call): boolean {
    return this.#lines[lineOf(call)].size > 0;
  }

  /** The held commands ahead of this call. Empty if the call is not held. */
  heldBefore(call: Call): readonly Call[] {
    if (!this.#lines.held.has(call)) return [];
    const held = [...this.#lines.held];
    return held.slice(0, held.indexOf(call));
  }

  add(call: Call): void {
    this.#lines[lineOf(call)].add(call);
  }

  delete(call: Call): void {
    this.#lines[lineOf(call)].delete(call);
  }

  /** Sends the calls in order until `send` returns false. */
  drain(line: Line, send: (call: Call) => boolean): void {
    const calls = this.#lines[line];
    for (const call of calls) {
      if (!send(call)) return;
      calls.delete(call);
    }
  }
}

function lineOf({ body, stale, request, stamp, urgent, windowShare }: Call): Line {
  if (body.type !== 'command') return stale ? 'stale' : 'query';
  if (request !== undefined) return 'again';
  if (stamp !== undefined) return 'held';
  if (windowShare === 'none') return 'windowless';
  return urgent ? 'urgent' : body.lane;
}
