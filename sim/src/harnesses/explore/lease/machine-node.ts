import type { CommandResult, ElectionRecord, LeaseRecord } from '@raftd/coordinator';
import type { Violation } from '../scope.js';

/** One entry of the committed log. */
export interface LogEntry {
  /** The entry's cluster time, in steps. */
  readonly atStep: number;
  readonly payload: Uint8Array;
}

/** The history of one lease according to the log. */
export interface LeasePast {
  readonly granted: boolean;
  readonly ended: boolean;
  /** The number of applied renewals. An expiry must be conditional on this count. */
  readonly renewals: number;
}

/** Facts derived from the log alone. */
export interface LogPast {
  /** The highest token granted, or 0. */
  readonly lastToken: number;
  /** The current grant's token according to the events, or 0 if vacant. */
  readonly holder: number;
  /** The highest token of an accepted guarded write. */
  readonly writtenToken: number;
  readonly leases: readonly LeasePast[];
  /** The requests whose retries must get the cached reply, as sorted "session sequence" strings. */
  readonly answered: readonly string[];
}

/** The state machine's query results after one entry. */
export interface MachineView {
  readonly revision: number;
  readonly leases: readonly (LeaseRecord | undefined)[];
  readonly election: ElectionRecord | undefined;
  readonly needsTime: boolean;
}

/** A state machine state, with the first log that produced it. */
export interface MachineNode {
  readonly id: number;
  readonly log: readonly LogEntry[];
  readonly atStep: number;
  readonly past: LogPast;
  readonly view: MachineView;
  readonly violation: Violation | undefined;
}

/** An interned reply. Replies that differ only in revisions or grant times share one object. */
export interface Reply {
  readonly id: number;
  readonly result: CommandResult;
}

export interface Applied {
  readonly node: MachineNode;
  readonly reply: Reply;
  /** The client and token of the grant that this entry made, if any. */
  readonly granted: { readonly client: number; readonly token: number } | undefined;
}
