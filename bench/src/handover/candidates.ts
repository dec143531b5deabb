import { connect, type Leadership } from '@raftd/client';

/** The options of a process whose candidates queue in one election and lead in turn. */
export interface CandidatesOptions {
  readonly endpoints: string;
  readonly election: string;
  /** The queue length, which stays constant. */
  readonly waiting: number;
  readonly handOvers: number;
  /** How many times to let a leader's lease expire, as if its process had died. */
  readonly deaths: number;
}

export interface CandidatesAnswer {
  /** The time from each resignation call until the next candidate holds the grant. */
  readonly handOverMs: readonly number[];
  /** The time from each death of a leader, whose TTL is `DYING_TTL_MS`, until the next grant. */
  readonly afterDeathMs: readonly number[];
  /** The most candidates that one release or death woke. */
  readonly wokenMax: number;
}

/** Long enough that renewing thousands of leases does not affect the measurement. */
const TTL_MS = 60_000;
const DYING_TTL_MS = 1_000;
const AT_ONCE = 500;
/** The longest queue. The cluster refuses further candidates with CAPACITY_REACHED. */
const QUEUE_MAX = 10_000;
/** How long to wait after a grant, to see whether other candidates were woken by mistake. */
const LISTEN_MS = 20;

const options = JSON.parse(process.argv[2] ?? '{}') as CandidatesOptions;
const client = await connect(options.endpoints);
const won: { readonly leadership: Leadership; readonly atMs: number }[] = [];
let onWon = (): void => undefined;
let entered = 0;

/** Adds a candidate, and resolves once it is queued or granted. */
function enter(): Promise<void> {
  entered += 1;
  return new Promise((resolve, reject) => {
    const candidate = `c${entered}`;
    const onQueued = (): void => resolve();
    client
      .election(options.election)
      .campaign({ candidate, ttlMs: TTL_MS, onQueued })
      .then((leadership) => {
        won.push({ leadership, atMs: performance.now() });
        resolve();
        onWon();
      }, reject);
  });
}

async function next(): Promise<(typeof won)[number]> {
  while (won.length === 0) {
    await new Promise<void>((resolve) => {
      onWon = resolve;
    });
  }
  await new Promise((resolve) => setTimeout(resolve, LISTEN_MS));
  wokenMax = Math.max(wokenMax, won.length);
  const [first] = won.splice(0);
  if (first === undefined) throw new Error('no candidate was granted');
  return first;
}

let wokenMax = 0;
await enter();
let { leadership } = await next();
for (let left = options.waiting; left > 0; left -= AT_ONCE) {
  await Promise.all(Array.from({ length: Math.min(left, AT_ONCE) }, enter));
}
const handOverMs: number[] = [];
for (let done = 0; done < options.handOvers; done += 1) {
  const releasedAtMs = performance.now();
  const released = leadership.resign();
  const successor = await next();
  handOverMs.push(successor.atMs - releasedAtMs);
  await released;
  leadership = successor.leadership;
  // After the last handover, leave one place in a full queue for the candidates that will die.
  const isLast = done === options.handOvers - 1;
  if (!isLast || options.waiting < QUEUE_MAX) await enter();
}
const afterDeathMs: number[] = [];
for (let done = 0; done < options.deaths; done += 1) {
  const dying = await connect(options.endpoints);
  let winning: Promise<Leadership> | undefined;
  await new Promise<void>((resolve) => {
    const onQueued = (): void => resolve();
    const first = { candidate: 'dying', ttlMs: DYING_TTL_MS, priority: 1, onQueued };
    winning = dying.election(options.election).campaign(first);
  });
  await leadership.resign();
  await winning;
  // Closing the client leaves its lease to expire, as if the process had been killed.
  await dying.close();
  const diedAtMs = performance.now();
  const successor = await next();
  afterDeathMs.push(successor.atMs - diedAtMs);
  leadership = successor.leadership;
  await enter();
}
process.send?.({ handOverMs, afterDeathMs, wokenMax } satisfies CandidatesAnswer, () =>
  process.exit(),
);
