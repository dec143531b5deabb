import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { createFence } from '@raftd/fencing/files';
import { withTestCluster } from '@raftd/testing';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { KINDS, LISTENERS } from './file-contents.js';
import { A, B } from './guard.js';
import { gate, outcome, testStoreContract } from './store-contract.js';

/** `around` runs each of the guard's file operations, and `renamed` has every published content. */
const disk = vi.hoisted(() => ({ around: undefined, renamed: [] }));

vi.mock('node:fs/promises', async (load) => {
  const { readFileSync, renameSync } = await import('node:fs');
  const rename = async (from, to) => {
    renameSync(from, to);
    if (!to.includes('.raftd-fence')) disk.renamed.push(readFileSync(to, 'utf8'));
  };
  const operations = Object.entries({ ...(await load()), rename }).map(([name, it]) => [
    name,
    typeof it === 'function' ? (...args) => disk.around(() => it(...args), name, args) : it,
  ]);
  return Object.fromEntries(operations);
});

let directory = '';
const at = (...names: string[]) => join(directory, ...names);
const read = (name = 'report') => fs.readFileSync(at(name), 'utf8');
const lockFolder = () =>
  at('.raftd-fence', ...fs.readdirSync(at('.raftd-fence')).filter((name) => name[0] !== '.'));
const hidden = () => fs.readdirSync(lockFolder()).filter((name) => name !== '.keep');

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), 'raftd-files-'));
  Object.assign(disk, { around: (run) => run(), renamed: [] });
  return () => void (vi.restoreAllMocks(), fs.rmSync(directory, { recursive: true }));
});

testStoreContract({
  takesOneLock: true,
  needsRaise: true,
  concurrentWrites: 100,
  entry: 'files',
  guard(options, create = createFence) {
    const fence = create(directory, options);
    return {
      raise: (grant) => fence.raise(grant),
      counts: (lock) => fence.counts(lock),
      write: (grant, [operation]) => fence.write(grant, 'report', String(operation.value ?? '')),
    };
  },
  log: async () => disk.renamed.slice(disk.renamed.lastIndexOf('') + 1),
  restart: async () => undefined,
});

describe('three writers, interleaved at every file operation', () => {
  /**
   * Each raises, and then twice adds its token to the file. `turns` says which writer makes how
   * many operations next. Returns whether the file has every acknowledged update, in token order.
   */
  async function isRight(turns: [writer: number, operations: number][], weaken?) {
    fs.rmSync(at('.raftd-fence'), { recursive: true, force: true });
    fs.writeFileSync(at('report'), '');
    const acknowledged = [];
    const waiting = [[], [], []];
    let [current, paused] = [0, gate()];
    const isDone = [false, false, false];
    // Only one writer runs at a time, so an operation belongs to the current one.
    disk.around = (run, name, [path]) =>
      new Promise((resolve) => {
        // Syncs would only slow the test.
        const quick = (file) =>
          name === 'open' ? Object.assign(file, { sync: async () => {} }) : file;
        waiting[current].push(() => {
          const running = (weaken?.(name, path, current) ?? run()).then(quick);
          resolve(running);
          return running.catch(() => undefined);
        });
        paused.open();
      });
    const work = async (writer: number) => {
      const [fence, grant] = [createFence(directory), { ...A, token: BigInt(writer + 1) }];
      await fence.raise(grant);
      for (let count = 0; count < 2; count += 1) {
        await fence.write(grant, 'report', read() + grant.token);
        acknowledged.push(grant.token);
      }
    };
    const outcomes = [];
    for (const [writer, operations] of [...turns, ...[0, 1, 2].map((it) => [it, Infinity])]) {
      for (let count = 0; count < operations && !isDone[writer]; count += 1) {
        [current, paused] = [writer, gate()];
        outcomes[writer] ??= outcome(work(writer)).finally(() => {
          isDone[writer] = true;
          paused.open();
        });
        await waiting[writer].shift()?.();
        if (waiting[writer].length === 0) await paused.opened;
        await new Promise(setImmediate);
      }
    }
    expect((await Promise.all(outcomes)).join()).toMatch(/^((ok|FENCED),){2}ok$/);
    return read() === acknowledged.sort((one, other) => Number(one - other)).join('');
  }

  const turn = fc.tuple(fc.nat(2), fc.integer({ min: 1, max: 20 }));
  const plans = fc.noBias(fc.array(turn, { minLength: 8, maxLength: 12 }));

  test('lose no update', async () => {
    for (const plan of await fc.sample(plans, { numRuns: 200 }))
      expect(await isRight(plan), `${plan}`).toBe(true);
  });

  const earlyListings = [];
  test.each([
    [
      'raise deletes no staged files',
      (name, path) =>
        name === 'unlink' && path.endsWith('.staged') ? Promise.resolve() : undefined,
    ],
    [
      'write lists the folder before it stages',
      (name, path, writer) => {
        // A write looks at its target before it stages.
        if (name === 'lstat' && path === at('report')) earlyListings[writer] = hidden();
        if (name !== 'readdir') return undefined;
        const listing = earlyListings[writer];
        earlyListings[writer] = undefined;
        return listing && Promise.resolve(listing);
      },
    ],
  ])('lose an update if %s', async (_, weaken) => {
    let isLost = false;
    for (const plan of await fc.sample(plans, { seed: 1, numRuns: 300 }))
      isLost ||= !(await isRight(plan, weaken));
    expect(isLost).toBe(true);
  });
});

