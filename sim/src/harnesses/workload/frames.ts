import {
  type ClientToServerFrame,
  decodeClientFrame,
  type Decoded,
  type DecodedClientFrame,
  decodeServerFrame,
  DEFAULT_WIRE_LIMITS,
  encodeClientFrame,
  encodeServerFrame,
  type Reply,
  type ServerToClientFrame,
} from '@raftd/protocol';

/** A frame in flight: encoded bytes as in production, or the object itself. */
export type Carried<Frame> = Frame | Uint8Array;

/** Unless frames are `encoded`, they are passed by reference, which is faster. */
export function carryUp(
  encoded: boolean,
  frame: ClientToServerFrame,
): Carried<ClientToServerFrame> {
  return encoded ? fitting(encodeClientFrame(frame)) : frame;
}

export function carryDown(
  encoded: boolean,
  frame: ServerToClientFrame,
): Carried<ServerToClientFrame> {
  return encoded ? fitting(encodeServerFrame(frame)) : frame;
}

/** Decodes a client's frame. The network never corrupts frames, so a failure is a bug. */
export function readUp(bytes: Uint8Array): DecodedClientFrame {
  return expectDecoded(decodeClientFrame(bytes, DEFAULT_WIRE_LIMITS));
}

export function readDown(bytes: Uint8Array): ServerToClientFrame {
  return expectDecoded(decodeServerFrame(bytes, DEFAULT_WIRE_LIMITS));
}

/** The approximate size of a request or a small frame. */
const FRAME_BYTES = 64;
const ROW_BYTES = 96;

export function bytesUp(carried: Carried<ClientToServerFrame>): number {
  if (carried instanceof Uint8Array) return carried.length;
  return carried.type === 'requests' ? carried.requests.length * ROW_BYTES : FRAME_BYTES;
}

export function bytesDown(carried: Carried<ServerToClientFrame>): number {
  if (carried instanceof Uint8Array) return carried.length;
  let bytes = FRAME_BYTES;
  if (carried.type === 'replies') {
    for (const reply of carried.replies) bytes += replyBytes(reply);
  } else if (carried.type === 'events') {
    for (const { events } of carried.changes) bytes += events.length * ROW_BYTES;
  }
  return bytes;
}

function replyBytes({ body }: Reply): number {
  const isRange = body.type === 'query' && body.result.type === 'range';
  return isRange ? (1 + body.result.records.length) * ROW_BYTES : ROW_BYTES;
}

function fitting(bytes: Uint8Array): Uint8Array {
  const limit = DEFAULT_WIRE_LIMITS.frameBytesMax;
  if (bytes.length <= limit) return bytes;
  throw new Error(`assertion failed: a frame of ${bytes.length} bytes, the limit is ${limit}`);
}

function expectDecoded<Frame>(decoded: Decoded<Frame>): Frame {
  if (decoded.ok) return decoded.value;
  const { code, message } = decoded.error;
  throw new Error(`assertion failed: a frame cannot be read: ${code}: ${message}`);
}
