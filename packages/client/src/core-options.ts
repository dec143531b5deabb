/** The resolved settings of a client. See `ConnectOptions`. */
export interface CoreOptions {
  /** The default timeout of a call. */
  readonly timeoutMs: number;
  readonly connectTimeoutMs: number;
  readonly silenceMs: number;
  readonly probeMs: number;
  readonly releaseTimeoutMs: number;
  readonly waitingMax: number;
  readonly pendingBytesMax: number;
  readonly blockedMaxMs: number;
  readonly label: string;
  readonly background?: boolean | undefined;
}

export const DEFAULT_CORE_OPTIONS: CoreOptions = {
  timeoutMs: 10_000,
  connectTimeoutMs: 2_000,
  silenceMs: 1_500,
  probeMs: 5_000,
  releaseTimeoutMs: 3_000,
  waitingMax: 10_000,
  pendingBytesMax: 128 * 1024 * 1024,
  blockedMaxMs: 5_000,
  label: 'client',
};
