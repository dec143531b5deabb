import type { CutMode } from '../../kernel/network.js';
import type { ReadKind } from '../../kernel/events.js';

/**
 * A command's target: a position or a current role. `leader` has the highest term. `old-leader` was
 * deposed and has not noticed.
 */
export type Target = number | 'leader' | 'old-leader' | 'follower';

/** A member's new role. `gone` removes it. */
export interface WantedMember {
  readonly node: Target;
  readonly role: 'voter' | 'learner' | 'gone';
}

/** One step of a schedule. */
export type Command =
  /** Time passes, and with it all that falls due: messages, writes, timers. */
  | { readonly type: 'advance'; readonly ms: number }
  | { readonly type: 'deliver'; readonly nth: number }
  | { readonly type: 'drop'; readonly nth: number }
  | { readonly type: 'duplicate'; readonly nth: number; readonly delayMs: number }
  /** An old message comes once more, whatever happened since. */
  | { readonly type: 'replay'; readonly nth: number; readonly delayMs: number }
  | {
      readonly type: 'propose';
      readonly to: Target;
      readonly count: number;
      readonly bytes: number;
    }
  | { readonly type: 'read'; readonly to: Target; readonly kind: ReadKind }
  | { readonly type: 'complete-write'; readonly node: Target }
  /** `landed`: whether the write in flight reached the disk though nobody was told. */
  | { readonly type: 'crash'; readonly node: Target; readonly landed: boolean }
  | { readonly type: 'restart'; readonly node: number }
  | { readonly type: 'crash-all'; readonly landed: boolean }
  | { readonly type: 'freeze'; readonly node: Target }
  | { readonly type: 'thaw'; readonly timersFirst: boolean }
  | { readonly type: 'isolate'; readonly node: Target; readonly mode: CutMode }
  /** Nodes whose bit is set against the others. */
  | { readonly type: 'split'; readonly mask: number; readonly mode: CutMode }
  | {
      readonly type: 'cut-one-way';
      readonly from: Target;
      readonly to: number;
      readonly mode: CutMode;
    }
  /** Nothing it sends arrives, or nothing arrives at it. */
  | { readonly type: 'mute'; readonly node: Target; readonly mode: CutMode }
  | { readonly type: 'deafen'; readonly node: Target; readonly mode: CutMode }
  | { readonly type: 'heal' }
  /** Asked of somebody as leader; several voters at once make a joint change (§4.3). */
  | {
      readonly type: 'change';
      readonly to: Target;
      readonly members: readonly WantedMember[];
    }
  | { readonly type: 'transfer'; readonly from: Target; readonly to: Target | 'anybody' }
  | { readonly type: 'step-down'; readonly node: Target }
  /** Its state as it is now goes into a file, and then its log begins later. */
  | { readonly type: 'snapshot'; readonly node: Target }
  /** It loses its disk and comes back as somebody else, if the others can do without it. */
  | { readonly type: 'empty'; readonly node: Target }
  /** Everything is made whole and time passes: what makes the next faults interesting. */
  | { readonly type: 'recover'; readonly ms: number };
