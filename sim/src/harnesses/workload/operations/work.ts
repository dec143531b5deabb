import { RaftdError } from '@raftd/client';
import { keyName } from '../names.js';
import type { Holding, Worker } from '../worker.js';
import { Checkpoints } from './checkpoints.js';
import { recordPut } from './write.js';

export interface Work {
  readonly election: number;
  readonly holdMs: number;
  readonly workEveryMs: number;
  /** Writes to the external resource without checking the leadership. */
  readonly careless?: boolean;
  /** Whether to also write to the external resource. Default: true. */
  readonly resource?: boolean;
}

/** The delay between check and write, during which the worker may be frozen. */
const COMPUTING_MS: readonly [low: number, high: number] = [0, 20];

/** The percentage of exclusive holders that write checkpoints. */
const CHECKPOINTS_PERCENT = 25;

/** How long a worker waits before it rechecks a suspect leadership. */
const ASK_AGAIN_MS = 20;

/**
 * A leader's work loop: check the leadership, then write to the cluster and to the external
 * resource. Careless workers ignore the check, so only fencing stops them.
 */
export async function work(worker: Worker, holding: Holding, task: Work): Promise<void> {
  const { careless = false, resource = true } = task;
  const endsMs = worker.nowMs() + task.holdMs;
  const guarded = new GuardedWrites(worker, holding, keyName(task.election), careless);
  // Shared holders write no checkpoints.
  const isKept = resource && worker.rng.percent(CHECKPOINTS_PERCENT);
  const checkpoints = isKept ? new Checkpoints(worker, holding) : undefined;
  while (worker.nowMs() < endsMs && !worker.isWindingDown && !holding.isFenced) {
    const answer = careless ? 'not asked' : ask(holding);
    if (answer === 'lost') break;
    if (answer !== 'in doubt') {
      guarded.write();
      checkpoints?.write();
      await worker.rest(worker.rng.between(...COMPUTING_MS));
      if (resource) holding.write(answer === 'held');
    }
    await worker.rest(Math.max(task.workEveryMs, ASK_AGAIN_MS));
  }
  await guarded.settled;
  await checkpoints?.settled;
}

function ask({ leadership }: Holding): 'held' | 'in doubt' | 'lost' {
  try {
    leadership.assertHeld();
    return 'held';
  } catch (error) {
    if (!(error instanceof RaftdError)) throw error;
    return error.code === 'LEADERSHIP_SUSPECT' ? 'in doubt' : 'lost';
  }
}

/** Allows one guarded write at a time, so that writes do not pile up during an outage. */
class GuardedWrites {
  settled: Promise<void> = Promise.resolve();
  readonly #worker: Worker;
  readonly #holding: Holding;
  readonly #key: string;
  readonly #careless: boolean;
  #isBusy = false;

  constructor(worker: Worker, holding: Holding, key: string, careless: boolean) {
    this.#worker = worker;
    this.#holding = holding;
    this.#key = key;
    this.#careless = careless;
  }

  write(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.settled = this.#write();
  }

  async #write(): Promise<void> {
    const { leadership } = this.#holding;
    const { election, token } = leadership;
    const terms = { key: this.#key, guarded: { election, token } };
    await recordPut(this.#worker, terms, (value) => {
      if (!this.#careless) return leadership.guard.put(this.#key, value);
      // Bypass the handle's local check, so that the cluster must reject the write.
      return this.#worker.client.put(this.#key, value, { guard: { election, token } });
    });
    this.#isBusy = false;
  }
}
