import type { ClientPorts, Dial } from '@raftd/client';
import { RandomStream } from '../../kernel/random.js';
import { SILENT } from '../storm/node/silent-log.js';

/**
 * The clocks, timers and network of one simulated client process, from its start until it is
 * killed.
 */
export interface Inside {
  readonly monotonicMs: () => number;
  readonly wallMs: () => number;
  /** Callbacks run only if the process has not been killed since. */
  after(delayMs: number, callback: () => void): () => void;
  defer(callback: () => void): void;
  readonly dial: Dial;
}

/** The simulated dependencies of the real client, keyed by client and incarnation. */
export function clientPorts(inside: Inside, seed: number, life: string): ClientPorts {
  const jitter = new RandomStream(seed, `client/${life}/jitter`);
  const ids = new RandomStream(seed, `client/${life}/ids`);
  let count = 0;
  return {
    clock: { monotonicMs: inside.monotonicMs, wallMs: inside.wallMs },
    timers: {
      after: (delayMs, callback) => inside.after(delayMs, callback),
      defer: (callback) => inside.defer(callback),
    },
    random: () => jitter.next(),
    // Ids are unordered like real ones, but always unique, and include the client's name.
    randomId: () => {
      count += 1;
      return `${word(ids)}-${life}-${count}`;
    },
    dial: inside.dial,
    log: SILENT,
  };
}

function word(stream: RandomStream): string {
  return Math.floor(stream.next() * 0x1_0000_0000)
    .toString(16)
    .padStart(8, '0');
}
