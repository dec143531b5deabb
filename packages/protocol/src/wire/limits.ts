/** Message size limits. Exceeding one gives LIMIT_EXCEEDED or FRAME_TOO_LARGE. */
export interface WireLimits {
  readonly frameBytesMax: number;
  readonly keyBytesMax: number;
  readonly valueBytesMax: number;
  readonly txnOperationsMax: number;
  /** The maximum encoded size of a transaction, and of any other command. */
  readonly txnBytesMax: number;
  readonly nameCharsMax: number;
  /** The maximum length of the reason for an eviction, transfer, pause or resume. */
  readonly reasonCharsMax: number;
  /** The maximum size of a candidate's metadata. */
  readonly metadataBytesMax: number;
  /** The highest `limit` that a range, list or history query may ask for. */
  readonly rangeLimitMax: number;
  /** The maximum number of lease renewals in one command. */
  readonly renewalsMax: number;
  readonly requestsPerFrameMax: number;
}

export const DEFAULT_WIRE_LIMITS: WireLimits = {
  frameBytesMax: 4 * 1024 * 1024,
  keyBytesMax: 4 * 1024,
  valueBytesMax: 1024 * 1024,
  txnOperationsMax: 128,
  txnBytesMax: 1536 * 1024,
  nameCharsMax: 256,
  reasonCharsMax: 1024,
  metadataBytesMax: 4 * 1024,
  rangeLimitMax: 10_000,
  // The number of renewals per request is limited, because their results must fit in one frame and
  // each result lists the leaderships and locks of its lease.
  renewalsMax: 1_000,
  requestsPerFrameMax: 1_000,
};

/**
 * Limits that allow any size. Used for log entries, which every replica must decode regardless of
 * its own limits, and for server replies, which the frame size already bounds.
 */
export const UNLIMITED: WireLimits = {
  frameBytesMax: Number.MAX_SAFE_INTEGER,
  keyBytesMax: Number.MAX_SAFE_INTEGER,
  valueBytesMax: Number.MAX_SAFE_INTEGER,
  txnOperationsMax: Number.MAX_SAFE_INTEGER,
  txnBytesMax: Number.MAX_SAFE_INTEGER,
  nameCharsMax: Number.MAX_SAFE_INTEGER,
  reasonCharsMax: Number.MAX_SAFE_INTEGER,
  metadataBytesMax: Number.MAX_SAFE_INTEGER,
  rangeLimitMax: Number.MAX_SAFE_INTEGER,
  renewalsMax: Number.MAX_SAFE_INTEGER,
  requestsPerFrameMax: Number.MAX_SAFE_INTEGER,
};

/**
 * The longest key of the etcd API. V8 hashes only the length of a string of 16,384 characters or
 * more, so a set of such keys would be slow.
 */
export const ETCD_KEY_BYTES_MAX = 16_000;

/**
 * The maximum length of the start or end of a key range. It allows one byte more than the longest
 * etcd key, because the range of a single key ends at that key plus a zero byte.
 */
export function boundBytesMax({ keyBytesMax }: WireLimits): number {
  return Math.max(keyBytesMax, ETCD_KEY_BYTES_MAX + 1);
}
