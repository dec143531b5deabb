import type { ClientPorts } from '@raftd/client';
import { type CorePorts, type Instant, Timekeeper } from '@raftd/client/internal';
import { SILENT } from '../../storm/node/silent-log.js';
import { clientStepMs, type LeaseConfig } from './lease-config.js';

/**
 * The current time (`step`) and how much of it the client spent suspended (`slept`), both in time
 * steps.
 */
export interface Moment {
  readonly step: number;
  readonly slept: number;
}

/** Timers never fire, because every action reads the clocks. */
const IDLE_PORTS: Omit<ClientPorts, 'clock'> = {
  timers: { after: () => () => undefined, defer: () => undefined },
  random: () => 0.5,
  randomId: () => 'id',
  dial: () => ({ send: () => undefined, close: () => undefined }),
  log: SILENT,
};

/** The real client's clock dependencies at a fixed time. */
export class ClientClock {
  readonly #stepMs: number;
  readonly #wallStops: boolean;
  readonly #ports: CorePorts[] = [];

  constructor(config: LeaseConfig) {
    this.#stepMs = clientStepMs(config);
    this.#wallStops = config.pauseShowsOn === 'neither';
  }

  portsAt(moment: Moment): CorePorts {
    const at = moment.step * 64 + moment.slept;
    this.#ports[at] ??= this.#portsOf(moment);
    return this.#ports[at];
  }

  at(moment: Moment): Instant {
    return this.portsAt(moment).time.now();
  }

  /** The monotonic clock stops during a suspension. The wall clock runs on, unless `#wallStops`. */
  #portsOf({ step, slept }: Moment): CorePorts {
    let monotonicMs = 0;
    let wallMs = 0;
    const clock = { monotonicMs: () => monotonicMs, wallMs: () => wallMs };
    const time = new Timekeeper(clock);
    monotonicMs = (step - slept) * this.#stepMs;
    wallMs = monotonicMs + (this.#wallStops ? 0 : slept * this.#stepMs);
    time.now();
    return { ...IDLE_PORTS, clock, time };
  }
}
