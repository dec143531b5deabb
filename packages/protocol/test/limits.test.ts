import { expect, test } from 'vitest';
import {
  type ByteString,
  byteString,
  bytesOf,
  type ClientCommand,
  type ClientRequest,
  commandCodec,
  DEFAULT_WIRE_LIMITS,
  decodeClientFrame,
  decodeServerFrame,
  encodeClientCommand,
  encodeClientFrame,
  encodeCommand,
  encodeServerFrame,
  type LeaseId,
  prefixEnd,
  type SessionId,
  utf8ByteString,
  type WireLimits,
} from '../src/index.js';

const stamp = { session: 's' as SessionId, openedAtMs: 0, sequence: 1, mark: 0 };
const key = utf8ByteString('k');
const lease = 'l' as LeaseId;

function command(requestId: number, value: ClientCommand): ClientRequest {
  const payload = encodeClientCommand(stamp, value);
  return { type: 'command', requestId, payload, logged: { stamp, command: value } };
}

function put(value: Uint8Array, at: ByteString = key): ClientCommand {
  return { type: 'put', key: at, value, lease: undefined, guards: [] };
}

/** Encodes one request and validates it as the server does. */
function validate(request: ClientRequest, limits: Partial<WireLimits> = {}): unknown {
  const frame = encodeClientFrame({ type: 'requests', requests: [request] });
  const decoded = decodeClientFrame(frame, { ...DEFAULT_WIRE_LIMITS, ...limits });
  if (!decoded.ok || decoded.value.type !== 'requests') return decoded;
  return decoded.value.refused[0] ?? 'accepted';
}

function exceeded(field: string, limit: number, actual: number): object {
  return { error: { code: 'LIMIT_EXCEEDED', details: { field, limit, actual } } };
}

test('keys and values are accepted up to their limits, and the error names field and limit', () => {
  const { keyBytesMax, valueBytesMax } = DEFAULT_WIRE_LIMITS;
  const longKey = utf8ByteString('k'.repeat(keyBytesMax));
  expect(validate(command(1, put(new Uint8Array(valueBytesMax), longKey)))).toBe('accepted');
  expect(validate(command(1, put(new Uint8Array(valueBytesMax + 1))))).toMatchObject(
    exceeded('value', valueBytesMax, valueBytesMax + 1),
  );
  const tooLong = utf8ByteString('k'.repeat(keyBytesMax + 1));
  expect(validate(command(1, put(new Uint8Array(1), tooLong)))).toMatchObject(
    exceeded('key', keyBytesMax, keyBytesMax + 1),
  );
});

test('the message of an exceeded limit says what was counted', () => {
  expect(validate(command(1, put(new Uint8Array(9))), { valueBytesMax: 8 })).toMatchObject({
    error: { message: 'value has 9 bytes, above its limit of 8' },
  });
});

test('the operation limit of a transaction covers both branches', () => {
  const txn = (success: number, failure: number): ClientRequest => {
    const get = { type: 'get', key } as const;
    return command(1, {
      type: 'txn',
      compares: [],
      success: Array.from({ length: success }, () => get),
      failure: Array.from({ length: failure }, () => get),
      guards: [],
    });
  };
  expect(validate(txn(64, 64))).toBe('accepted');
  expect(validate(txn(64, 65))).toMatchObject(exceeded('operations', 128, 129));
});

test('a transaction is bounded in bytes', () => {
  const operation = { type: 'put', key, value: new Uint8Array(800_000), lease: undefined } as const;
  const operations = [operation, operation];
  const txn = { type: 'txn', compares: [], success: operations, failure: [], guards: [] } as const;
  expect(validate(command(1, txn))).toMatchObject({
    error: { code: 'LIMIT_EXCEEDED', details: { field: 'command', limit: 1536 * 1024 } },
  });
});

