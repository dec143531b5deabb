import type { ByteString, LoggedCommand } from '@raftd/protocol';
import type { CanonicalEntry } from './canonical-entry.js';

/** The target of a delete: one key, or the range [start, end). */
export interface DeletedKeys {
  readonly start: ByteString;
  readonly end: ByteString | undefined;
}

/** A log entry in which a client's command deleted keys. */
export interface LoggedDelete {
  readonly revision: number;
  /** True time of the first apply. */
  readonly appliedAtMs: number;
  readonly asked: DeletedKeys;
  /** The deleted keys, up to the limit per entry. */
  readonly keys: readonly ByteString[];
  /** Whether keys remained because of that limit. */
  readonly more: boolean;
}

/**
 * The log does not identify the call behind a delete. Each call with an unknown outcome takes the
 * first matching delete that no reply accounts for; such calls are interchangeable. A leftover
 * delete ran twice, or ran although it was reported as rejected.
 */
export class UnclaimedDeletes {
  readonly #logged: LoggedDelete[] = [];
  readonly #taken = new Set<LoggedDelete>();

  follow({ logged, result, changes, appliedAtMs }: CanonicalEntry): void {
    const asked = logged === undefined ? undefined : deletedKeys(logged.command);
    if (asked === undefined || changes === undefined) return;
    const { revision, events } = changes;
    const keys = events.flatMap((event) => (event.type === 'delete' ? [event.key] : []));
    const more = result.type === 'delete-range' && result.more;
    this.#logged.push({ revision, appliedAtMs, asked, keys, more });
  }

  /**
   * Takes a delete that matches a call made at `callMs`, if any. `claimed` holds the revisions that
   * replies already account for.
   */
  take(asked: DeletedKeys, callMs: number, claimed: ReadonlySet<number>): LoggedDelete | undefined {
    const found = this.#logged.find(
      (one) =>
        one.appliedAtMs >= callMs &&
        one.asked.start === asked.start &&
        one.asked.end === asked.end &&
        !claimed.has(one.revision) &&
        !this.#taken.has(one),
    );
    if (found !== undefined) this.#taken.add(found);
    return found;
  }

  /** The first delete that no reply or call accounts for. */
  leftOver(claimed: ReadonlySet<number>): LoggedDelete | undefined {
    return this.#logged.find((one) => !claimed.has(one.revision) && !this.#taken.has(one));
  }
}

function deletedKeys(command: LoggedCommand['command']): DeletedKeys | undefined {
  if (command.type === 'delete') return { start: command.key, end: undefined };
  if (command.type === 'delete-range') return { start: command.start, end: command.end };
  return undefined;
}
