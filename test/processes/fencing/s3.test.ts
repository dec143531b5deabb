import { createHash, randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { S3 } from '@aws-sdk/client-s3';
import { createFence } from '@raftd/fencing/s3';
import { s3Settings, startCeph, startS3 } from '@raftd/scripts';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { exampleOf } from '../../suites/fencing/examples.js';
import { CHARGED, freezeLeader } from '../../suites/fencing/frozen-leader.js';
import { A, B } from '../../suites/fencing/guard.js';
import { testProxyFaults } from '../../suites/fencing/proxy-faults.js';
import {
  gate,
  outcome,
  testStoreContract,
  useServer,
} from '../../suites/fencing/store-contract.js';

const IS_CEPH = process.env['RAFTD_CEPH'] !== undefined;
const used = IS_CEPH ? useServer('radosgw', startCeph) : useServer('minio', startS3);
const DIRECTORY = `raftd-fence/${createHash('sha256').update('billing').digest('hex')}`;
let s3: S3;
let bucket: string;
/** Each lock has its own keys. The contract's log is that of the last lock that was written. */
let lastLock: string;

/** `before` can inspect, change or delay each request. */
function connect(before?: (input: Record<string, string>) => unknown) {
  // MinIO closes a connection after it refuses a put. In a burst, retries would meet more of those.
  const requestHandler = { httpAgent: { keepAlive: false } };
  const client = new S3({ ...s3Settings(used.proxy.url), requestHandler });
  onTestFinished(() => client.destroy());
  client.middlewareStack.add((next) => async (request) => {
    // With SSE-KMS, each put of a probe changes its ETag, although the content is the same.
    if (!IS_CEPH && request.input.Key?.endsWith('probe') && 'Body' in request.input)
      request.input.ServerSideEncryption = 'aws:kms';
    await before?.(request.input);
    return next(request);
  });
  return client;
}

const put = (key: string, value: string | Uint8Array) => ({ type: 'put', key, value }) as const;
const isPublishing = (input: Record<string, string>) =>
  input['Key'].endsWith('manifest.json') && 'Body' in input;

async function valueObjects() {
  const { Contents = [] } = await s3.listObjectsV2({ Bucket: bucket, Prefix: DIRECTORY });
  return Contents.map(({ Key = '' }) => Key).filter((key) => !key.endsWith('manifest.json'));
}

beforeEach(async () => {
  [s3, bucket, lastLock] = [connect(), randomUUID(), 'billing'];
  await s3.createBucket({ Bucket: bucket });
});

const adapter = {
  takesOneLock: true,
  needsRaise: true,
  entry: 's3',
  guard(options, create = createFence) {
    const fence = create(connect(), { bucket, ...options });
    return {
      raise: (grant) => fence.raise(grant),
      counts: (lock) => fence.counts(lock),
      async write(grant, [operation]) {
        const keys = operation?.type === 'del' ? await fence.keys(lastLock) : undefined;
        const deletes = keys?.map((key) => ({ type: 'del', key }) as const);
        await fence.write(grant, deletes ?? [put(randomUUID(), String(operation.value))]);
        lastLock = grant.lock ?? (grant.leadership ?? grant).election ?? 'billing';
      },
    };
  },
  async log() {
    const fence = createFence(s3, { bucket });
    const values = (await fence.keys(lastLock)).map((key) => fence.get(lastLock, key));
    return (await Promise.all(values)).map(String);
  },
  restart: () => used.server.restart(),
  dropCommitReply: () => used.proxy.dropReplyTo(RegExp(`"token":"${B.token}"`)),
  confirmsLostCommit: true,
  concurrentWrites: 60,
};
testStoreContract(adapter);
testProxyFaults({
  ...adapter,
  clear: (token) => adapter.guard().write({ ...A, token: BigInt(token) }, [{ type: 'del' }]),
  proxy: () => used.proxy,
  requests: /^(GET|PUT|DELETE) /,
});

test('a put that a proxy repeats is acknowledged, and its value can be read', async () => {
  const fence = createFence(s3, { bucket });
  await fence.write(A, [put('k', 'old')]);
  used.proxy.failOnce(/^PUT \S*manifest/, 'repeat');
  await fence.write(A, [put('k', 'new')]);
  expect(String(await fence.get('billing', 'k'))).toBe('new');
  expect(await valueObjects()).toHaveLength(1);
});

test.each([
  ['a successor', B, 'FENCED', 1],
  ['its own token', A, 'OUTCOME_UNKNOWN', 2],
])('a put that pauses during many writes of %s', async (_, grant, code, objects) => {
  const other = createFence(s3, { bucket });
  await other.raise(A);
  const pausing = connect(async (input) => {
    if (!isPublishing(input)) return;
    for (let count = 0; count < 70; count += 1) await other.write(grant, [put('other', 'x')]);
  });
  expect(await outcome(createFence(pausing, { bucket }).write(A, [put('k', 'x')]))).toBe(code);
  expect(await valueObjects()).toHaveLength(objects);
});

test('the example in the manual refuses a frozen leader', async () => {
  await s3.createBucket({ Bucket: 'ledger' });
  const settings = s3Settings(used.server.url);
  await freezeLeader(exampleOf('guides/fencing-stores.md', 'S3'), { settings });
  const keys = await createFence(s3, { bucket: 'ledger' }).keys('billing');
  expect(keys).toEqual(CHARGED.map((customer) => `charges/${customer}`));
});

test.each(['a new lock', 'a known lock'])(
  'a write to %s that pauses after its check blocks nobody, and leaves nothing',
  async (kind) => {
    if (kind === 'a known lock') await createFence(s3, { bucket }).raise(A);
    const [paused, resumed] = [gate(), gate()];
    const pausing = connect(async (input) => {
      if (!isPublishing(input) || !input['Body'].includes(`"token":"${A.token}"`)) return;
      paused.open();
      await resumed.opened;
    });
    const fence = createFence(pausing, { bucket });
    const stale = fence.write(A, [put('a', 'of A'), put('b', 'of A')]);
    await paused.opened;
    await fence.raise(B);
    resumed.open();
    expect(await outcome(stale)).toBe('FENCED');
    expect([await fence.keys('billing'), await valueObjects()]).toEqual([[], []]);
  },
);

test('a put whose reply is lost is not applied again after another write', async () => {
  const other = createFence(s3, { bucket });
  await other.raise(A);
  let published = false;
  const losing = connect(async (input) => {
    if (published) await other.write(A, [put('k', 'second')]);
    published = isPublishing(input);
    if (published) used.proxy.dropReplyTo(RegExp(`"token":"${A.token}"`));
  });
  const write = createFence(losing, { bucket }).write(A, [put('k', 'first'), put('j', 'first')]);
  expect(await outcome(write)).toBe('ok');
  const values = [await other.get('billing', 'k'), await other.get('billing', 'j')];
  expect(values.map(String)).toEqual(['second', 'first']);
});

test('a put that fails without a reply is OUTCOME_UNKNOWN, and its values are kept', async () => {
  const failing = connect((input) => isPublishing(input) && Promise.reject(new Error('timed out')));
  const write = createFence(failing, { bucket }).write(A, [put('k', 'x')]);
  expect(await outcome(write)).toBe('OUTCOME_UNKNOWN');
  expect(await valueObjects()).toHaveLength(1);
});

test('a write that always loses names the other writer', async () => {
  const other = createFence(s3, { bucket });
  const losing = connect((input) => isPublishing(input) && other.write(A, [put('k', 'of A')]));
  const raise = createFence(losing, { bucket }).raise(B);
  await expect(raise).rejects.toThrow(`FENCE_BUSY: holder A with token ${A.token}`);
});

test('values are copied and intact, any key is allowed, and replaced values are deleted', async () => {
  const fence = createFence(s3, { bucket });
  const bytes = Buffer.of(255, 0);
  const write = fence.write(A, [put('__proto__', bytes), put('../ä', ''), put('gone', 'x')]);
  bytes.fill(1);
  await write;
  await fence.write(A, [{ type: 'del', key: 'gone' }, put('k', 'first'), put('k', 'second')]);
  await fence.write(A, [put('k', 'third')]);
  const keys = await fence.keys('billing');
  expect(keys).toEqual(['__proto__', '../ä', 'k']);
  const values = await Promise.all(keys.map((key) => fence.get('billing', key)));
  expect(values).toEqual([Buffer.of(255, 0), Buffer.of(), Buffer.from('third')]);
  expect(await valueObjects()).toHaveLength(3);
});

test('a read follows a value that is replaced meanwhile, and reports one that was deleted', async () => {
  const fence = createFence(s3, { bucket });
  await fence.write(A, [put('k', 'old')]);
  const slow = connect(
    ({ Key }) => Key.includes(`/${A.token}/`) && fence.write(B, [put('k', 'new')]),
  );
  expect(String(await createFence(slow, { bucket }).get('billing', 'k'))).toBe('new');
  await s3.deleteObject({ Bucket: bucket, Key: (await valueObjects())[0] });
  expect(await outcome(fence.get('billing', 'k'))).toBe('FENCE_DAMAGED');
});

test.each(['IfMatch', 'IfNoneMatch'])('a store that ignores %s is refused', async (condition) => {
  const fence = createFence(
    connect((input) => delete input[condition]),
    { bucket },
  );
  expect(await outcome(fence.raise(A))).toBe('UNSAFE_STORE');
});

test.each([
  ['SeaweedFS S3', 'UNSAFE_STORE'],
  ['SeaweedFS 30GB 3.99', 'UNSAFE_STORE'],
  ['SeaweedFS 30GB 4.09', 'UNSAFE_STORE'],
  ['SeaweedFS 30GB 4.18', 'ok'],
  ['SeaweedFS 8000GB 5.01', 'ok'],
])('a server that calls itself %s gives %s', async (server, expected) => {
  const client = connect();
  const { requestHandler } = client.config;
  const handle = requestHandler.handle.bind(requestHandler);
  requestHandler.handle = async (...args) => {
    const result = await handle(...args);
    Object.assign(result.response.headers, { server });
    return result;
  };
  // The second guard finds the probe of the first.
  for (const fence of [1, 2].map(() => createFence(client, { bucket }))) {
    expect(await outcome(fence.write(A, [put('k', 'x')]))).toBe(expected);
  }
  expect(await valueObjects()).toHaveLength(expected === 'ok' ? 1 : 0);
});

/** A client whose server answers each request itself, unless `answer` returns a status and code. */
function answering(answer: (request) => [status: number, code: string] | false | undefined) {
  const client = connect();
  const { requestHandler } = client.config;
  const handle = requestHandler.handle.bind(requestHandler);
  requestHandler.handle = async (request, options) => {
    const [statusCode, code] = answer(request) || [];
    if (statusCode === undefined) return await handle(request, options);
    const body = Readable.from([Buffer.from(`<Error><Code>${code}</Code></Error>`)]);
    return { response: { statusCode, headers: {}, body } };
  };
  return createFence(client, { bucket });
}
const isPut = ({ method, path }, name: string) => method === 'PUT' && path.endsWith(name);
const REFUSED = [412, 'PreconditionFailed'];

/** Makes the guard's time limit pass at the next call of the returned function. */
function skipTime() {
  const now = performance.now.bind(performance);
  let skippedMs = 0;
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
  onTestFinished(() => spy.mockRestore());
  return () => void (skippedMs += 10_000);
}

test.each([
  ['may not read the probe', ({ method }) => method === 'GET', 403],
  ['may not write it again yet', ({ headers }) => /[1-9a-f]/.test(headers['if-match'] ?? ''), 429],
])('a guard that %s still writes', async (_, isRefused, status) => {
  const skip = skipTime();
  const fence = answering(
    (it) => it.path.endsWith('probe') && isRefused(it) && (skip(), [status, 'No']),
  );
  await fence.write(A, [put('k', 'x')]);
  expect(String(await fence.get(A.lock, 'k'))).toBe('x');
});

test('a guard that always loses the race for the probe writes, and leaves no object', async () => {
  const skip = skipTime();
  const losing = connect(async ({ Key, IfMatch }) => {
    if (Key !== 'raftd-fence/probe' || IfMatch === undefined) return;
    await s3.putObject({ Bucket: bucket, Key, Body: randomUUID() });
    skip();
  });
  await createFence(losing, { bucket }).raise(A);
  const { Contents } = await s3.listObjectsV2({ Bucket: bucket });
  expect(Contents.map(({ Key }) => Key)).toEqual([
    `${DIRECTORY}/manifest.json`,
    'raftd-fence/probe',
  ]);
});

test('a guard writes if the server fails puts that race for the probe', async () => {
  const races = (it) => isPut(it, '/probe') && /[1-9a-f]/.test(it.headers['if-match'] ?? '');
  expect(await outcome(answering((it) => races(it) && [500, 'UnknownError']).raise(A))).toBe('ok');
});

test('a store that takes only an ETag without quotes works', async () => {
  const fence = answering(({ headers }) => headers['if-match']?.includes('"') && REFUSED);
  for (const grant of [A, B]) await fence.write(grant, [put('k', grant.holder)]);
  expect([await outcome(fence.raise(A)), String(await fence.get(A.lock, 'k'))]).toEqual([
    'FENCED',
    'B',
  ]);
});

test.each([
  ['refuses every If-Match', REFUSED],
  ['does not implement it', [501, 'NotImplemented']],
])('a store that %s is refused before the first write', async (_, answer) => {
  const skip = skipTime();
  const fence = answering(({ headers }) => 'if-match' in headers && (skip(), answer));
  expect([await outcome(fence.raise(A)), await fence.maximum(A.lock)]).toEqual([
    'UNSAFE_STORE',
    undefined,
  ]);
});

test.each([
  [429, 'TooManyRequests'],
  [503, 'SlowDown'],
])('puts that get %i more often than the SDK repeats them are sent again', async (...answer) => {
  const left = { probe: 3, 'manifest.json': 3 };
  const fence = answering(
    (it) => Object.keys(left).some((name) => isPut(it, name) && left[name]-- > 0) && answer,
  );
  await fence.write(A, [put('k', 'x')]);
  expect(String(await fence.get(A.lock, 'k'))).toBe('x');
});

test.each([
  ['FENCE_BUSY', [429, 429, 429]],
  ['FENCE_BUSY', [409]],
  ['OUTCOME_UNKNOWN', [500, 429, 429]],
  ['OUTCOME_UNKNOWN', [500, 403]],
  ['Refused', [403]],
  ['Refused', [507]],
])('a write ends with %s if its puts get %j', async (expected, statuses) => {
  const [skip, left] = [skipTime(), [...statuses]];
  const fence = answering((it) => {
    if (isPut(it, 'manifest.json')) return (skip(), [left.shift(), 'Refused']);
    // Credentials that have expired fail the read after the put too.
    return left.length === 0 && statuses.at(-1) === 403 && [403, 'Refused'];
  });
  const error = await fence.write(A, [put('k', 'x')]).catch((it) => it);
  expect([error.code ?? error.name, left]).toEqual([expected, []]);
});

test('invalid operations are refused before anything is written', async () => {
  const fence = createFence(s3, { bucket });
  for (const operation of [null, { type: 'set', key: 'k' }, put('', 'x'), put('k', 5)]) {
    expect(await outcome(fence.write(A, [put('a', 'x'), operation]))).toBe('INVALID_OPERATION');
  }
  expect(await outcome(fence.write(A, () => undefined))).toBe('INVALID_OPERATION');
  expect([await fence.maximum('billing'), await valueObjects()]).toEqual([undefined, []]);
  expect(() => createFence(s3)).toThrow('bucket');
});

test('a full manifest takes no more keys, and a damaged one no grant', async () => {
  const fence = createFence(s3, { bucket });
  const store = (Body: string) =>
    s3.putObject({ Bucket: bucket, Key: `${DIRECTORY}/manifest.json`, Body });
  const objects = Array.from({ length: 10_000 }, (_, index) => [`${index}`, 'none']);
  await store(
    JSON.stringify({ version: 1, token: `${A.token}`, holder: 'A', history: ['x'], objects }),
  );
  await expect(fence.write(A, [put('k', 'x')])).rejects.toThrow('at most 10000 keys');
  for (const body of [
    '',
    '{"version":1,"history":[],"objects":[]}',
    '{"version":2,"token":null,"history":[],"objects":[]}',
  ]) {
    await store(body);
    expect(await outcome(fence.raise(B))).toBe('FENCE_DAMAGED');
  }
});