test('content is text, bytes or any stream, and is read only once', async () => {
  const fence = createFence(directory);
  const streams = [
    Readable.from(['ä', Buffer.from('b')]),
    new Response('äb').body,
    Readable.from(['äb']).iterator(),
  ];
  for (const content of ['äb', Buffer.from('äb'), ...streams])
    await fence.write(A, 'report', content);
  for (const content of [...streams, undefined, 5, {}, ['a'], Promise.resolve('a')])
    expect(await outcome(fence.write(A, 'report', content))).toBe('INVALID_OPERATION');
  await expect(fence.write(A, 'report', 'more', { flag: 'a' })).rejects.toThrow('no options');
  expect(disk.renamed).toEqual(Array(5).fill('äb'));
});

describe('on a slow disk', () => {
  beforeEach(() => {
    disk.around = (run) => new Promise((resolve) => setTimeout(resolve, 1)).then(run);
  });

  test.each(Object.keys(LISTENERS))('a stream with %s arrives whole', async (listener) => {
    for (const text of ['', 'small', 'large'.repeat(100_000)]) {
      fs.writeFileSync(at('source'), text);
      const { content, heard } = KINDS['a file stream'](at('source'), LISTENERS[listener]);
      await createFence(directory).write(A, 'report', content);
      expect([read().length, (await heard) ?? text.length]).toEqual([text.length, text.length]);
    }
  });

  test.each([
    ['generator', (rows) => rows],
    ['stream', (rows) => Readable.from(rows, { highWaterMark: 0 })],
  ])('a %s starts at once, and may reuse its buffer', async (_, contentOf) => {
    const rows = Readable.from(['a', 'b', 'c']).on('data', () => undefined);
    async function* csv() {
      const buffer = Buffer.alloc(2);
      for await (const row of rows) yield buffer.fill(`${row}\n`);
    }
    await createFence(directory).write(A, 'report', contentOf(csv()));
    expect(read()).toBe('a\nb\nc\n');
  });
});

test('a stream that cannot arrive whole leaves the old file', async () => {
  const fence = createFence(directory);
  const write = (content) => outcome(fence.write(A, 'report', content));
  await write('old');
  const late = new PassThrough().on('data', () => undefined);
  late.write('first half');
  await once(late, 'resume');
  expect(await write(late.end('second half'))).toBe('INVALID_OPERATION');
  const looped = Readable.from(['first half', 'second half']);
  await looped.iterator().next();
  expect(await write(looped)).toBe('INVALID_OPERATION');
  expect(await write(Readable.from([['ada', '4900']]))).toBe('INVALID_OPERATION');
  expect(await write(Readable.from([{ name: 'ada' }]).iterator())).toBe('INVALID_OPERATION');
  const cut = new PassThrough();
  cut.write('half');
  const writing = write(cut);
  cut.destroy();
  expect(await writing).toBe('ERR_STREAM_PREMATURE_CLOSE');
  const destroy = (_error, done) => setTimeout(done, 20, new Error('exit code 1'));
  const closing = new Readable({ destroy, read: () => closing.push('half') && closing.push(null) });
  expect(await write(closing)).toBe('exit code 1');
  const thrower = () => JSON.parse('{');
  expect(await write(Readable.from(['half']).on('data', thrower))).toContain('JSON');
  // The manual advises this for a program that can fail.
  async function* output() {
    const child = spawn(process.execPath, ['-e', 'console.log("half"); process.exitCode = 3']);
    const closed = once(child, 'close');
    yield* child.stdout;
    if ((await closed)[0] !== 0) throw new Error('failed');
  }
  expect(await write(output())).toBe('failed');
  expect([read(), hidden()]).toEqual(['old', [`${A.token}.token`]]);
});

