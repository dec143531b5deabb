// Builds the bytes of each protocol by hand, so that tests can send what no client library would.

export const HTTP2_PREFACE: Buffer = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

export const FRAME = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

export const FLAG = { endStream: 1, ack: 1, endHeaders: 4 } as const;

export function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

export function http2Frame(
  type: number,
  flags: number,
  stream: number,
  payload: Buffer = Buffer.alloc(0),
): Buffer {
  const length = uint32(payload.length).subarray(1);
  return Buffer.concat([length, Buffer.of(type, flags), uint32(stream), payload]);
}

/** An HPACK header block without compression. `:authority` is encoded as Go's clients do. */
export function headerBlock(headers: Readonly<Record<string, string>>): Buffer {
  const text = (value: string): Buffer => {
    const length = value.length < 127 ? [value.length] : [127, ...varint(value.length - 127)];
    return Buffer.concat([Buffer.from(length), Buffer.from(value, 'latin1')]);
  };
  return Buffer.concat(
    Object.entries(headers).flatMap(([name, value]) =>
      name === ':authority'
        ? [Buffer.of(0x41), text(value)]
        : [Buffer.of(0), text(name), text(value)],
    ),
  );
}

function varint(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)];
}

/** A protobuf field that holds bytes or a message. */
export function field(id: number, value: string | Buffer): Buffer {
  const bytes = Buffer.from(value);
  return Buffer.concat([Buffer.from([(id << 3) | 2, ...varint(bytes.length)]), bytes]);
}

export function grpcMessage(message: Buffer): Buffer {
  return Buffer.concat([Buffer.of(0), uint32(message.length), message]);
}

/** A client's WebSocket frame of less than 64 KiB, with a mask of zeros. */
export function webSocketFrame(opcode: number, payload: Uint8Array): Buffer {
  const { length } = payload;
  const size = length < 126 ? [0x80 | length] : [0x80 | 126, length >> 8, length & 255];
  return Buffer.concat([Buffer.of(0x80 | opcode, ...size, 0, 0, 0, 0), payload]);
}

export function httpHead(line: string, headers: Readonly<Record<string, string>>): Buffer {
  const lines = Object.entries({ host: 'localhost', ...headers }).map((pair) => pair.join(': '));
  return Buffer.from([`${line} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
}
