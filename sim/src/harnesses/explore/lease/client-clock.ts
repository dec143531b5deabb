import type { ClientPorts, Clock } from '@raftd/client';
import { type CorePorts, type Instant, Timekeeper } from '@raftd/client/internal';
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
  log: {
    debug: () => undefined,
    info: () => undefined,
    warn: () => undefined,
    error: () => undefined,
  },
};

/** A clock that the caller sets. */
class HandClock implements Clock {
  monotonic = 0;
  wall = 0;

  monotonicMs(): number {
    return this.monotonic;
  }

  wallMs(): number {
    return this.wall;
  }
}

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
    const clock = new HandClock();
    const time = new Timekeeper(clock);
    clock.monotonic = (step - slept) * this.#stepMs;
    clock.wall = clock.monotonic + (this.#wallStops ? 0 : slept * this.#stepMs);
    time.now();
    return { ...IDLE_PORTS, clock, time };
  }
}
