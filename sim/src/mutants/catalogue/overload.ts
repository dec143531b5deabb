import { type Mutant, mutant } from '../bug.js';

const HELD = 'packages/server/src/requests/held-commands.ts';
const KEEP_ALIVE = 'packages/client/src/leases/keep-alive.ts';
const REQUESTS = 'packages/server/src/requests/requests.ts';

/** Bugs in the protection against overload, and in the order of writes. */
export const OVERLOAD_BUGS: readonly Mutant[] = [
  mutant('P407', 'a', 'takes a late renewal for load, and delays new leases', {
    file: KEEP_ALIVE,
    anchor: '    this.#renewalConnection = answeredBy;',
    replacement: `    this.#renewalConnection = answeredBy;
    const lateMs = Math.max(250, this.#ttls.shortestMs / 10);
    this.#path.load.remoteRatio = this.#nowMs() - call.startedAtMs > lateMs ? 1e9 : 0;`,
    caughtBy: ['C28'],
    quickSeed: 18,
  }),
  mutant('P408', 'b', 'queues the commands of all clients in one line', {
    file: HELD,
    anchor: '  return connection.client;',
    replacement: `  return 'all';`,
    caughtBy: ['C29'],
    quickSeed: 42,
    world: { features: true },
  }),
  mutant('P409', 'b', 'lets a new write pass the queued ones when the leader hands over', {
    file: REQUESTS,
    anchor: '(place && order.refusal(stamp, command, place));',
    replacement: 'undefined;',
    moreEdits: [
      {
        file: REQUESTS,
        anchor: 'if (isNext && !this.#leads())',
        replacement: 'if (!this.#leads())',
      },
      {
        file: 'packages/client/src/calls/write-queue.ts',
        anchor: 'if (call.at !== leader) this.#host.send(',
        replacement: 'if (call.at === undefined) this.#host.send(',
      },
    ],
    caughtBy: ['C27'],
    quickSeed: 25,
    faults: ['transfer', 'graceful-stop'],
    world: { features: true },
  }),
];
