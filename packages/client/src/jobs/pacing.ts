import { QueueSet } from '@raftd/queues';
import { whenAborted } from '../time/waiting.js';
import type { RecipeHost } from '../recipes/host.js';

const TURNS_MAX = 64;
/** A turn ends by itself after this long, so that jobs whose requests hang cannot block others. */
const TURN_MS_MAX = 500;

/** Ends a turn. Further calls do nothing. */
export type EndTurn = () => void;

interface Turns {
  readonly active: Set<EndTurn>;
  readonly waiting: QueueSet<() => void>;
}

const byClient = new WeakMap<RecipeHost['client'], Turns>();

/**
 * Limits how many jobs of a client read and write their records at once. Thousands that are due
 * together would otherwise fill the heap and delay the renewal of their leases. Resolves at once
 * when `signal` aborts.
 */
export function takeTurn({ client, ports }: RecipeHost, signal: AbortSignal): Promise<EndTurn> {
  const turns: Turns = byClient.get(client) ?? { active: new Set(), waiting: new QueueSet() };
  byClient.set(client, turns);
  const { active, waiting } = turns;
  return new Promise((resolve) => {
    const begin = (): void => {
      waiting.delete(begin);
      unlisten();
      const end = (): void => {
        if (!active.delete(end)) return;
        cancel();
        const [next] = waiting;
        if (active.size < TURNS_MAX) next?.();
      };
      const cancel = ports.timers.after(TURN_MS_MAX, end, { ref: true });
      active.add(end);
      resolve(end);
    };
    const mustWait = active.size >= TURNS_MAX && !signal.aborted;
    const unlisten = whenAborted(mustWait ? signal : undefined, begin);
    if (mustWait) waiting.add(begin);
    else begin();
  });
}