test('an error inside a list names the item', () => {
  const operations = [
    { type: 'get', key } as const,
    { type: 'put', key, value: new Uint8Array(20), lease: undefined } as const,
  ];
  const txn = { type: 'txn', compares: [], success: operations, failure: [], guards: [] } as const;
  expect(validate(command(1, txn), { valueBytesMax: 10 })).toMatchObject(
    exceeded('success[1].value', 10, 20),
  );
});

test('renewals, names, reasons and range limits are bounded', () => {
  const renewals = Array.from({ length: 4 }, () => ({ lease, attempt: 1 }));
  expect(validate(command(1, { type: 'lease-renew', renewals }), { renewalsMax: 3 })).toMatchObject(
    exceeded('renewals', 3, 4),
  );
  const revoke = command(1, { type: 'lease-revoke', lease: 'x'.repeat(257) as LeaseId });
  expect(validate(revoke)).toMatchObject(exceeded('lease', 256, 257));
  const pause = (reason: string): ClientRequest =>
    command(1, { type: 'election-pause', election: 'e', reason });
  expect(validate(pause('x'.repeat(1024)))).toBe('accepted');
  expect(validate(pause('x'.repeat(1025)))).toMatchObject(exceeded('reason', 1024, 1025));
  const range: ClientRequest = {
    type: 'query',
    requestId: 1,
    consistency: 'stale',
    query: { type: 'range', start: key, end: undefined, limit: 10_001 },
  };
  expect(validate(range)).toMatchObject(exceeded('limit', 10_000, 10_001));
});

test('values that are never accepted are INVALID_ARGUMENT with the field', () => {
  const invalid = (field: string): object => {
    return { error: { code: 'INVALID_ARGUMENT', details: { field } } };
  };
  expect(validate(command(1, put(new Uint8Array(1), utf8ByteString(''))))).toMatchObject(
    invalid('key'),
  );
  for (const ttlMs of [0, -1, 1.5, 2 ** 53, Number.NaN]) {
    expect(validate(command(1, { type: 'lease-grant', lease, ttlMs }))).toMatchObject(
      invalid('ttlMs'),
    );
  }
});

test.each([4, 10_000])(
  '%i requests in a frame with a limit of 3 close the connection',
  (length) => {
    const requests = Array.from(
      { length },
      (_, requestId) => ({ type: 'status', requestId }) as const,
    );
    const decoded = decodeClientFrame(encodeClientFrame({ type: 'requests', requests }), {
      ...DEFAULT_WIRE_LIMITS,
      requestsPerFrameMax: 3,
    });
    expect(decoded).toMatchObject({ ok: false, ...exceeded('requests', 3, length) });
  },
);

test('a frame above its limit is FRAME_TOO_LARGE before anything in it is read', () => {
  const limits = { ...DEFAULT_WIRE_LIMITS, frameBytesMax: 100 };
  expect(decodeClientFrame(new Uint8Array(101), limits)).toMatchObject({
    ok: false,
    error: { code: 'FRAME_TOO_LARGE', details: { limit: 100, actual: 101 } },
  });
});

test('an invalid request is refused by its id, and the others in its frame are accepted', () => {
  const requests = [
    command(1, put(new Uint8Array(1))),
    command(2, put(new Uint8Array(1), utf8ByteString(''))),
    { type: 'status', requestId: 3 } as const,
  ];
  const decoded = decodeClientFrame(
    encodeClientFrame({ type: 'requests', requests }),
    DEFAULT_WIRE_LIMITS,
  );
  expect(decoded).toMatchObject({
    ok: true,
    value: {
      requests: [{ requestId: 1 }, { requestId: 3 }],
      refused: [{ requestId: 2, error: { code: 'INVALID_ARGUMENT' } }],
    },
  });
});

