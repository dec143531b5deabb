// A sample worker of the playground. It charges invoices while it leads, and runs scheduled jobs.

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type Leadership, RaftdError } from '@raftd/client';
import type { WorkerCommand, WorkerReport, WorkerTask } from './worker-messages.js';
import { freezeSelf } from '../platform.js';

const CURSOR = 'sample/billing/last-invoice';
const CHARGE_MS = 600;

let isFencing = true;
let isLeading = false;
let mustFreeze = false;

process.on('disconnect', () => process.exit(0));
process.on('message', (command: WorkerCommand) => {
  if (command === 'fencing-on' || command === 'fencing-off') isFencing = command === 'fencing-on';
  if (command !== 'freeze') return;
  mustFreeze = true;
  if (!isLeading) freezeIfAsked();
});

function report(message: WorkerReport): void {
  process.send?.(message);
}

/**
 * A leader freezes its own process, so that the pause always falls between its leadership check and
 * its write.
 */
function freezeIfAsked(): void {
  if (!mustFreeze) return;
  mustFreeze = false;
  report({ type: 'frozen' });
  freezeSelf();
}

const [{ id: candidate, endpoints, options }] = (await once(process, 'message')) as [WorkerTask];
const client = await connect(endpoints, { ...options, timeoutMs: 3_600_000 });

async function chargeNext(leadership: Leadership): Promise<void> {
  const { signal } = leadership;
  const invoice = (Number((await client.get(CURSOR, { signal }))?.valueText) || 1_000) + 1;
  const token = String(leadership.token);
  await leadership.untilHeld();
  freezeIfAsked();
  await sleep(CHARGE_MS);
  try {
    // `leadership.guard` would check the lease again. This models a write that is past all checks.
    const guard = { election: leadership.election, token };
    await client.put(CURSOR, String(invoice), isFencing ? { guard } : {});
    report({ type: 'written', invoice, token });
  } catch (error) {
    if (!(error instanceof RaftdError) || error.code !== 'FENCED') throw error;
    report({ type: 'refused', invoice, token });
  }
}

async function bill(leadership: Leadership): Promise<void> {
  isLeading = true;
  report({ type: 'leading', token: String(leadership.token) });
  try {
    for (;;) await chargeNext(leadership);
  } finally {
    isLeading = false;
    report({ type: 'standby' });
    freezeIfAsked();
  }
}

/** Retries after errors, because the user can stop the cluster for any length of time. */
async function keepRunning(task: () => Promise<unknown>): Promise<void> {
  for (;;) {
    await task().catch((error: unknown) => {
      if (!(error instanceof RaftdError)) throw error;
    });
    await sleep(1_000);
  }
}

const REPORT = { candidate, cron: '*/10 * * * * *' };
const EXPORT = { candidate, cron: '*/15 * * * * *', onError: () => undefined };
await Promise.all([
  keepRunning(() =>
    client.schedule('sample/export', EXPORT, async () => {
      await sleep(500);
      throw new Error('the upload was refused: 403 Forbidden (this sample job always fails)');
    }),
  ),
  keepRunning(() => client.election('sample/billing').run({ candidate, ttlMs: 3_000 }, bill)),
  keepRunning(() =>
    client.schedule('sample/report', REPORT, async ({ scheduledAt }) => {
      await sleep(2_000);
      await client.put('sample/report/latest', JSON.stringify({ scheduledAt, by: candidate }));
    }),
  ),
  keepRunning(() =>
    client.shards('sample/mail', { id: candidate, count: 3 }, async (_shard, { signal }) => {
      if (!signal.aborted) await once(signal, 'abort');
    }),
  ),
]);
