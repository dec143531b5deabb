export interface ChildCommand {
  readonly command: string;
  readonly args: readonly string[];
  /** Environment variables for the command, in addition to raftctl's own. */
  readonly environment: Readonly<Record<string, string>>;
}

/**
 * When to stop the command: as soon as either the monotonic clock or the wall clock reaches its
 * deadline. All processes of a host share the monotonic clock. The wall clock is also needed,
 * because the monotonic clock may stop while the host is suspended.
 */
export interface ChildDeadline {
  /** When to send SIGTERM. */
  readonly termAtMonotonicMs: number;
  readonly termAtWallMs: number;
  /** The time from SIGTERM to SIGKILL. With 0, only SIGKILL is sent. */
  readonly killAfterMs: number;
}

export type ToWatchdog =
  /** Starts a command. Valid only while no other command is running. */
  | { readonly type: 'run'; readonly command: ChildCommand; readonly deadline: ChildDeadline }
  | { readonly type: 'deadline'; readonly deadline: ChildDeadline }
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals }
  /** Sends SIGTERM now, then SIGKILL after `graceMs` or at the deadline, whichever is first. */
  | { readonly type: 'end'; readonly graceMs: number };

export type FromWatchdog =
  /** The watchdog process, which runs the user's command and stops it at the deadline, is ready. */
  | { readonly type: 'ready' }
  /** Reports the command's Unix session, so that raftctl can kill it if the watchdog dies. */
  | { readonly type: 'started'; readonly session: number }
  | { readonly type: 'failed'; readonly message: string }
  /** The watchdog was not permitted to signal this process group. */
  | { readonly type: 'refused'; readonly processGroup: number }
  /** All of the command's processes have exited. */
  | {
      readonly type: 'ended';
      readonly code: number | null;
      readonly signal: NodeJS.Signals | null;
      /** True if the watchdog stopped the child because the deadline passed. */
      readonly overdue: boolean;
    };

export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
