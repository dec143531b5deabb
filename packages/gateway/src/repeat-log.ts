import type { Logger } from '@raftd/protocol';

const WINDOW_MS = 10_000;
/** The limit on distinct lines per `WINDOW_MS`. Further ones are counted without their fields. */
const LINES_MAX = 100;

type Line = Readonly<Record<string, unknown>> & { readonly event: string };

/** Logs warnings. Repeats are logged as a periodic count, so that they cannot fill the disk. */
export class RepeatLog {
  readonly #log: Logger;
  /** The warnings of this period by their fields, and how often each was repeated. */
  readonly #repeats = new Map<string, { line: Line; message: string; count: number }>();

  constructor(log: Logger) {
    this.#log = log;
  }

  warn(fields: Line, message: string): void {
    if (this.#repeats.size === 0) setTimeout(() => this.#flush(), WINDOW_MS).unref();
    const hasRoom = this.#repeats.size < LINES_MAX || this.#repeats.has(JSON.stringify(fields));
    const line = hasRoom ? fields : { event: fields.event };
    const known = this.#repeats.get(JSON.stringify(line));
    if (known !== undefined) known.count += 1;
    else {
      this.#repeats.set(JSON.stringify(line), { line, message, count: 0 });
      this.#log.warn({ ...line, count: 1 }, message);
    }
  }

  #flush(): void {
    for (const { line, message, count } of this.#repeats.values())
      if (count > 0) this.#log.warn({ ...line, count }, message);
    this.#repeats.clear();
  }
}
