import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

import { Blocked, isRunning, SharedCluster } from '../../src/index.js';
import { BLOCKED_SCRIPT, type BlockedTask } from '../../src/blocked.js';
import { requireProgram } from '../../src/require-program.js';

/** The safety margins of this TTL must be long enough to schedule a thread on a busy machine. */
const TTL_MS = 6_000;
/** Long enough that a lease last renewed before the block expires well before the block ends. */
const BLOCK_MS = 3 * TTL_MS;

const shared = new SharedCluster(1);

const next = (election: string) =>
  shared.client.election(election).campaign({ candidate: 'next', ttlMs: TTL_MS });

test.concurrent('a worker thread keeps the lease of a main thread that is blocked for three TTLs', async () => {
  const task = { ttlMs: TTL_MS, blockedMaxMs: 4 * BLOCK_MS, blockMs: BLOCK_MS };
  using kept = await Blocked.start(shared.cluster.endpoints, {
    ...task,
    election: 'kept',
    keepAlive: 'worker',
  });
  expect(await kept.finding()).toEqual({ held: true, state: 'leading' });
  expect((await shared.client.election('kept').show())?.leader?.token).toBe(kept.token);
});

test.concurrent('without a worker thread, the block loses the lease, as seen at once', async () => {
  const task = { ttlMs: TTL_MS, blockedMaxMs: 4 * BLOCK_MS, blockMs: BLOCK_MS };
  using lost = await Blocked.start(shared.cluster.endpoints, {
    ...task,
    election: 'lost',
    keepAlive: 'main',
  });
  expect(await lost.finding()).toEqual({ held: false, state: 'lost' });
});

test.concurrent('a worker thread stops renewing for a main thread that hangs forever', async () => {
  using hung = await Blocked.start(shared.cluster.endpoints, {
    election: 'hung',
    ttlMs: TTL_MS,
    keepAlive: 'worker',
    blockedMaxMs: 1_000,
  });
  const successor = await next('hung');
  expect(successor.token).toBeGreaterThan(hung.token);
  // The old leader still runs, so only the fencing token can stop its writes.
  expect(isRunning(hung.pid)).toBe(true);
  await successor.resign();
});

test.concurrent('with onStuck exit, a hung process is gone before the next grant', async () => {
  using hung = await Blocked.start(shared.cluster.endpoints, {
    election: 'killed',
    ttlMs: TTL_MS,
    keepAlive: 'worker',
    blockedMaxMs: 1_000,
    onStuck: 'exit',
  });
  const successor = await next('killed');
  expect(isRunning(hung.pid)).toBe(false);
  expect(await hung.end).toBe('SIGKILL');
  await successor.resign();
});

const STUCK = { ttlMs: TTL_MS, keepAlive: 'worker', blockedMaxMs: 1_000, onStuck: 'exit' } as const;

test.concurrent.for([['loop'], ['read'], ['write to stderr', 'SIGTRAP']] as const)(
  'a process that is PID 1 and blocked in a %s is gone before the next grant',
  async ([blockIn, signal], context) => {
    const listensFor = process.arch === 'x64' ? signal : undefined;
    const flags = [process.getuid?.() === 0 ? '-pf' : '-rpf', '--kill-child'];
    const unshare = requireProgram(context, 'unshare', [...flags, 'true']);
    const noCore = [requireProgram(context, 'prlimit'), '--core=0'] as const;
    const command = [...noCore, unshare, ...flags, process.execPath, BLOCKED_SCRIPT] as const;
    const task = { ...STUCK, election: blockIn, blockIn, listensFor };
    using hung = await Blocked.start(shared.cluster.endpoints, task, command);
    const successor = await next(blockIn);
    expect(isRunning(hung.pid)).toBe(false);
    expect(await hung.end).toMatch(/^SIG(TRAP|ILL|SEGV)$/);
    await successor.resign();
  },
);

test.concurrent.for(['esm', 'cjs'] as const)('the thread runs in a %s bundle', async (format) => {
  const outfile = join(shared.cluster.directory, format === 'esm' ? 'app.mjs' : 'app.cjs');
  const require =
    "const require = process.getBuiltinModule('module').createRequire(import.meta.url);";
  const banner = { js: format === 'esm' ? require : '' };
  const options = { bundle: true, minify: true, platform: 'node' } as const;
  await build({ ...options, entryPoints: [BLOCKED_SCRIPT], format, banner, outfile });
  const start = (task: BlockedTask) =>
    Blocked.start(shared.cluster.endpoints, task, [process.execPath, outfile]);
  using hung = await start({ ...STUCK, election: `hung ${format}` });
  const long = { blockedMaxMs: BLOCK_MS, blockMs: 1.5 * TTL_MS };
  using kept = await start({ ...STUCK, ...long, election: `kept ${format}` });
  expect(await kept.finding()).toEqual({ held: true, state: 'leading' });
  expect(await hung.end).toBe('SIGKILL');
});