test('a request of an unknown kind gets UNKNOWN_REQUEST, and the connection stays open', () => {
  // MessagePack for a `requests` frame. Its only request has the unknown tag 99 and the id 7.
  const frame = Uint8Array.of(0x92, 2, 0x91, 0x92, 99, 7);
  expect(decodeClientFrame(frame, DEFAULT_WIRE_LIMITS)).toMatchObject({
    ok: true,
    value: { refused: [{ requestId: 7, error: { code: 'UNKNOWN_REQUEST' } }] },
  });
  // In this frame, request 7 is a command whose encoded payload has the unknown tag 40.
  const payload = [0x91, 40];
  const command = Uint8Array.of(0x92, 2, 0x91, 0x93, 1, 7, 0xc4, payload.length, ...payload);
  expect(decodeClientFrame(command, DEFAULT_WIRE_LIMITS)).toMatchObject({
    ok: true,
    value: { refused: [{ requestId: 7, error: { code: 'UNKNOWN_REQUEST' } }] },
  });
});

test('a request without an id makes the frame malformed', () => {
  const frame = Uint8Array.of(0x92, 2, 0x91, 0x92, 5, 0xc0);
  expect(decodeClientFrame(frame, DEFAULT_WIRE_LIMITS)).toMatchObject({
    ok: false,
    error: { code: 'MALFORMED_FRAME', details: { field: 'requests[0].requestId' } },
  });
});

test('a client cannot send a command that only a leader may propose', () => {
  const payload = encodeCommand({
    stamp: undefined,
    command: { type: 'expire-leases', leases: [{ lease, renewals: 0 }] },
  });
  const logged = { stamp, command: { type: 'session-touch' } } as const;
  expect(validate({ type: 'command', requestId: 1, payload, logged })).toMatchObject({
    requestId: 1,
    error: { code: 'INVALID_ARGUMENT', details: { field: 'command' } },
  });
});

test('log entries are decoded regardless of the limits, so that replicas agree', () => {
  const key = utf8ByteString('k'.repeat(DEFAULT_WIRE_LIMITS.keyBytesMax + 1));
  const value = new Uint8Array(DEFAULT_WIRE_LIMITS.frameBytesMax).fill(7);
  const { command } = commandCodec.decode(encodeCommand({ stamp, command: put(value, key) }));
  if (command.type !== 'put') throw new Error('not a put');
  expect(command.key).toBe(key);
  expect(Buffer.compare(command.value, value)).toBe(0);
});

test('another protocol version is reported before the rest of a hello is read', () => {
  const hello = Uint8Array.of(0x94, 1, 9, 0xc0, 0xc0);
  expect(decodeClientFrame(hello, DEFAULT_WIRE_LIMITS)).toMatchObject({
    ok: false,
    error: { code: 'UNSUPPORTED_VERSION', details: { theirs: 9, ours: 8 } },
  });
});

test('an unknown error code is malformed', () => {
  const frame = encodeServerFrame({
    type: 'goodbye',
    error: { code: 'NO_SUCH_CODE' as 'OVERLOADED', message: '', details: {} },
  });
  expect(decodeServerFrame(frame, DEFAULT_WIRE_LIMITS)).toMatchObject({
    ok: false,
    error: { code: 'MALFORMED_FRAME' },
  });
});

test('byte strings and bytes convert both ways', () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, value) => value);
  expect(bytesOf(byteString(bytes))).toEqual(bytes);
  expect(bytesOf(utf8ByteString('ü'))).toEqual(Uint8Array.of(0xc3, 0xbc));
  expect(() => bytesOf('\u0100' as ByteString)).toThrow(
    /character 0 of a byte string is above 255/,
  );
});

test('the end of a prefix is the first key after all that start with it', () => {
  const of = (...bytes: number[]): ByteString => byteString(Uint8Array.from(bytes));
  expect(prefixEnd(of(1, 2))).toBe(of(1, 3));
  expect(prefixEnd(of(1, 255, 255))).toBe(of(2));
  expect(prefixEnd(of(255))).toBeUndefined();
  expect(prefixEnd(of())).toBeUndefined();
});
