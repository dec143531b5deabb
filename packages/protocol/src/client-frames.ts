import { assertNever } from './assert.js';
import { type Decoded, decodingFrame, exceeded } from './decoded.js';
import { expectLength, list, optional, text, unknownTag } from './fields.js';
import { checkVersion, unpackFrame } from './frame-bytes.js';
import type { ClientHello, ClientToServerFrame } from './frames.js';
import type { WireLimits } from './limits.js';
import { nodeId } from './members.js';
import { pack } from './pack.js';
import { packRequest, type ReadRequests, readRequests } from './requests.js';
import { CLIENT_FRAME } from './tags.js';
import { PROTOCOL_VERSION, type ProtocolVersion } from './versions.js';
import { arrayItems } from './wire-shape.js';

/** A requests frame as the server takes it: what is valid, and what is to be answered at once. */
export interface DecodedRequests extends ReadRequests {
  readonly type: 'requests';
}

export type DecodedClientFrame = ClientHello | DecodedRequests;

/** A frame of requests that nobody has looked into yet: `decodeRequests` does, also in parts. */
export interface PackedRequests {
  readonly type: 'packed-requests';
  readonly rows: readonly unknown[];
}

export function encodeClientFrame(
  frame: ClientToServerFrame,
  version: ProtocolVersion = PROTOCOL_VERSION,
): Uint8Array {
  switch (frame.type) {
    case 'client-hello': {
      const fields = [CLIENT_FRAME['client-hello'], version, frame.clusterId];
      return pack(version < 3 ? fields : [...fields, frame.target]);
    }
    case 'requests':
      return pack([CLIENT_FRAME.requests, frame.requests.map(packRequest)]);
    default:
      return assertNever(frame);
  }
}

/** Values of a request outside its payload, which is bytes here: the widest is a watch's row. */
const VALUES_PER_REQUEST = 12;

/** Before anything is decoded: what is refused as a whole must cost next to nothing. */
function checkRequestsCount(bytes: Uint8Array, countMax: number): void {
  // `[tag, requests]`, both headers of one byte.
  if (bytes[1] !== CLIENT_FRAME.requests) return;
  const count = arrayItems(bytes, 2);
  if (count > countMax) throw exceeded('requests', countMax, count);
}

/** What a client sent. Never throws; an error here closes the connection. */
export function decodeClientFrame(
  bytes: Uint8Array,
  limits: WireLimits,
  version: ProtocolVersion = PROTOCOL_VERSION,
): Decoded<DecodedClientFrame> {
  const opened = openClientFrame(bytes, limits, version);
  if (!opened.ok) return opened;
  const frame = opened.value;
  if (frame.type === 'client-hello') return { ok: true, value: frame };
  return decodeRequests(frame.rows, limits);
}

/** The same, for whoever has more to do than to read a thousand requests at once. */
export function openClientFrame(
  bytes: Uint8Array,
  limits: WireLimits,
  version: ProtocolVersion = PROTOCOL_VERSION,
): Decoded<ClientHello | PackedRequests> {
  return decodingFrame(() => {
    checkRequestsCount(bytes, limits.requestsPerFrameMax);
    const valuesMax = 16 + VALUES_PER_REQUEST * limits.requestsPerFrameMax;
    const fields = unpackFrame(bytes, limits.frameBytesMax, valuesMax);
    switch (fields[0]) {
      case CLIENT_FRAME['client-hello']: {
        checkVersion(fields[1], version);
        expectLength(fields, 'client-hello', version < 3 ? 3 : 4);
        const clusterId = optional(fields[2], (id) => text(id, 'clusterId', limits.nameCharsMax));
        const target = optional(fields[3], (id) => nodeId(id, 'target'));
        return { type: 'client-hello', clusterId, ...(target !== undefined && { target }) };
      }
      case CLIENT_FRAME.requests:
        expectLength(fields, 'requests', 2);
        return {
          type: 'packed-requests',
          rows: list(fields[1], 'requests', limits.requestsPerFrameMax, (item) => item),
        };
      default:
        throw unknownTag('frame', fields[0]);
    }
  });
}

/** Of the rows of a frame, all or some. */
export function decodeRequests(
  rows: readonly unknown[],
  limits: WireLimits,
): Decoded<DecodedRequests> {
  return decodingFrame(() => ({ type: 'requests', ...readRequests(rows, limits) }));
}
