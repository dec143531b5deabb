import {
  type ClientRequest,
  encodeClientFrame,
  encodePeerFrame,
  type PeerHello,
  SUBPROTOCOL,
} from '@raftd/protocol';
import { base64 } from '../etcd/clients.js';
import type { Random } from '../random.js';
import {
  field,
  FLAG,
  FRAME,
  grpcMessage,
  headerBlock,
  HTTP2_PREFACE,
  http2Frame,
  httpHead,
  uint32,
  webSocketFrame,
} from './frames.js';

/** A key that the test writes first, and that no conversation may change. */
export const FIXED = { key: 'fixed', value: 'the fixed value' } as const;

/** The prefix of the keys and elections that conversations may change. */
export const SCRATCH = 'scratch/';

/** What a client sends on one connection. */
export interface Conversation {
  /** A client may wait for the node between two stages. */
  readonly stages: readonly Buffer[];
  /** Text in the answer, if the conversation is unchanged and logged in. */
  readonly answer?: string;
  readonly isHttp2?: boolean;
}

export interface Context {
  readonly random: Random;
  /** Absent if the client has a certificate or no login. */
  readonly token: string | undefined;
  /** May mutate a message before it is framed, so that it reaches the innermost parser. */
  readonly inner: (message: Buffer) => Buffer;
}

type Call = readonly [path: string, request: object, answer?: string];

const fixedKey = base64(FIXED.key);
const scratchKey = base64(`${SCRATCH}key`);
const election = `${SCRATCH}election`;

const JSON_CALLS: readonly Call[] = [
  ['/v3/kv/range', { key: fixedKey }, base64(FIXED.value)],
  ['/v3/kv/put', { key: scratchKey, value: fixedKey }, 'revision'],
  ['/v3/kv/txn', { success: [{ request_range: { key: fixedKey } }] }, base64(FIXED.value)],
  ['/v3/watch', { create_request: { key: scratchKey } }, 'created'],
  ['/v3/lease/keepalive', { ID: '1234567890123456789' }, '1234567890123456789'],
  ['/v3/auth/authenticate', { name: 'nobody', password: 'wrong' }],
  ['/v1/read', { key: FIXED.key }, FIXED.value],
  ['/v1/observe', { election }, 'revision'],
  ['/v1/campaign', { election, candidate: 'c', ttlMs: 5_000 }, 'validForMs'],
];

const PAGES = ['/livez', '/readyz?verbose', '/health', '/version', '/status', '/metrics', '/'];
const VIEWS = ['cluster', 'elections', 'keys?search=x', 'activity?from=1', 'election?name=x'];

const GRPC_CALLS: readonly (readonly [method: string, request: Buffer, answer?: string])[] = [
  ['KV/Range', field(1, FIXED.key), FIXED.value],
  ['KV/Put', Buffer.concat([field(1, `${SCRATCH}key`), field(2, 'value')])],
  ['KV/Txn', field(2, field(1, field(1, FIXED.key))), FIXED.value],
  ['Watch/Watch', field(1, field(1, `${SCRATCH}key`))],
  ['Lease/LeaseKeepAlive', Buffer.of(8, 7)],
  ['Maintenance/Status', Buffer.alloc(0), '3.5.24'],
  ['Cluster/MemberList', Buffer.alloc(0), '127.0.0.1'],
  ['Auth/Authenticate', Buffer.concat([field(1, 'nobody'), field(2, 'wrong')])],
  ['Unknown/Method', Buffer.alloc(0)],
];

const loginOf = ({ token }: Context): Record<string, string> =>
  token === undefined ? {} : { authorization: token };

function page(context: Context): Conversation {
  const { random } = context;
  const path = random.pick([...PAGES, ...VIEWS.map((view) => `/api/${view}`)]);
  const h2c = random.below(4) === 0 && { connection: 'Upgrade', upgrade: 'h2c' };
  const head = httpHead(`GET ${path}`, { ...loginOf(context), ...h2c });
  return { stages: random.pick([[head], [head], [head, head, head]]), answer: '200 OK' };
}

function json(context: Context): Conversation {
  const { random, inner } = context;
  const [path, request, answer] = random.pick(JSON_CALLS);
  const isHuge = random.below(200) === 0;
  const body = isHuge
    ? Buffer.alloc(random.pick([3e6, 4e6]), random.pick(['[', '{"a":', '"', '\\', '1,']))
    : inner(Buffer.from(JSON.stringify(request)));
  const head = (headers: object): Buffer =>
    httpHead(`POST ${path}`, { ...loginOf(context), ...headers });
  const length = { 'content-length': String(body.length) };
  const stages = random.pick([
    [head(length), body],
    [head({ ...length, expect: '100-continue' }), body],
    [
      head({ 'transfer-encoding': 'chunked' }),
      Buffer.concat([Buffer.from(`${body.length.toString(16)}\r\n`), body]),
      Buffer.from('\r\n0\r\n\r\n'),
    ],
  ]);
  return { stages, ...(answer !== undefined && !isHuge && { answer }) };
}

