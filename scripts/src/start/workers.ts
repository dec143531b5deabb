import { type ChildProcess, fork } from 'node:child_process';
import type { LedgerRow, PlaygroundView, ProcessState } from '@raftd/dashboard';
import type { WorkerCommand, WorkerReport, WorkerTask } from './worker-messages.js';
import { thaw } from '../platform.js';

export const WORKER_IDS: readonly string[] = ['worker-a', 'worker-b', 'worker-c'];

const LEDGER_ROWS = 6;

/** A frozen leader is woken once its successor has charged this many invoices. */
const WAKE_AFTER_CHARGES = 3;

interface Worker {
  readonly id: string;
  readonly child: ChildProcess;
  state: ProcessState;
  leads: boolean;
  /** How many charges other workers have reported while this one was frozen as the leader. */
  chargesWhileFrozen: number;
}

/** Runs the sample workers and keeps the ledger of their charges. */
export class Workers {
  readonly #task: Omit<WorkerTask, 'id'>;
  readonly #workers = new Map<string, Worker>();
  readonly #totals = { charged: 0, refused: 0, duplicate: 0 };
  #ledger: readonly LedgerRow[] = [];
  /** The first refused or duplicate charge since the last `freeze`. */
  #incident: LedgerRow | undefined;
  #lastInvoice = 0;
  #fencing = true;

  constructor(task: Omit<WorkerTask, 'id'>) {
    this.#task = task;
    for (const id of WORKER_IDS) this.#start(id);
  }

  view(): Omit<PlaygroundView, 'nodes'> {
    return {
      workers: [...this.#workers.values()].map(({ id, state, leads }) => ({ id, state, leads })),
      fencing: this.#fencing,
      ledger: this.#ledger,
      incident: this.#incident,
      totals: this.#totals,
    };
  }

  setFencing(fencing: boolean): void {
    this.#fencing = fencing;
    for (const id of WORKER_IDS) this.#send(id, fencing ? 'fencing-on' : 'fencing-off');
  }

  freeze(id: string): void {
    this.#incident = undefined;
    if (this.#workers.get(id)?.state === 'running') this.#send(id, 'freeze');
  }

  /** Resumes a frozen worker, or starts a killed one again. */
  restore(id: string): void {
    const worker = this.#workers.get(id);
    if (worker === undefined || worker.state === 'killed') return this.#start(id);
    if (worker.state === 'frozen') thaw(worker.child);
    worker.state = 'running';
    worker.leads &&= worker.chargesWhileFrozen === 0;
    worker.chargesWhileFrozen = 0;
  }

  stop(): void {
    for (const { child } of this.#workers.values()) child.kill('SIGKILL');
  }

  #start(id: string): void {
    const child = fork(new URL('worker-main.js', import.meta.url), {
      stdio: ['pipe', 'ignore', 'ignore', 'ipc'],
    });
    child.stdin?.on('error', () => undefined);
    const worker: Worker = { id, child, state: 'running', leads: false, chargesWhileFrozen: 0 };
    this.#workers.set(id, worker);
    child.on('message', (report: WorkerReport) => this.#onReport(worker, report));
    child.on('exit', () => (worker.state = 'killed'));
    this.#send(id, { ...this.#task, id });
    if (!this.#fencing) this.#send(id, 'fencing-off');
  }

  /** Ignores failures, because the exit of a worker is reported separately. */
  #send(id: string, message: WorkerCommand | WorkerTask): void {
    this.#workers.get(id)?.child.send(message, () => undefined);
  }

  #onReport(worker: Worker, report: WorkerReport): void {
    if (!('invoice' in report)) {
      if (report.type === 'frozen') worker.state = 'frozen';
      else worker.leads = report.type === 'leading';
      return;
    }
    const { invoice, token } = report;
    const written = invoice > this.#lastInvoice ? 'charged' : 'duplicate';
    const outcome = report.type === 'refused' ? 'refused' : written;
    const row: LedgerRow = { invoice, worker: worker.id, token, outcome };
    this.#ledger = [row, ...this.#ledger].slice(0, LEDGER_ROWS);
    this.#totals[outcome] += 1;
    if (outcome === 'charged') this.#lastInvoice = invoice;
    else this.#incident ??= row;
    for (const other of this.#workers.values()) {
      if (other.state !== 'frozen' || !other.leads) continue;
      other.chargesWhileFrozen += 1;
      if (other.chargesWhileFrozen >= WAKE_AFTER_CHARGES) this.restore(other.id);
    }
  }
}
