import { setTimeout as sleep } from 'node:timers/promises';

import type { Target } from '../load/job.js';

export type ClientLanguage = 'Node.js' | 'Go';

/** The server processes of one product. Disposing it kills them and deletes their data. */
export interface System extends AsyncDisposable {
  readonly name: string;
  /**
   * The languages of the system's load generators. The first runs every workload, and the others
   * run only puts on one connection.
   */
  readonly clients: readonly [ClientLanguage, ...ClientLanguage[]];
  /** Returns what a load generator needs to connect to the system. */
  target(): Promise<Target>;
  pids(): readonly number[];
  /** Returns the leader's node number. Only a `Cluster` has this method. */
  leader?(): Promise<number>;
}

/** A system with elections. Nodes are numbered from 0. */
export interface Cluster extends System {
  /** Waits until all nodes answer and one of them leads. */
  leader(): Promise<number>;
  /** Starts a killed node again. */
  restart(node: number): Promise<void>;
  /** Writes through this node without any client state, such as a back-off, from earlier calls. */
  probe(node: number, key: string): Promise<void>;
}

export interface SystemOptions {
  /** The label of a variant in the results. */
  readonly name?: string;
  /** Starts one node instead of three. ZooKeeper does not support this option. */
  readonly isSingle?: boolean;
  /** Further flags of each raftd or etcd node. */
  readonly flags?: readonly string[];
  /** A prefix for each node's command line, such as a system call counter. */
  readonly wrapper?: (node: string) => readonly string[];
  /** Returns the port through which peers reach a node's `port`. */
  readonly proxy?: (port: number) => Promise<number>;
}

export type StartCluster = (options?: SystemOptions) => Promise<Cluster>;

export function leaderFirst(addresses: readonly string[], leader: number): string[] {
  return [...addresses.slice(leader), ...addresses.slice(0, leader)];
}

/** Polls `leads` until it resolves and exactly one item is true. Returns that item's index. */
export async function awaitLeader(name: string, leads: () => Promise<boolean[]>): Promise<number> {
  let cause: unknown;
  for (const end = performance.now() + 60_000; performance.now() < end; await sleep(100)) {
    try {
      const answers = await leads();
      if (answers.filter(Boolean).length === 1) return answers.indexOf(true);
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`${name} had no leader for a minute`, { cause });
}