test('the caller may read a header first, and write one stream to two files', async () => {
  const fence = createFence(directory);
  const [headed, shared] = ['head,rest', 'both'].map((text) => new PassThrough().end(text));
  headed.read(5);
  await fence.write(A, 'report', headed);
  await Promise.all([fence.write(A, 'one', shared), fence.write(A, 'other', shared)]);
  expect([read(), read('one'), read('other')]).toEqual(['rest', 'both', 'both']);
});

test('a stream has its own methods again after its writes', async () => {
  const fence = createFence(directory);
  await fence.raise(B);
  const unshift = () => undefined;
  for (const [grants, own] of [[[B]], [[A]], [[B, B]], [[A, B]], [[B], { unshift }]]) {
    const stream = Object.assign(new PassThrough().end('text'), own);
    await Promise.allSettled(grants.map((grant) => fence.write(grant, 'report', stream)));
    expect(stream.unshift).toBe(own?.unshift ?? Readable.prototype.unshift);
  }
});

test.for(['move', 'delete'])(
  'a collector may %s what appears beside the target',
  async (how, { skip }) => {
    skip(process.platform === 'win32', 'needs to move a file that is open');
    const [outbox, sent] = ['outbox', 'sent'].map((it) => join(fs.realpathSync(directory), it));
    for (const path of [outbox, sent]) fs.mkdirSync(path);
    const taken = [];
    disk.around = async (run, name, [path]) => {
      const result = await run();
      if (!['open', 'mkdir'].includes(name) || dirname(path) !== outbox) return result;
      if (!path.endsWith('.tmp') || taken.includes(path)) return result;
      taken.push(path);
      if (how === 'move') fs.renameSync(path, join(sent, basename(path)));
      else fs.rmSync(path, { recursive: true });
      return result;
    };
    const fence = createFence(outbox);
    await fence.write(B, 'report', 'new');
    expect(await outcome(fence.write(A, 'report', 'stale'))).toBe('FENCED');
    fs.writeFileSync(at('plain'), '');
    expect(fs.statSync(at('outbox/report')).mode).toBe(fs.statSync(at('plain')).mode);
    expect([read('outbox/report'), taken.length]).toEqual(['new', 2]);
    const files = fs.readdirSync(sent, { withFileTypes: true }).filter((it) => it.isFile());
    expect(files.map(({ name }) => read(`sent/${name}`))).toEqual(how === 'move' ? [''] : []);
  },
);

test('a refused write takes little from a stream, and nothing if its grant is known to be lost', async () => {
  const fence = createFence(directory);
  let taken = 0;
  async function* jobs() {
    for (;;) yield `job ${(taken += 1)}`;
  }
  await withTestCluster({ nodes: 1 }, async (cluster) => {
    const leadership = await (await cluster.connect()).election('billing').campaign();
    await fence.raise(leadership);
    const operator = await cluster.connect();
    await operator.election('billing').evict({ expectToken: leadership.token, now: true });
    await cluster.until(() => leadership.signal.aborted);
    expect([await outcome(fence.write(leadership, 'report', jobs())), taken]).toEqual([
      'FENCED',
      0,
    ]);
  });
  for (const content of [jobs, () => Readable.from(jobs())])
    expect(await outcome(fence.write({ ...A, token: 1n }, 'report', content()))).toBe('FENCED');
  expect(taken).toBeLessThanOrEqual(2);
});

test('a failed or refused stream is closed, and leaves the old file and nothing staged', async () => {
  const fence = createFence(directory);
  await fence.write(B, 'report', 'old');
  async function* broken() {
    yield 'half';
    throw new Error('broken');
  }
  expect(await outcome(fence.write(B, 'report', broken()))).toBe('broken');
  expect(await outcome(fence.write(B, 'report', fs.createReadStream(at('none'))))).toBe('ENOENT');
  const stream = new Readable({ read() {} });
  expect(await outcome(fence.write(A, 'report', stream))).toBe('FENCED');
  const cancelled = gate();
  const web = new ReadableStream({ pull: (it) => it.enqueue('more'), cancel: cancelled.open });
  expect(await outcome(fence.write(A, 'report', web))).toBe('FENCED');
  await cancelled.opened;
  expect([stream.destroyed, read(), hidden()]).toEqual([true, 'old', [`${B.token}.token`]]);
});

