import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ProcessState } from '@raftd/dashboard';
import type { LocalCluster } from '../cluster/local-cluster.js';
import { FREEZE_UNSUPPORTED_REASON } from '../platform.js';

const PARTITIONS = 'partitions.json';

/** Returns the script that starts a node which `NodeFaults` can partition. */
export function prepareNodes(scratch: string): string {
  process.env['PLAYGROUND_PARTITIONS'] = join(scratch, PARTITIONS);
  writeFileSync(join(scratch, PARTITIONS), '{}');
  return fileURLToPath(new URL('node-main.js', import.meta.url));
}

/** Kills, freezes, partitions and restores the nodes of a local cluster. */
export class NodeFaults {
  readonly #cluster: LocalCluster;
  /** The JSON file from which each node reads the peers that it must not connect to. */
  readonly #file: string;
  readonly #states = new Map<string, ProcessState>();

  constructor(cluster: LocalCluster, scratch: string) {
    this.#cluster = cluster;
    this.#file = join(scratch, PARTITIONS);
  }

  list(): { readonly id: string; readonly address: string; readonly state: ProcessState }[] {
    return this.#cluster.ids.map((id) => ({
      id,
      address: this.#cluster.address(id),
      state: this.#cluster.node(id).running ? (this.#states.get(id) ?? 'running') : 'killed',
    }));
  }

  /** Kills, freezes, partitions or restores the node, so that it is in `state`. */
  async set(id: string, state: ProcessState): Promise<void> {
    if (state === 'frozen' && FREEZE_UNSUPPORTED_REASON !== undefined)
      throw new Error(FREEZE_UNSUPPORTED_REASON);
    const node = this.#cluster.node(id);
    this.#states.set(id, state);
    this.#writePartitions();
    if (state === 'killed') await this.#cluster.kill(id);
    else if (state === 'running' && !node.running) await this.#start(id);
    else if (state === 'frozen') node.kill('SIGSTOP');
    else node.thaw();
  }

  async #start(id: string): Promise<void> {
    this.#states.set(id, 'starting');
    const isStarting = (): boolean => this.#states.get(id) === 'starting';
    try {
      await this.#cluster.startNode(id);
    } catch (error) {
      // The user can kill a node that is starting.
      if (isStarting()) throw error;
    }
    if (isStarting()) this.#states.set(id, 'running');
  }

  #writePartitions(): void {
    const { ids } = this.#cluster;
    const isCut = (id: string): boolean => this.#states.get(id) === 'partitioned';
    const blocked = (from: string): string[] =>
      ids.filter((to) => to !== from && (isCut(from) || isCut(to)));
    const peers = Object.fromEntries(ids.map((id) => [id, blocked(id)]));
    writeFileSync(`${this.#file}.new`, JSON.stringify(peers));
    renameSync(`${this.#file}.new`, this.#file);
  }
}