/** Starts an HTTP/2 connection, and adds frames that a client may send at any time. */
function http2(random: Random, frames: readonly Buffer[], answer?: string): Conversation {
  const stages = [
    Buffer.concat([HTTP2_PREFACE, http2Frame(FRAME.settings, 0, 0)]),
    http2Frame(FRAME.settings, FLAG.ack, 0),
    ...frames,
  ];
  const extra = random.pick([
    http2Frame(FRAME.reset, 0, 1, uint32(random.pick([0, 2, 8]))),
    http2Frame(FRAME.goAway, 0, 0, Buffer.concat([uint32(0), uint32(random.below(3))])),
    http2Frame(FRAME.ping, 0, 0, Buffer.alloc(8)),
    http2Frame(FRAME.windowUpdate, 0, random.below(2), uint32(random.pick([0, 1, 2 ** 31 - 1]))),
    http2Frame(FRAME.settings, 0, 0, Buffer.concat([Buffer.of(0, 4), uint32(random.below(9))])),
    http2Frame(FRAME.priority, 0, 1, Buffer.alloc(5)),
  ]);
  if (random.below(2) === 0) return { stages, isHttp2: true, ...(answer && { answer }) };
  stages.splice(3 + random.below(frames.length), 0, extra);
  return { stages, isHttp2: true };
}

const requestHeaders = (method: string, path: string, authority: string): object => ({
  ':method': method,
  ':scheme': 'http',
  ':path': path,
  ':authority': authority,
});

function http2Page({ random }: Context): Conversation {
  const block = headerBlock({ ...requestHeaders('GET', random.pick(PAGES), 'localhost') });
  return http2(random, [http2Frame(FRAME.headers, FLAG.endHeaders | FLAG.endStream, 1, block)]);
}

function grpc(context: Context): Conversation {
  const { random, inner } = context;
  const frames: Buffer[] = [];
  let expected: string | undefined;
  for (let stream = 1, calls = random.pick([1, 1, 2, 20]); stream < 2 * calls; stream += 2) {
    const [method, request, answer] = random.pick(GRPC_CALLS);
    const authority = random.pick(['localhost', 'http://localhost:1', '#initially=[localhost:1]']);
    const timeout = random.pick(['30S', '30S', '720H', '1n', '2m']);
    const block = headerBlock({
      ...requestHeaders('POST', `/etcdserverpb.${method}`, authority),
      'content-type': 'application/grpc',
      'grpc-timeout': timeout,
      ...loginOf(context),
    });
    const message = grpcMessage(inner(request)).subarray(0, 16_000);
    const cut = random.below(message.length);
    const last = block.length - 1;
    frames.push(
      ...random.pick([
        [http2Frame(FRAME.headers, FLAG.endHeaders, stream, block)],
        [
          Buffer.concat([
            http2Frame(FRAME.headers, 0, stream, block.subarray(0, last)),
            http2Frame(FRAME.continuation, FLAG.endHeaders, stream, block.subarray(last)),
          ]),
        ],
      ]),
      http2Frame(FRAME.data, 0, stream, message.subarray(0, cut)),
      http2Frame(FRAME.data, FLAG.endStream, stream, message.subarray(cut)),
    );
    if (/[SH]/.test(timeout)) expected ??= answer;
  }
  return http2(random, frames, expected);
}

function upgrade(path: string): Buffer {
  return httpHead(`GET ${path}`, {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': base64('sixteen bytes ok'),
    'sec-websocket-protocol': SUBPROTOCOL,
  });
}

const OPCODE = { binary: 2, close: 8, ping: 9 };

function webSocketClient({ random, token, inner }: Context): Conversation {
  const binary = (frame: Parameters<typeof encodeClientFrame>[0]): Buffer =>
    webSocketFrame(OPCODE.binary, inner(Buffer.from(encodeClientFrame(frame))));
  const credentials = token === undefined ? undefined : { token };
  const range = { type: 'range', start: SCRATCH, end: `${SCRATCH}~` };
  const requests = [
    { type: 'status', requestId: 1 },
    { type: 'watch', requestId: 2, watchId: 1, target: range },
    { type: 'query', requestId: 3, consistency: 'stale', query: { type: 'get', key: FIXED.key } },
  ] as ClientRequest[];
  const stages = [
    upgrade('/client'),
    binary({ type: 'client-hello', clusterId: undefined, credentials }),
    binary({ type: 'requests', requests }),
    webSocketFrame(OPCODE.ping, Buffer.alloc(0)),
  ];
  if (random.below(2) === 0) return { stages, answer: FIXED.value };
  return { stages: [...stages, webSocketFrame(OPCODE.close, Buffer.of(3, 232))] };
}

/** A node of another cluster. Without TLS, a hello of this cluster would be trusted. */
function webSocketPeer({ inner }: Context): Conversation {
  const hello = {
    type: 'peer-hello',
    clusterName: 'another cluster',
    from: { id: 'stranger', incarnation: 'first' },
    to: 'n1',
    lane: 'control',
    featureLevel: 1,
    configuredAt: { index: 0, term: 0 },
    address: '',
  } as PeerHello;
  const frame = webSocketFrame(OPCODE.binary, inner(Buffer.from(encodePeerFrame(hello))));
  return { stages: [upgrade('/peer'), frame] };
}

/** By protocol. */
export const CONVERSATIONS: Readonly<Record<string, (context: Context) => Conversation>> = {
  page,
  json,
  http2Page,
  grpc,
  webSocketClient,
  webSocketPeer,
};
