/**
 * Types and limits of history files. docs/internals/simulator.md describes the format. Empty lines
 * are skipped, and operations may come in any order.
 */

import type { KvOperation } from './kv-operations.js';
import type { RegisterOperation } from './register.js';
import type { Value } from './value.js';

export const HISTORY_FORMAT = 'raftd-history';
export const HISTORY_VERSION = 1;

/** A parsed history file. Each operation's id is its line number. */
export type HistoryFile =
  | {
      readonly model: 'register';
      readonly initial: Value;
      readonly history: readonly RegisterOperation[];
    }
  | { readonly model: 'key-value'; readonly history: readonly KvOperation[] };

export interface HistoryFileLimits {
  readonly operationsMax: number;
  readonly lineCharsMax: number;
  /** The length of a process name or key. */
  readonly nameCharsMax: number;
  /** The number of comparisons or steps in one list of a transaction. */
  readonly txnStepsMax: number;
  /** The nesting depth of a value. */
  readonly valueDepthMax: number;
}

export const DEFAULT_HISTORY_FILE_LIMITS: HistoryFileLimits = {
  operationsMax: 1_000_000,
  lineCharsMax: 1_048_576,
  nameCharsMax: 4096,
  txnStepsMax: 128,
  valueDepthMax: 64,
};
