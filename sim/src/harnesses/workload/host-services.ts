import type { Dial } from '@raftd/client';
import type { StormEvent } from '../storm/events.js';
import type { StormPlan } from '../storm/plan.js';
import type { SimProcess } from '../../kernel/process.js';
import type { Numbering } from './call-log.js';
import type { Resources } from './resource.js';

/** What a simulated machine provides to a client process that runs on it. */
export interface HostServices {
  readonly name: string;
  readonly plan: StormPlan;
  readonly addresses: readonly string[];
  readonly numbering: Numbering;
  readonly resources: Resources;
  readonly process: SimProcess;
  readonly dial: Dial;
  readonly trueNowMs: number;
  after(delayMs: number, callback: () => void): () => void;
  defer(callback: () => void): void;
  afterTravel(callback: () => void): void;
  observe(event: StormEvent): void;
  touched(): void;
  crash(error: unknown): void;
}
