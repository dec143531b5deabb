import type { ReadKind } from '../../kernel/events.js';
import type { CutMode } from '../../kernel/network.js';
import type { WorldProfile } from '../../kernel/profile.js';

/** The settings and commands of one simulation run. A schedule can be shrunk and replayed. */
export interface Schedule {
  readonly profile: WorldProfile;
  readonly commands: readonly Command[];
}

/**
 * The node that a command acts on, given by its position in the node list or by its current role.
 * `leader` is the leader with the highest term. `old-leader` is a deposed leader that still
 * believes it leads.
 */
export type Target = number | 'leader' | 'old-leader' | 'follower';

/** A member's new role. `gone` removes it. */
export interface WantedMember {
  readonly node: Target;
  readonly role: 'voter' | 'learner' | 'gone';
}

/** One step of a schedule. */
export type Command =
  /** Advances time, and runs the deliveries, writes and timers that become due. */
  | { readonly type: 'advance'; readonly ms: number }
  | { readonly type: 'deliver'; readonly nth: number }
  | { readonly type: 'drop'; readonly nth: number }
  | { readonly type: 'duplicate'; readonly nth: number; readonly delayMs: number }
  /** Delivers an old message again, regardless of what has happened since. */
  | { readonly type: 'replay'; readonly nth: number; readonly delayMs: number }
  | {
      readonly type: 'propose';
      readonly to: Target;
      readonly count: number;
      readonly bytes: number;
    }
  | { readonly type: 'read'; readonly to: Target; readonly kind: ReadKind }
  | { readonly type: 'complete-write'; readonly node: Target }
  /** With `landed`, the write in flight reaches the disk but is never acknowledged. */
  | { readonly type: 'crash'; readonly node: Target; readonly landed: boolean }
  | { readonly type: 'restart'; readonly node: number }
  | { readonly type: 'crash-all'; readonly landed: boolean }
  | { readonly type: 'freeze'; readonly node: Target }
  | { readonly type: 'thaw'; readonly timersFirst: boolean }
  | { readonly type: 'isolate'; readonly node: Target; readonly mode: CutMode }
  /** Partitions the nodes whose bit is set in `mask` from the others. */
  | { readonly type: 'split'; readonly mask: number; readonly mode: CutMode }
  | {
      readonly type: 'cut-one-way';
      readonly from: Target;
      readonly to: number;
      readonly mode: CutMode;
    }
  /** `mute` cuts the node's outgoing links, and `deafen` cuts its incoming links. */
  | { readonly type: 'mute'; readonly node: Target; readonly mode: CutMode }
  | { readonly type: 'deafen'; readonly node: Target; readonly mode: CutMode }
  | { readonly type: 'heal' }
  /** Asks `to` for a membership change. Changing several voters uses joint consensus (§4.3). */
  | {
      readonly type: 'change';
      readonly to: Target;
      readonly members: readonly WantedMember[];
    }
  | { readonly type: 'transfer'; readonly from: Target; readonly to: Target | 'anybody' }
  | { readonly type: 'step-down'; readonly node: Target }
  /** Takes a snapshot of the node's current state, and then compacts its log. */
  | { readonly type: 'snapshot'; readonly node: Target }
  /** Wipes the node's disk and gives it a new incarnation, unless the other nodes need its data. */
  | { readonly type: 'empty'; readonly node: Target }
  /** Repairs all faults and advances time, so that later faults hit a working cluster. */
  | { readonly type: 'recover'; readonly ms: number };
