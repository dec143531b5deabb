import {
  type CallOptions,
  type Client,
  type Leadership,
  RaftdError,
  type WriteGuard,
} from '../../../src/index.js';

import type { TestCluster } from '@raftd/testing';
import type { Claims, Outcome, Campaign, Write } from './claims.js';

export const ELECTIONS = ['red', 'green', 'blue'] as const;

/** The share of command replies to drop, including replies to retries. */
const LOSS_SHARE = 0.5;
const TTL_MS = 3_000;
const PATIENCE_MS = 2_000;

export interface WorkerOptions {
  readonly name: string;
  /** Returns a random number in [0, 1). */
  readonly draw: () => number;
  /**
   * Enables a deliberate bug: the worker resends a command whose outcome is unknown as a new
   * request.
   */
  readonly resendsAsNew?: boolean | undefined;
}

async function connect(cluster: TestCluster): Promise<Client> {
  const client = await cluster.connect();
  cluster.loseReplies(client, LOSS_SHARE);
  return client;
}

/** Runs random operations in sequence on one client and records their outcomes. */
export class Worker implements Claims {
  readonly writes: Write[] = [];
  readonly wins: Campaign[] = [];
  readonly standing: Campaign[] = [];
  /**
   * One message for each campaign that still existed after its resignation or withdrawal was
   * confirmed.
   */
  readonly orphans: string[] = [];
  readonly #cluster: TestCluster;
  readonly #options: WorkerOptions;
  #client: Client;
  #deeds = 0;

  private constructor(cluster: TestCluster, client: Client, options: WorkerOptions) {
    this.#cluster = cluster;
    this.#client = client;
    this.#options = options;
  }

  static async start(cluster: TestCluster, options: WorkerOptions): Promise<Worker> {
    return new Worker(cluster, await connect(cluster), options);
  }

  async act(): Promise<void> {
    const kind = this.#below(20);
    if (kind < 7) await this.#write();
    else if (kind < 13) await this.#count();
    else if (kind < 19) await this.#lead();
    else await this.#restart();
  }

  /** Starts a campaign that is never withdrawn. */
  campaignForever(): void {
    const election = this.#pick(ELECTIONS);
    const candidate = this.#name();
    const inLine: Campaign = { election, candidate, token: undefined };
    this.standing.push(inLine);
    const won = this.#client.election(election).campaign({ candidate, ttlMs: TTL_MS });
    void won.then((leadership) => {
      const campaign = this.#noteWin(leadership);
      this.standing.splice(this.standing.indexOf(inLine), 1, campaign);
    });
  }

  async #write(guard?: WriteGuard): Promise<void> {
    const receipt = `receipt/${this.#name()}`;
    const outcome = await this.#send(async (call) => {
      await this.#client.put(receipt, '', { guard, ...call });
      return true;
    });
    this.writes.push({ receipt, counter: undefined, outcome });
  }

  async #count(): Promise<void> {
    const counter = `counter/${this.#options.name}`;
    const receipt = `receipt/${this.#name()}`;
    const then = [counter, receipt].map((key) => ({ type: 'put', key, value: '' }) as const);
    // This comparison fails if the transaction runs twice.
    const isNew = { key: receipt, target: 'version', operator: '=', operand: 0 } as const;
    const outcome = await this.#send(async (call) => {
      return (await this.#client.txn({ compare: [isNew], then }, call)).succeeded;
    });
    this.writes.push({ receipt, counter, outcome });
  }

  async #send(send: (call: CallOptions) => Promise<boolean>): Promise<Outcome> {
    const outcome = await this.#outcomeOf(send);
    const again = outcome === 'unknown' && this.#options.resendsAsNew === true;
    return again ? this.#outcomeOf(send) : outcome;
  }

  /**
   * Runs `send` and returns its outcome. Some calls get a short timeout or are aborted on purpose,
   * so that their outcome is unknown.
   */
  async #outcomeOf(send: (call: CallOptions) => Promise<boolean>): Promise<Outcome> {
    const timeoutMs = this.#pick([5, 50, 10_000, 10_000]);
    const mind = new AbortController();
    if (this.#below(8) === 0) void this.#after(this.#below(10), () => mind.abort());
    try {
      return (await send({ timeoutMs, signal: mind.signal })) ? 'acknowledged' : 'rejected';
    } catch (error) {
      if (mind.signal.aborted) return 'unknown';
      if (!(error instanceof RaftdError)) throw error;
      return error.class === 'indeterminate' ? 'unknown' : 'rejected';
    }
  }

  /**
   * Campaigns in an election or acquires a lock. Some attempts have a timeout, and some are
   * aborted. After a win, it writes a key with the fencing token and resigns.
   */
  async #lead(): Promise<void> {
    const election = this.#pick(ELECTIONS);
    const candidate = this.#name();
    const patienceMs = this.#pick([undefined, 0, this.#below(PATIENCE_MS)]);
    const mind = new AbortController();
    const isFickle = patienceMs === undefined || this.#below(4) === 0;
    if (isFickle) void this.#after(this.#below(PATIENCE_MS), () => mind.abort());
    const options = { candidate, ttlMs: TTL_MS, signal: mind.signal };
    try {
      const won = await (this.#below(2) === 0
        ? this.#client.election(election).campaign({ ...options, timeoutMs: patienceMs })
        : this.#client.lock(election).acquire({ ...options, waitMs: patienceMs }));
      this.#noteWin(won);
      await this.#write({ election, token: won.token });
      await this.#cluster.advance(this.#below(50));
      await won.resign();
      // Skip the check if the leadership was already lost, because `resign()` then does not confirm
      // that the campaign is gone.
      if (won.state === 'resigned') await this.#expectGone(election, candidate, 'resigned');
    } catch (error) {
      if (mind.signal.aborted) return;
      if (!(error instanceof RaftdError)) throw error;
      // Check that the campaign is gone only after a TIMEOUT of class `rejected`. No other error
      // guarantees that its withdrawal was committed.
      if (error.code === 'TIMEOUT' && error.class === 'rejected') {
        await this.#expectGone(election, candidate, 'withdrawn');
      }
    }
  }

  /**
   * Closes the client during a campaign and connects a new one. The closed client must leave no
   * campaign behind in the cluster.
   */
  async #restart(): Promise<void> {
    const election = this.#pick(ELECTIONS);
    const campaigning = this.#client
      .election(election)
      .campaign({ candidate: this.#name(), ttlMs: TTL_MS })
      .then((won) => this.#noteWin(won))
      .catch((error: unknown) => {
        if (!(error instanceof RaftdError)) throw error;
      });
    await this.#cluster.advance(this.#below(20));
    await this.#client.close();
    await campaigning;
    this.#client = await connect(this.#cluster);
  }

  async #expectGone(election: string, candidate: string, how: string): Promise<void> {
    const record = await this.#client.election(election).show({ timeoutMs: 60_000 });
    const there = [record?.leader, ...(record?.queue ?? [])];
    if (there.some((one) => one?.candidate === candidate)) {
      this.orphans.push(`orphaned campaign: ${candidate} has ${how} and is still in ${election}`);
    }
  }

  #noteWin({ election, candidate, token }: Leadership): Campaign {
    const win = { election, candidate, token };
    this.wins.push(win);
    return win;
  }

  async #after(ms: number, act: () => void): Promise<void> {
    await this.#cluster.advance(ms);
    act();
  }

  /** Returns a unique name. */
  #name(): string {
    this.#deeds += 1;
    return `${this.#options.name}-${this.#deeds}`;
  }

  #below(end: number): number {
    return Math.floor(this.#options.draw() * end);
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#below(choices.length)] as T;
  }
}
