import type { ErrorBody, ErrorCode } from '@raftd/protocol';

/**
 * WebSocket close codes (RFC 6455 §7.4.1). The full error is in the goodbye frame that precedes the
 * close frame.
 */
const CLOSE_CODES: Readonly<Partial<Record<ErrorCode, number>>> = {
  MALFORMED_FRAME: 1002,
  UNSUPPORTED_VERSION: 1002,
  FRAME_TOO_LARGE: 1009,
  SHUTTING_DOWN: 1001,
  OVERLOADED: 1013,
  TOO_MANY_CONNECTIONS: 1013,
};
const POLICY_VIOLATION = 1008;

/** A close frame holds 125 bytes, two of them the code. */
const REASON_BYTES_MAX = 123;

export function closeCode(code: ErrorCode): number {
  return CLOSE_CODES[code] ?? POLICY_VIOLATION;
}

/** The error code and message, truncated to fit a close frame. */
export function closeReason(error: ErrorBody): string {
  const text = `${error.code}: ${error.message}`;
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(REASON_BYTES_MAX)).read);
}
