import type { RenewalLimit } from '@raftd/protocol';

/** The resolved settings of a client. See `ConnectOptions`. */
export interface CoreOptions {
  /** The default timeout of a call. */
  readonly timeoutMs: number;
  readonly connectTimeoutMs: number;
  /** How long to wait for any reply before trying another node. */
  readonly silenceMs: number;
  /** The ping interval of a connection that carries only watches. */
  readonly probeMs: number;
  readonly releaseTimeoutMs: number;
  /** The limit on calls that wait for a connection, or for earlier commands to be answered. */
  readonly waitingMax: number;
  readonly pendingBytesMax: number;
  /** While writes of this total size are unanswered, the next large one waits. */
  readonly unansweredBytesMax: number;
  /**
   * The limit on the time spent sending renewals and handling their replies. It must be low:
   * decoding, timers and garbage collection take even longer, and after a stall all leases are due
   * at once.
   */
  readonly renewals: RenewalLimit;
  /**
   * Limits a thread's unanswered requests for new leases to `perMsMax` for each millisecond of
   * their TTL. The TTL counts from the request, so in a larger burst the leases would be almost
   * expired when granted. A client may always have `min` requests, so that another client's slow
   * cluster cannot block it.
   */
  readonly requestedLeases: { readonly min: number; readonly perMsMax: number };
  /** Which leases the keep-alive thread renews, if the client can start one. */
  readonly threadRenews: 'all' | 'attempts';
  readonly blockedMaxMs: number;
  readonly label: string;
  /** The namespace and a slash. Empty without a namespace. */
  readonly prefix: string;
  /** Whether a denied call reads the user's roles, to say what it lacks. */
  readonly explainsDenials?: boolean | undefined;
  /** Whether `connect` returns without waiting for a connection. */
  readonly background?: boolean | undefined;
  /** Accepts endpoints of several clusters. Set by the tools that report or repair that. */
  readonly allowsOtherClusters?: boolean | undefined;
}

export const DEFAULT_CORE_OPTIONS: CoreOptions = {
  timeoutMs: 10_000,
  connectTimeoutMs: 2_000,
  silenceMs: 1_500,
  probeMs: 5_000,
  releaseTimeoutMs: 3_000,
  waitingMax: 10_000,
  pendingBytesMax: 128 * 1024 * 1024,
  unansweredBytesMax: 4 * 1024 * 1024,
  renewals: { shareMax: 0.12 },
  requestedLeases: { min: 8, perMsMax: 0.1 },
  threadRenews: 'attempts',
  blockedMaxMs: 3_600_000,
  label: 'client',
  prefix: '',
};
