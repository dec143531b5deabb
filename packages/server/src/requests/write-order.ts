import {
  type ClientCommand,
  errorBody,
  type ErrorBody,
  type SessionId,
  type Stamp,
  type WritePlace,
} from '@raftd/protocol';
import { QueueMap } from '@raftd/queues';
import type { StateMachine } from '../ports.js';

const OUT_OF_ORDER: ErrorBody = errorBody(
  'TOO_MANY_REQUESTS',
  'the write must wait for another write of this client',
);

const OVERTAKEN: ErrorBody = errorBody(
  'STALE_REQUEST',
  'a later write of this client has been applied',
);

const CLOSED: ErrorBody = errorBody('SESSION_EXPIRED', 'the client has closed its sessions');

/** A client's highest sequence number in the log, and the index of its last unapplied entry. */
interface LoggedWrites {
  sequence: number;
  index: number;
}

/**
 * Keeps each client's writes in order: a write enters the log only after the write in its
 * `WritePlace.after`, and never after a later one. A serving leader knows its whole log, because
 * the entries of earlier terms are applied, and it has proposed the others.
 */
export class WriteOrder {
  readonly #machine: Pick<StateMachine, 'state'>;
  /** The clients that have unapplied entries, under the ids of both their sessions. */
  readonly #unapplied = new QueueMap<SessionId, LoggedWrites>();

  constructor(machine: Pick<StateMachine, 'state'>) {
    this.#machine = machine;
  }

  /** Whether the command was applied, so that another attempt only fetches its reply. */
  hasRun({ session, sequence }: Stamp): boolean {
    return this.#machine.state.sessions.get(session)?.replies.has(sequence) === true;
  }

  /** Returns an error if proposing the write now would break the order of its client's writes. */
  refusal(stamp: Stamp, command: ClientCommand, place: WritePlace): ErrorBody | undefined {
    // A closed session no longer shows how far its client got.
    if (this.#machine.state.sessions.get(place.otherSession)?.closed === true) return CLOSED;
    const last = this.#progress(stamp, place).sequence;
    if (stamp.sequence > last) return place.after <= last ? undefined : OUT_OF_ORDER;
    if (this.hasRun(stamp) || readsOnly(command)) return undefined;
    // A later write is in the log. Until that one is applied, an earlier attempt of this write may
    // still be ahead of it, so the refusal is not final.
    return stamp.sequence > this.#lastApplied(stamp, place) ? OUT_OF_ORDER : OVERTAKEN;
  }

  /** Records that a client's write was proposed at log index `index`. */
  proposed(stamp: Stamp, place: WritePlace, user: string | undefined, index: number): void {
    if (this.#isForeign(stamp.session, user) || this.#isForeign(place.otherSession, user)) return;
    const progress = this.#progress(stamp, place);
    progress.sequence = Math.max(progress.sequence, stamp.sequence);
    progress.index = index;
    this.#unapplied.set(stamp.session, progress);
    this.#unapplied.set(place.otherSession, progress);
  }

  /** Forgets the sessions whose proposed writes have all been applied. */
  settle(appliedIndex: number): void {
    for (const [session, { index }] of this.#unapplied) {
      if (index <= appliedIndex) this.#unapplied.delete(session);
    }
  }

  /** The client's last write in the log, whether or not it has been applied. */
  #progress(stamp: Stamp, place: WritePlace): LoggedWrites {
    const known = this.#unapplied.get(stamp.session) ?? this.#unapplied.get(place.otherSession);
    return known ?? { sequence: this.#lastApplied(stamp, place), index: 0 };
  }

  /**
   * The client's highest applied sequence number. A session keeps the reply of each applied command
   * until `mark`, the client's lowest unanswered number, has passed it.
   */
  #lastApplied(stamp: Stamp, place: WritePlace): number {
    let last = 0;
    for (const id of [stamp.session, place.otherSession]) {
      const session = this.#machine.state.sessions.get(id);
      if (session === undefined) continue;
      last = Math.max(last, session.mark - 1);
      for (const sequence of session.replies.keys()) last = Math.max(last, sequence);
    }
    return last;
  }

  /** Whether the session belongs to another user, whose writes this user must not hold up. */
  #isForeign(id: SessionId, user: string | undefined): boolean {
    const { auth, sessions } = this.#machine.state;
    return auth.record.enabled && (sessions.get(id)?.user ?? user) !== user;
  }
}

/**
 * Whether the command is a transaction that only reads. A session may keep no reply for it, so a
 * retry has to run it again.
 */
function readsOnly(command: ClientCommand): boolean {
  if (command.type !== 'txn') return false;
  return [...command.success, ...command.failure].every(({ type }) => type === 'get');
}
