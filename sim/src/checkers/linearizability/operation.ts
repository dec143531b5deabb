/** One call and its outcome. Times are in milliseconds on one clock that all processes share. */
export interface Operation<Input, Output> {
  /** Unique in its history. */
  readonly id: number;
  readonly process: string;
  readonly callMs: number;
  /**
   * Undefined if the outcome is unknown. The operation then stays open to the end of the history.
   */
  readonly returnMs: number | undefined;
  readonly input: Input;
  /** Undefined if and only if `returnMs` is undefined. */
  readonly output: Output | undefined;
}

export type History<Input, Output> = readonly Operation<Input, Output>[];

/** The process name for spontaneous operations, such as a lease expiry. */
export const CLUSTER_PROCESS = 'cluster';

export function isUnknown({ returnMs }: Operation<unknown, unknown>): boolean {
  return returnMs === undefined;
}
