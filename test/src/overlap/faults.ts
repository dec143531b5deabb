import { setTimeout as pause } from 'node:timers/promises';

import type { Random } from '../random.js';
import type { Contender } from './contender.js';
import type { Strike } from './evidence.js';
import type { Uplink } from './uplink.js';

/** The target and duration of a fault. */
export interface Victim {
  readonly contender: Contender;
  readonly uplink: Uplink;
  readonly random: Random;
  readonly lastsMs: number;
}

export type FaultName = 'frozen' | 'blocked' | 'cut off' | 'dropped' | 'clock stepped' | 'crashed';

const HOUR_MS = 3_600_000;
const EXIT_LISTENER_MS = 200;

const nowNs = (): bigint => process.hrtime.bigint();

/** Each resolves when the fault is over. Its end time is read before the worker can resume. */
export const FAULTS: Readonly<Record<FaultName, (victim: Victim) => Promise<Strike>>> = {
  frozen: async ({ contender, lastsMs }: Victim): Promise<Strike> => {
    const startNs = nowNs();
    contender.signal('SIGSTOP');
    await pause(lastsMs);
    const endNs = nowNs();
    contender.signal('SIGCONT');
    return { startNs, endNs };
  },

  blocked: async ({ contender, lastsMs }: Victim): Promise<Strike> => {
    const startNs = nowNs();
    const endNs = await contender.block(lastsMs);
    return { startNs, endNs };
  },

  crashed: async ({ contender }: Victim): Promise<Strike> => {
    const startNs = nowNs();
    await contender.crash(EXIT_LISTENER_MS);
    return { startNs, endNs: nowNs(), isFatal: true };
  },

  'cut off': async ({ uplink, random, lastsMs }: Victim): Promise<Strike> => {
    const cut = random.pick(['both-ways', 'requests', 'replies'] as const);
    const startNs = nowNs();
    uplink.cut(cut);
    await pause(lastsMs);
    const endNs = nowNs();
    uplink.heal();
    return { startNs, endNs };
  },

  /** The nodes see the connections close, but the worker receives nothing. */
  dropped: async ({ uplink, lastsMs }: Victim): Promise<Strike> => {
    const startNs = nowNs();
    uplink.drop();
    await pause(lastsMs);
    const endNs = nowNs();
    uplink.heal();
    return { startNs, endNs };
  },

  /**
   * Steps the clock forward while running, or either way while frozen, which must not hide the
   * freeze.
   */
  'clock stepped': async (victim: Victim): Promise<Strike> => {
    const { contender, random, lastsMs } = victim;
    const kind = random.pick(['ahead', 'frozen, ahead', 'frozen, back'] as const);
    if (kind === 'ahead') {
      const startNs = nowNs();
      await contender.stepClock(startNs, HOUR_MS);
      const endNs = nowNs();
      await pause(lastsMs);
      return { startNs, endNs };
    }
    const atNs = nowNs() + BigInt(Math.round((lastsMs / 2) * 1e6));
    await contender.stepClock(atNs, kind === 'frozen, back' ? -HOUR_MS : HOUR_MS);
    return FAULTS.frozen(victim);
  },
};
