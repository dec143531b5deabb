import { type ChildProcess, fork } from 'node:child_process';
import type { LeaderFreeze, LedgerRow, PlaygroundView, ProcessState } from '@raftd/dashboard';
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
  /** The token of its last leadership. */
  token?: string;
  /** How many charges its successors have reported while this one was frozen as the leader. */
  chargesWhileFrozen: number;
}

/** Runs the sample workers and keeps the ledger of their charges. */
export class Workers {
  readonly #task: Omit<WorkerTask, 'id'>;
  readonly #workers = new Map<string, Worker>();
  readonly #totals = { charged: 0, refused: 0, duplicate: 0 };
  #ledger: readonly LedgerRow[] = [];
  #freeze: LeaderFreeze | undefined;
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
      freeze: this.#freeze,
      totals: this.#totals,
    };
  }

  setFencing(fencing: boolean): void {
    this.#fencing = fencing;
    for (const id of WORKER_IDS) this.#send(id, fencing ? 'fencing-on' : 'fencing-off');
  }

  freeze(id: string): void {
    const worker = this.#workers.get(id);
    if (worker?.state !== 'running') return;
    if (worker.leads) this.#freeze = { worker: id };
    this.#send(id, 'freeze');
  }

  /** Resumes a frozen worker, or starts a killed one again. */
  restore(id: string): void {
    const worker = this.#workers.get(id);
    if (worker === undefined || worker.state === 'killed') return this.#start(id);
    if (worker.state === 'frozen') thaw(worker.child);
    if (this.#freeze?.worker === id) this.#freeze = { ...this.#freeze, isAwake: true };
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

  /** The freeze whose worker has yet to send its charge. */
  #awaited(): LeaderFreeze | undefined {
    return this.#freeze?.lateCharge ? undefined : this.#freeze;
  }

  #follow(row: LedgerRow): void {
    const freeze = this.#awaited();
    if (freeze === undefined) return;
    if (row.worker !== freeze.worker) {
      // The late charge of a worker that was frozen earlier has a lower token.
      const isLater = BigInt(row.token) > BigInt(this.#workers.get(freeze.worker)?.token ?? 0);
      if (isLater) this.#freeze = { successor: row, ...freeze };
    } else if (row.outcome !== 'charged') this.#freeze = { ...freeze, lateCharge: row };
    // Before it freezes, the worker finishes the charge that it has begun.
    else if (freeze.isAwake) this.#freeze = undefined;
  }

  #onReport(worker: Worker, report: WorkerReport): void {
    if (!('invoice' in report)) {
      if (report.type === 'frozen') worker.state = 'frozen';
      else worker.leads = report.type === 'leading';
      if (report.type === 'leading') worker.token = report.token;
      // A leader that steps down has no charge left to send.
      if (report.type === 'standby' && this.#awaited()?.worker === worker.id)
        this.#freeze = undefined;
      return;
    }
    const { invoice, token } = report;
    const written = invoice > this.#lastInvoice ? 'charged' : 'duplicate';
    const outcome = report.type === 'refused' ? 'refused' : written;
    const row: LedgerRow = { invoice, worker: worker.id, token, outcome };
    this.#ledger = [row, ...this.#ledger].slice(0, LEDGER_ROWS);
    this.#totals[outcome] += 1;
    if (outcome === 'charged') this.#lastInvoice = invoice;
    this.#follow(row);
    for (const other of this.#workers.values()) {
      if (other.state !== 'frozen' || !other.leads) continue;
      if (BigInt(token) <= BigInt(other.token ?? 0)) continue;
      other.chargesWhileFrozen += 1;
      if (other.chargesWhileFrozen >= WAKE_AFTER_CHARGES) this.restore(other.id);
    }
  }
}
