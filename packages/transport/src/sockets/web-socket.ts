import { errorBody, type ErrorBody, RELEASE, SUBPROTOCOL } from '@raftd/protocol';
import { type ClientOptions, type RawData, WebSocket } from 'ws';
import { closeReason } from './close-reason.js';
import { lookup } from '../peers/resolver.js';
import type { TlsDialer } from '../tls/tls-dialer.js';

/**
 * The header of every upgrade, and of its response, that holds the sender's release. It lets a
 * later release refuse this one.
 */
export const RELEASE_HEADER = 'raftd-release';

/** Options for the `ws` library's client and server. Its published types lack some of them. */
interface SocketLimits {
  readonly perMessageDeflate: false;
  readonly maxPayload: number;
  readonly maxBufferedChunks: number;
  readonly maxPendingAutoPongs: number;
  readonly skipUTF8Validation: boolean;
  readonly closeTimeout: number;
}

const BUFFERED_CHUNKS_MAX = 64 * 1024;
const PENDING_PONGS_MAX = 16;

/** The `ws` options that turn compression off and limit a connection's buffers. */
export function socketLimits(frameBytesMax: number, closeTimeoutMs: number): SocketLimits {
  return {
    perMessageDeflate: false,
    maxPayload: frameBytesMax,
    maxBufferedChunks: BUFFERED_CHUNKS_MAX,
    maxPendingAutoPongs: PENDING_PONGS_MAX,
    skipUTF8Validation: false,
    closeTimeout: closeTimeoutMs,
  };
}

// The version of `ws` for browsers exports no class.
if (typeof WebSocket !== 'function') {
  const remedy = 'in Jest, start the test file with /** @jest-environment node */';
  throw new Error(`raftd cannot run in a browser, or in an imitation such as jsdom; ${remedy}`);
}

/**
 * `ws` closes with only a code on invalid or oversized messages. This subclass routes those closes
 * through `refuse`, so that the remote side gets a full error.
 */
export class NamedCloseSocket extends WebSocket {
  /** Sends the error and closes the connection. `FrameSocket` sets it. */
  refuse: ((error: ErrorBody) => void) | undefined;

  override close(code?: number, data?: string | Buffer): void {
    const error =
      data === undefined && this.readyState === WebSocket.OPEN ? named(code) : undefined;
    if (error === undefined) super.close(code, data);
    else if (this.refuse === undefined) super.close(code, closeReason(error));
    else this.refuse(error);
  }
}

/** The error for a close code that `ws` uses for an invalid or oversized message. */
function named(code: number | undefined): ErrorBody | undefined {
  switch (code) {
    case 1009:
      return errorBody('FRAME_TOO_LARGE', 'message exceeds the frame size limit');
    case 1002:
    case 1007:
    case 1008:
      return errorBody('MALFORMED_FRAME', 'received an invalid WebSocket frame');
    default:
      return undefined;
  }
}

/** Sets an all-zero WebSocket mask, so that `ws` skips masking. Used only between nodes. */
export function zeroMask(mask: Buffer): void {
  mask.fill(0);
}

const FINAL_BINARY = 0x82;
const MASKED = 0x80;
const LENGTH_IN_16_BITS = 126;

/** Encodes a binary message of less than 64 KiB as one WebSocket frame (RFC 6455, section 5.2). */
export function wholeMessage(payload: Uint8Array, hasZeroMask: boolean): Buffer {
  const { length } = payload;
  const maskAt = length < LENGTH_IN_16_BITS ? 2 : 4;
  const payloadAt = hasZeroMask ? maskAt + 4 : maskAt;
  const frame = Buffer.allocUnsafe(payloadAt + length);
  frame[0] = FINAL_BINARY;
  frame[1] = (hasZeroMask ? MASKED : 0) | Math.min(length, LENGTH_IN_16_BITS);
  if (length >= LENGTH_IN_16_BITS) frame.writeUInt16BE(length, 2);
  if (hasZeroMask) frame.writeUInt32BE(0, maskAt);
  frame.set(payload, payloadAt);
  return frame;
}

export interface DialSecurity {
  readonly tls?: TlsDialer | undefined;
  /** The node id that the other side's certificate must name. Default: the dialed host. */
  readonly node?: string | undefined;
}

/** Starts connecting. Returns undefined if the address is invalid. */
export function dial(
  address: string,
  path: string,
  options: ClientOptions,
  { tls, node }: DialSecurity = {},
): NamedCloseSocket | undefined {
  const secure: object | undefined = tls?.optionsFor(address, node);
  const url = `${secure ? 'wss' : 'ws'}://${address}${path}`;
  if (!URL.canParse(url)) return undefined;
  const headers = { ...options.headers, [RELEASE_HEADER]: RELEASE };
  // `lookup` is not a `ws` option, but it takes effect because `ws` forwards unknown options to
  // `http.request`.
  const withLookup = { ...options, headers, ...secure, lookup };
  const socket = new NamedCloseSocket(url, [SUBPROTOCOL], withLookup);
  tls?.observe(address, socket);
  return socket;
}

/** Returns a binary message's bytes, or undefined for a text message. */
export function receivedBytes(data: RawData, isBinary: boolean): Uint8Array | undefined {
  if (!isBinary) return undefined;
  if (Array.isArray(data)) return Buffer.concat(data);
  return data instanceof ArrayBuffer ? new Uint8Array(data) : data;
}
