import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import { type CampaignOptions, connect, type Leadership, RaftdError } from '@raftd/client';

import type { Hold, Refusal } from './evidence.js';
import type { Answer, Order } from './orders.js';

/**
 * A worker process that campaigns and continuously records whether `assertHeld()` passes. It also
 * writes with its token without checking, like a worker that was frozen just after its check.
 */
const [endpoints, worker, faith] = process.argv.slice(2) as [string, string, string];
const LOOK_MS = 1;
const WRITE_PAUSE_MS = 50;
const WRITE_TIMEOUT_MS = 60_000;
/** The worker keeps writing until this many writes are refused. */
const REFUSALS = 3;

type Stand = Extract<Order, { readonly type: 'stand' }>;
type Writable<T> = { -readonly [K in keyof T]: T[K] };

const client = await connect(endpoints);
const led: { readonly leadership: Leadership; hold: Writable<Hold> | undefined }[] = [];
const holds: Hold[] = [];
const refusals: Refusal[] = [];
const writers: Promise<void>[] = [];
let isStopping = false;
let isExiting = false;

function believes(leadership: Leadership): boolean {
  // A planted bug that the test must detect: the worker ignores the loss of leadership.
  if (faith === 'blind') return true;
  // An `exit` listener that does not check must be safe too.
  if (isExiting) return true;
  try {
    leadership.assertHeld();
    return true;
  } catch {
    return false;
  }
}

/** Read the time first, so that a freeze after the check cannot make the check appear later. */
function look(): void {
  for (const one of led) {
    const nowNs = process.hrtime.bigint();
    if (!believes(one.leadership)) {
      one.hold = undefined;
    } else if (one.hold === undefined) {
      const { election, token } = one.leadership;
      one.hold = { worker, election, token, firstNs: nowNs, lastNs: nowNs };
      holds.push(one.hold);
    } else {
      one.hold.lastNs = nowNs;
    }
  }
}

async function write({ election, token }: Leadership): Promise<void> {
  const options = { guard: { election, token }, timeoutMs: WRITE_TIMEOUT_MS };
  for (let refused = 0; refused < REFUSALS && !isStopping; await sleep(WRITE_PAUSE_MS)) {
    const startedNs = process.hrtime.bigint();
    try {
      await client.put(election, String(token), options);
    } catch (error) {
      if (!(error instanceof RaftdError) || error.code !== 'FENCED') throw error;
      refused += 1;
      refusals.push({ election, token, startedNs });
    }
  }
}

async function stand({ election, ttlMs, graceMs, hasBody }: Stand): Promise<void> {
  // With this policy, `assertHeld()` passes until the deadline even if renewals fail.
  const onSuspect = 'continue-fenced';
  const options = { candidate: worker, ttlMs, graceMs, onSuspect } as const;
  if (!hasBody) return lead(await win(election, options));
  await client.election(election).run(options, async (leadership) => {
    lead(leadership);
    await once(leadership.signal, 'abort');
  });
}

function lead(leadership: Leadership): void {
  led.push({ leadership, hold: undefined });
  look();
  writers.push(write(leadership));
}

/** Campaigns again if short leases keep expiring before the grant arrives. */
async function win(election: string, options: CampaignOptions): Promise<Leadership> {
  for (;;) {
    try {
      return await client.election(election).campaign(options);
    } catch (error) {
      if (!(error instanceof RaftdError) || error.code !== 'UNAVAILABLE') throw error;
    }
  }
}

/** Blocks renewals and timers, but keeps calling `assertHeld()`. */
function block(ms: number): Answer {
  const nothing = new Int32Array(new SharedArrayBuffer(4));
  const endNs = process.hrtime.bigint() + BigInt(Math.round(ms * 1e6));
  while (process.hrtime.bigint() < endNs) {
    look();
    Atomics.wait(nothing, 0, 0, LOOK_MS);
  }
  return { type: 'unblocked', atNs: process.hrtime.bigint() };
}

async function report(patienceMs: number): Promise<Answer> {
  await Promise.race([Promise.all(writers), sleep(patienceMs)]);
  isStopping = true;
  await Promise.all(writers);
  return { type: 'report', holds, refusals };
}

const answer = (news: Answer): void => void process.send?.(news);

function crash(ms: number): void {
  process.on('exit', () => {
    isExiting = led.every(({ leadership }) => leadership.loss?.reason !== 'expired');
    block(ms);
    answer({ type: 'report', holds, refusals });
  });
  setImmediate(() => {
    throw new Error('the crash that the test ordered');
  });
}

process.on('message', (order: Order) => {
  if (order.type === 'stand') {
    void stand(order);
  } else if (order.type === 'block') {
    answer(block(order.ms));
  } else if (order.type === 'crash') {
    crash(order.ms);
  } else if (order.type === 'report') {
    void report(order.patienceMs).then(answer);
  }
});
// The parent process has exited.
process.once('disconnect', () => process.exit());
setInterval(look, LOOK_MS);
answer({ type: 'ready' });
