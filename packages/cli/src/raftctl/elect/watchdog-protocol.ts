export interface ChildCommand {
  readonly command: string;
  readonly args: readonly string[];
  /** On top of the one that raftctl has. */
  readonly environment: Readonly<Record<string, string>>;
}

/**
 * When the child must be gone. Both clocks count, whichever comes first: the monotonic one may
 * stop in a suspend. CLOCK_MONOTONIC is one for all processes of a host.
 */
export interface ChildDeadline {
  /** The child is told to end from here on: the grant is no longer held. */
  readonly termAtMonotonicMs: number;
  readonly termAtWallMs: number;
  /** From SIGTERM to SIGKILL, still before the lease can pass on; 0: no SIGTERM, but SIGKILL. */
  readonly killAfterMs: number;
}

export type ToWatchdog =
  /** Only when none runs. */
  | { readonly type: 'run'; readonly command: ChildCommand; readonly deadline: ChildDeadline }
  | { readonly type: 'deadline'; readonly deadline: ChildDeadline }
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals }
  /** End the child now: `graceMs` as `killAfterMs`, or less where the deadline comes before. */
  | { readonly type: 'end'; readonly graceMs: number };

export type FromWatchdog =
  /** It is there, and takes commands, one after the other. */
  | { readonly type: 'ready' }
  /** Whom raftctl ends where the watchdog is killed. */
  | { readonly type: 'started'; readonly session: number }
  | { readonly type: 'failed'; readonly message: string }
  /** The group cannot be signalled any more: it has taken on other rights. */
  | { readonly type: 'refused'; readonly processGroup: number }
  /** The whole session is gone. */
  | {
      readonly type: 'ended';
      readonly code: number | null;
      readonly signal: NodeJS.Signals | null;
      /** True: the deadline passed before anybody told the watchdog to end the child. */
      readonly overdue: boolean;
    };

export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