test('the content is synced before the rename, and its directory afterwards', async ({ skip }) => {
  skip(process.platform === 'win32', 'needs the sync of a directory');
  const fence = createFence(directory);
  await fence.raise(A);
  const steps = [];
  disk.around = async (run, name, [path, flags]) => {
    const result = await run();
    if (
      (name === 'rename' && path.endsWith('.staged')) ||
      name === 'link' ||
      (String(path).endsWith(`${A.token}.token`) && name === 'unlink')
    )
      steps.push(name);
    if (name === 'open') result.sync = async () => steps.push(flags === 'r' ? 'directory' : 'file');
    return result;
  };
  await fence.write(B, 'report', 'new');
  expect(steps.join(' ')).toBe('file file link directory unlink rename directory');
});

test.each(['', '{}', 'null'])('the damaged record %j accepts no grant', async (text) => {
  await createFence(directory).raise(A);
  fs.writeFileSync(join(lockFolder(), `${A.token}.token`), text);
  for (const grant of [A, B])
    expect(await outcome(createFence(directory).raise(grant))).toBe('FENCE_DAMAGED');
});

test('the first writers of a directory create its folders together', async () => {
  const names = Array.from({ length: 20 }, (_, at) => `file-${at}`);
  await Promise.all(names.map((name) => createFence(directory).write(A, name, name)));
  expect(new Set(fs.readdirSync(directory))).toEqual(new Set(['.raftd-fence', ...names]));
  expect(hidden()).toEqual([`${A.token}.token`]);
});

test('a mount that denies chmod and chown takes new files', async () => {
  const deny = () => Promise.reject(Object.assign(new Error('denied'), { code: 'EPERM' }));
  disk.around = async (run, name) =>
    name === 'open' ? Object.assign(await run(), { chmod: deny, chown: deny }) : run();
  fs.chmodSync(directory, 0o777);
  await createFence(directory).write(A, 'report', 'new');
  expect(read()).toBe('new');
});

test('a missing directory is not created', async () => {
  const fence = createFence(at('unmounted'));
  expect(await outcome(fence.raise(A))).toBe('ENOENT');
  expect(await outcome(fence.write(A, 'report', ''))).toBe('ENOENT');
  expect(fs.readdirSync(directory)).toEqual([]);
});

describe.skipIf(process.platform === 'win32')('with Unix links and modes', () => {
  let fence;
  beforeEach(async () => {
    fs.mkdirSync(at('real/sub'), { recursive: true });
    for (const name of ['outside', 'real/sub/file']) fs.writeFileSync(at(name), 'old');
    const links = {
      up: '..',
      out: '../outside',
      gone: '../none',
      own: '.raftd-fence',
      latest: 'sub/file',
    };
    for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, at('real', name));
    fs.symlinkSync('real', at('root'));
    fence = createFence(at('root'));
    await fence.raise(A);
  });

  test.each([
    ['leaves', ['../outside', 'up/new', 'out', '/outside', '../real2']],
    ['enters', ['.raftd-fence/x', 'own/x', 'sub/../.RAFTD-fence']],
    ['does not exist', ['gone', 'none/file']],
    ['not an ordinary file', ['sub']],
    ['must name a file', ['', 'a\0b', 'sub/', undefined]],
  ])('a path is refused with "%s"', async (text, paths) => {
    for (const path of paths) await expect(fence.write(A, path, 'new'), path).rejects.toThrow(text);
    expect(disk.renamed).toEqual([]);
  });

  test.each([0o600, 0o666, 0o444])(
    'a file keeps the mode %i, by any of its paths',
    async (mode) => {
      fs.chmodSync(at('real/sub/file'), mode);
      for (const path of ['sub/file', './sub//file', 'latest', at('root/sub/file')]) {
        await fence.write(A, path, path);
        expect([read('real/sub/file'), fs.statSync(at('real/latest')).mode & 0o777]).toEqual([
          path,
          mode,
        ]);
      }
      await fence.write(A, '..März 2026.csv', 'new');
      expect(read('real/..März 2026.csv')).toBe('new');
    },
  );
});
