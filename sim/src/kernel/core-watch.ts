import type { NodeId, Raft } from '@raftd/raft';
import { checkInvariants } from '@raftd/raft';
import { type CoreSnapshot, type CoreView, snapshotOf } from './core-view.js';
import type { Cause, Stepped } from './events.js';
import type { LogMirror } from './log-mirror.js';
import { viewOf } from './raft-view.js';

/** Compares a `Raft` instance's state before and after each input, and reports the changes. */
export class CoreWatch {
  readonly view: CoreView;
  readonly #node: NodeId;
  readonly #core: Raft;
  readonly #log: LogMirror;
  readonly #observe: (event: Stepped) => void;
  #last: CoreSnapshot;

  /** `log` is kept across restarts, to detect entries that a restart lost. */
  constructor(node: NodeId, core: Raft, log: LogMirror, observe: (event: Stepped) => void) {
    this.view = viewOf(core);
    this.#node = node;
    this.#core = core;
    this.#log = log;
    this.#observe = observe;
    this.#last = snapshotOf(this.view);
  }

  /** Call this just before an input. It returns the current state. */
  before(): CoreSnapshot {
    return this.#look();
  }

  /** Call this after an input. It checks Raft's own invariants. `before` is undefined at boot. */
  stepped(cause: Cause, before: CoreSnapshot | undefined): void {
    const { view } = this;
    checkInvariants(this.#core.state);
    const log = this.#log.follow(view);
    const after = this.#look();
    this.#observe({ type: 'stepped', node: this.#node, cause, before, after, view, log });
  }

  /** Call this after `ready()`, in which a leader may change its configuration. */
  readied(before: CoreSnapshot): void {
    if (!isAsSeen(before, this.view)) this.stepped({ type: 'ready' }, before);
  }

  /** Reuses the previous copy if nothing changed. */
  #look(): CoreSnapshot {
    if (!isAsSeen(this.#last, this.view)) this.#last = snapshotOf(this.view);
    return this.#last;
  }
}

function isAsSeen(seen: CoreSnapshot, view: CoreView): boolean {
  return (
    seen.electionDeadlineMs === view.electionDeadlineMs &&
    seen.appliedIndex === view.appliedIndex &&
    seen.commitIndex === view.commitIndex &&
    seen.lastIndex === view.lastIndex &&
    seen.role === view.role &&
    seen.leaderId === view.leaderId &&
    seen.term === view.term &&
    seen.votedFor === view.votedFor
  );
}
