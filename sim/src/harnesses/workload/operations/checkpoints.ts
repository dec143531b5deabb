import type { Progress } from '@raftd/client';
import type { CheckpointSeen } from '../../storm/events.js';
import { NOTHING } from '../call-log.js';
import type { Holding, Worker } from '../worker.js';
import { callOptions } from './call-options.js';

type Step = Progress<CheckpointSeen>;

/**
 * Writes checkpoints for a client that leads an election. The client continues from the previous
 * leader's last checkpoint.
 */
export class Checkpoints {
  settled: Promise<void> = Promise.resolve();
  readonly #worker: Worker;
  readonly #holding: Holding;
  #progress: Step | undefined;
  #isBusy = false;

  constructor(worker: Worker, holding: Holding) {
    this.#worker = worker;
    this.#holding = holding;
  }

  /** Starts writing a checkpoint, unless one is already in progress. */
  write(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.settled = this.#write();
  }

  async #write(): Promise<void> {
    this.#progress ??= await this.#resume();
    // Continue after an unknown outcome. Read again only after CHECKPOINT_MOVED.
    const code = this.#progress && (await this.#checkpoint(this.#progress));
    if (code === 'CHECKPOINT_MOVED') this.#progress = undefined;
    this.#isBusy = false;
  }

  async #resume(): Promise<Step | undefined> {
    const { leadership } = this.#holding;
    const { election, token } = leadership;
    const resumed = await this.#worker.callLog.record(
      () => ({ type: 'resume', by: { election, token } }),
      () => leadership.resume<CheckpointSeen>(callOptions(this.#worker)),
      ({ last }) => ({ type: 'progress', last }),
    );
    return resumed.ok ? resumed.value : undefined;
  }

  async #checkpoint(progress: Step): Promise<string | undefined> {
    const { election, token } = this.#holding.leadership;
    const after = progress.last?.step ?? 0;
    const written = await this.#worker.callLog.record(
      (step) => ({ type: 'checkpoint', value: { step, after }, guarded: { election, token } }),
      (step) => progress.checkpoint({ step, after }, callOptions(this.#worker)),
      () => NOTHING,
    );
    return written.ok ? undefined : written.code;
  }
}
