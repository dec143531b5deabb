import type { Client, KeyValue } from '../../../src/index.js';
import { type TestCluster, withTestCluster } from '@raftd/testing';
import { randomStream } from '@raftd/testing/internal';

export type Job = (client: Client, candidate: string, day: string) => Promise<void>;

export interface Outcome {
  /** One message for each wrong balance and each payment that was not settled exactly once. */
  readonly faults: readonly string[];
  /** The number of leaders that settled a payment. */
  readonly leaders: number;
}

const DAYS = ['2026-01-01', '2026-01-02'];
/**
 * The last two names sort in one order as UTF-8 bytes, which is how keys are sorted, and in the
 * opposite order as JavaScript strings.
 */
const MERCHANTS = ['ada', 'bob', 'cem', 'dora', 'eve', 'finn', '\uff5e', '\u{1f600}'];
const CENTS = 500;
const WORKERS = 3;
const STRIKES = 6;
/**
 * The maximum delay between a worker winning the election and the fault that affects it. A commit
 * takes a few ms, so the fault occurs during that worker's first payments.
 */
const STRIKE_WITHIN_MS = 40;
/**
 * The longest duration of a fault. It exceeds the lease TTL, so that some workers have lost their
 * leadership by the time their fault ends.
 */
const AWAY_MS = 12_000;

/** Runs the job while its leaders are killed, frozen or partitioned at random times. */
export function strike(job: Job, seed: number): Promise<Outcome> {
  return withTestCluster({ seed, limitMs: 3_600_000 }, async (cluster) => {
    const observer = await cluster.connect();
    for (const day of DAYS) {
      for (const merchant of MERCHANTS) {
        await observer.put(`payments/${day}/${merchant}`, String(CENTS));
      }
    }
    const pool = new WorkerPool(cluster, job);
    for (let count = 0; count < WORKERS; count += 1) await pool.startWorker();
    const draw = randomStream(seed, 'strikes');
    for (let count = 0; count < STRIKES; count += 1) {
      await strikeLeader(cluster, pool, observer, draw);
    }
    await cluster.until(() => pool.isDone);
    return outcomeOf(observer);
  });
}

/** Workers by candidate name. Killed workers are replaced. */
class WorkerPool {
  readonly #cluster: TestCluster;
  readonly #job: Job;
  readonly #working = new Map<string, Client>();
  #started = 0;

  constructor(cluster: TestCluster, job: Job) {
    this.#cluster = cluster;
    this.#job = job;
  }

  get isDone(): boolean {
    return this.#working.size === 0;
  }

  find(name: string | undefined): Client | undefined {
    return name === undefined ? undefined : this.#working.get(name);
  }

  async startWorker(): Promise<void> {
    const client = await this.#cluster.connect();
    this.#started += 1;
    const name = `worker-${this.#started}`;
    this.#working.set(name, client);
    // Half of the workers process the days in reverse order.
    void this.#work(name, client, this.#started % 2 === 0 ? DAYS : DAYS.toReversed());
  }

  async kill(name: string, client: Client): Promise<void> {
    this.#cluster.stop(client);
    this.#working.delete(name);
    await this.startWorker();
  }

  /** Runs the job for each day in turn, and restarts it after a failure, as a supervisor would. */
  async #work(name: string, client: Client, days: readonly string[]): Promise<void> {
    for (const day of days) {
      for (let isDone = false; !isDone;) {
        isDone = await this.#job(client, name, day).then(
          () => true,
          () => false,
        );
        if (!isDone) await this.#cluster.advance(100);
      }
    }
    this.#working.delete(name);
  }
}

async function strikeLeader(
  cluster: TestCluster,
  pool: WorkerPool,
  observer: Client,
  draw: () => number,
): Promise<void> {
  const below = (end: number): number => Math.floor(draw() * end);
  let name: string | undefined;
  for await (const { leader } of observer.election('settlement').observe()) {
    name = leader?.candidate;
    if (pool.find(name) !== undefined || pool.isDone) break;
  }
  await cluster.advance(below(STRIKE_WITHIN_MS));
  const client = pool.find(name);
  if (name === undefined || client === undefined) return;
  const kind = below(3);
  if (kind === 0) return pool.kill(name, client);
  if (kind === 1) cluster.freeze(client);
  else cluster.partition([client]);
  const comeBack = (): void => (kind === 1 ? cluster.thaw(client) : cluster.heal());
  void cluster.advance(below(AWAY_MS)).then(comeBack);
}

async function outcomeOf(observer: Client): Promise<Outcome> {
  const faults: string[] = [];
  const tokens = new Set<string>();
  const expect = (record: KeyValue | undefined, key: string, value: string): void => {
    if (record?.valueText === value) return;
    faults.push(`${key} is ${record?.valueText ?? 'missing'}, not ${value}`);
  };
  for (const merchant of MERCHANTS) {
    const key = `balances/${merchant}`;
    expect(await observer.get(key), key, String(CENTS * DAYS.length));
    for (const day of DAYS) {
      const entry = await observer.get(`ledger/${day}/${merchant}`);
      if (entry !== undefined) tokens.add(entry.valueText);
      if (entry?.version === 1) continue;
      faults.push(`${merchant} was settled ${entry?.version ?? 0} times on ${day}`);
    }
  }
  return { faults, leaders: tokens.size };
}
