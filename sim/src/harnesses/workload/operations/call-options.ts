import type { CallOptions } from '@raftd/client';
import { Stopped } from '../call-log.js';
import type { Worker } from '../worker.js';

const IMPATIENT_PERCENT = 12;
const IMPATIENT_MS: readonly [low: number, high: number] = [20, 1_500];
const ABORTED_PERCENT = 3;
const ABORTED_MS: readonly [low: number, high: number] = [0, 400];

const PATIENT: CallOptions = {};

/** Generates call options: usually the defaults, sometimes a short timeout or an abort. */
export function callOptions(worker: Worker): CallOptions {
  const drawn = worker.rng.next() * 100;
  if (drawn >= IMPATIENT_PERCENT + ABORTED_PERCENT) return PATIENT;
  if (drawn < IMPATIENT_PERCENT) {
    return { timeoutMs: Math.ceil(worker.rng.between(...IMPATIENT_MS)) };
  }
  const controller = new AbortController();
  worker.afterRest(worker.rng.between(...ABORTED_MS), () => {
    controller.abort(new Stopped('the caller aborted the call'));
  });
  return { signal: controller.signal };
}
