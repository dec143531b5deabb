import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { LedgerClient, type LedgerSummary } from './ledger-api.js';
import { DemoProcess, type BillingEvent } from './processes.js';
import { EventQueue } from './events.js';

export const CUSTOMERS = 40;
const FROZEN_AFTER_CHARGES = 3;
const TIMEOUT_MS = 60_000;

/** Whether the ledger accepts every write (`open`) or checks fencing tokens (`fenced`). */
export type LedgerMode = 'open' | 'fenced';

export interface RunResult {
  readonly summary: LedgerSummary;
  /** From SIGSTOP to the next grant, as seen by this process. */
  readonly failoverMs: number;
}

/** Freezes the leader during a batch, then resumes it. Uses LevelDB without `postgresUrl`. */
export async function runBilling(
  endpoints: string,
  mode: LedgerMode,
  print: (line: string) => void,
  postgresUrl: string | undefined,
): Promise<RunResult> {
  const directory = await mkdtemp(join(tmpdir(), 'raftd-ledger-'));
  const processes: DemoProcess[] = [];
  try {
    return await freezeLeader(
      { endpoints, mode, location: postgresUrl ?? directory, processes },
      print,
    );
  } finally {
    await Promise.all(processes.map((process) => process.stop()));
    await rm(directory, { recursive: true, force: true });
  }
}

interface Run {
  readonly endpoints: string;
  readonly mode: LedgerMode;
  /** Where the ledger stores its data: a PostgreSQL URL or a LevelDB directory. */
  readonly location: string;
  readonly processes: DemoProcess[];
}

async function freezeLeader(run: Run, print: (line: string) => void): Promise<RunResult> {
  const events = new EventQueue(TIMEOUT_MS);
  const ledgerArgs = [run.mode, run.location, String(CUSTOMERS)];
  const ledger = new DemoProcess('ledger', 'ledger', ledgerArgs);
  run.processes.push(ledger);
  ledger.onProgress((progress) => events.push(progress));
  const { url = '' } = await events.next('the ledger listens', ({ type }) => type === 'listening');

  const workers = new Map(
    ['worker-a', 'worker-b', 'worker-c'].map((name) => {
      const worker = new DemoProcess(name, 'worker', [run.endpoints, url, name]);
      worker.onProgress((progress) => events.push(progress));
      run.processes.push(worker);
      return [name, worker];
    }),
  );
  // On a busy machine, a leader can lose its short lease before it has charged anyone.
  let leader: string | undefined;
  let charged = 0;
  const first = await events.next('a leader makes its first charges', ({ type, worker, token }) => {
    if (type === 'leading') {
      print(`${worker} is elected with token ${token} and charges the customers.`);
      [leader, charged] = [worker, 0];
    }
    if (type === 'charged' && worker === leader) charged += 1;
    return charged === FROZEN_AFTER_CHARGES;
  });
  const isOfFirst = ({ worker }: BillingEvent): boolean => worker === first.worker;
  const frozenAt = performance.now();
  workers.get(first.worker ?? '')?.signal('SIGSTOP');
  print(`In the middle of a batch ${first.worker} freezes (a real SIGSTOP). Its lease expires.`);
  const isOther = (progress: BillingEvent): boolean => !isOfFirst(progress);
  const second = await events.next('a successor leads', (progress) => {
    return isOther(progress) && progress.type === 'leading';
  });
  const failoverMs = Math.round(performance.now() - frozenAt);
  print(`${failoverMs} ms later ${second.worker} is elected with token ${second.token}.`);
  await events.next('the successor is done', (progress) => {
    return isOther(progress) && progress.type === 'all-charged';
  });
  print(`${second.worker} has charged everyone who was not in the ledger yet.`);
  workers.get(first.worker ?? '')?.signal('SIGCONT');
  print(`Then ${first.worker} resumes (SIGCONT) and continues its batch.`);
  const end = await events.next('the old leader stops', (progress) => {
    return isOfFirst(progress) && (progress.type === 'refused' || progress.type === 'lost');
  });
  print(
    end.type === 'refused'
      ? `The ledger refuses it: ${end.reason}`
      : `It notices only at its next batch: ${end.reason}`,
  );
  return { summary: await new LedgerClient(url).summary(), failoverMs };
}
