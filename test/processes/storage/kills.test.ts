import { rm } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { type Client, connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';

import {
  Filling,
  Load,
  PATIENT,
  Random,
  type SnapshotFiles,
  snapshotFiles,
  untilVoters,
} from '../../src/index.js';

const KILLS = Number(process.env['RAFTD_KILLS'] ?? 8);
const SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const KILL_MS_MAX = 60_000;

const ASKING = { timeoutMs: 60_000 };
const REMOVED = { code: 13, signal: null };

/** The operations that a node or the cluster can be performing when a node is killed. */
const PHASES = [
  'writing a snapshot',
  'compacting the log',
  'installing a snapshot, behind',
  'installing a snapshot, new',
  'adding a member',
  'promoting a member',
  'removing a member',
  'replacing a member',
] as const;
type Phase = (typeof PHASES)[number];

test(
  'after kill -9 in every phase, each node restarts and no acknowledged write is lost',
  async () => {
    console.info(`RAFTD_KILLS=${KILLS} RAFTD_SEED=${SEED}`);
    await using cluster = await startCluster({ nodes: 3, flags: PATIENT });
    await using client = await connect(cluster.endpoints, { callTimeoutMs: ASKING.timeoutMs });
    using load = await Load.start(cluster, 2);
    await using filling = new Filling(cluster);
    const killer = new Killer(cluster, client);
    await killer.run();
    console.info(killer.table());
    await load.progress(20);
    await filling.stop();
    const outcomes = await load.stop();
    expect(await load.verify(outcomes)).toEqual([]);
    // Use a new client, which does not know the removed members.
    await using latecomer = await connect(cluster.endpoints, ASKING);
    const { agree, nodes } = await latecomer.checkState(ASKING);
    expect(agree).toBe(true);
    expect(nodes.map(({ checksum }) => typeof checksum)).toEqual(cluster.ids.map(() => 'number'));
  },
  (KILLS + PHASES.length) * KILL_MS_MAX,
);

/** Kills nodes until there have been `KILLS` kills, and at least one in every phase. */
class Killer {
  readonly #cluster: LocalCluster;
  readonly #client: Client;
  readonly #random: Random = new Random(SEED);
  readonly #hits: Map<Phase | 'at another moment', number> = new Map();

  constructor(cluster: LocalCluster, client: Client) {
    this.#cluster = cluster;
    this.#client = client;
  }

  async run(): Promise<void> {
    const rounds = [
      () => this.#writing(),
      () => this.#compacting(),
      () => this.#installing(),
      () => this.#growingAndShrinking(),
      () => this.#replacing(),
    ];
    for (;;) {
      for (const round of this.#random.shuffled(rounds)) {
        if (this.#isDone()) return;
        await round();
      }
      console.info(`${this.#kills} of ${KILLS} kills`);
    }
  }

  table(): string {
    const rows = [...PHASES, 'at another moment'] as const;
    return rows.map((row) => `${String(this.#hits.get(row) ?? 0).padStart(4)}  ${row}`).join('\n');
  }

  get #kills(): number {
    return [...this.#hits.values()].reduce((sum, count) => sum + count, 0);
  }

  #isDone(): boolean {
    return this.#kills >= KILLS && PHASES.every((phase) => this.#hits.has(phase));
  }

  async #writing(): Promise<void> {
    const id = this.#random.pick(this.#cluster.ids);
    await this.#until(id, ({ making }) => making);
    await pause(this.#random.below(20));
    await this.#killSome(id, 'writing a snapshot', ({ making }) => making);
  }

  /**
   * Kills a node that has finished a new snapshot while its log still starts at the previous one.
   */
  async #compacting(): Promise<void> {
    const id = this.#random.pick(this.#cluster.ids);
    const isCompacting = ({ finished }: SnapshotFiles): boolean => finished.length > 1;
    await this.#until(id, isCompacting);
    await pause(this.#random.below(3));
    await this.#killSome(id, 'compacting the log', isCompacting);
  }

  /**
   * Kills and restarts one node, or sometimes all at once, so that only their disks have the state.
   */
  async #killSome(id: string, phase: Phase, isIn: (files: SnapshotFiles) => boolean) {
    const { ids } = this.#cluster;
    const victims = this.#random.below(3) === 0 ? ids : [id];
    await Promise.all(victims.map((victim) => this.#cluster.kill(victim)));
    for (const victim of victims) this.#count(phase, isIn(this.#files(victim)));
    await Promise.all(victims.map((victim) => this.#cluster.startNode(victim)));
  }

  /** Keeps a node down until the others have compacted the entries that it needs. */
  async #installing(): Promise<void> {
    const id = this.#random.pick(this.#cluster.ids);
    await this.#cluster.kill(id);
    this.#count('writing a snapshot', this.#files(id).making);
    const others = this.#cluster.ids.filter((other) => other !== id);
    await Promise.all(others.map((other) => this.#snapshots(other, 2)));
    await this.#cluster.startNode(id);
    await this.#killReceiver(id, 'installing a snapshot, behind');
  }

  /**
   * Kills a node while it downloads a snapshot, sometimes repeatedly. The node keeps the parts that
   * it has received, and may eventually catch up without a snapshot.
   */
  async #killReceiver(id: string, phase: Phase): Promise<void> {
    do {
      // A node that writes its own snapshot has nothing left to install.
      await this.#until(id, ({ receiving, making }) => receiving || making);
      await pause(this.#random.below(20));
      await this.#cluster.kill(id);
      this.#count(phase, this.#files(id).receiving);
      await this.#cluster.startNode(id);
    } while (this.#random.below(2) === 0);
  }

  async #growingAndShrinking(): Promise<void> {
    const { members } = this.#client;
    const added = await this.#cluster.addNode();
    const member = { id: added, address: this.#cluster.address(added) };
    const present = this.#cluster.ids.filter((id) => id !== added);
    await this.#killDuring('adding a member', present, members.add(member, ASKING));
    await this.#join(added, 'promoting a member');
    await untilVoters(this.#client, this.#cluster.ids);
    const removed = this.#random.pick(this.#cluster.ids);
    const removing = members.remove(removed, ASKING);
    await this.#killDuring('removing a member', this.#cluster.ids, removing);
    await this.#leave(removed);
  }

  async #replacing(): Promise<void> {
    const replaced = this.#random.pick(this.#cluster.ids);
    const id = await this.#cluster.addNode();
    const member = { id, address: this.#cluster.address(id) };
    await this.#client.members.replace(replaced, member, ASKING);
    await this.#join(id, 'replacing a member');
    await this.#leave(replaced);
  }

  /** Kills a random one of `ids` while `change` is in progress. */
  async #killDuring(phase: Phase, ids: readonly string[], change: Promise<unknown>): Promise<void> {
    let isUnderWay = true;
    const changed = change.then(() => {
      isUnderWay = false;
    });
    const killed = pause(this.#random.below(20)).then(() => {
      this.#count(phase, isUnderWay);
      return this.#killOne(ids);
    });
    await Promise.all([changed, killed]);
  }

  /** Starts a new node and kills it before it is promoted. Then kills a random node. */
  async #join(id: string, phase: Phase): Promise<void> {
    await this.#cluster.startNode(id);
    await this.#killReceiver(id, 'installing a snapshot, new');
    await pause(this.#random.below(1_000));
    const { members } = await this.#client.members.list(ASKING);
    this.#count(phase, members.find((member) => member.id === id)?.role !== 'voter');
    await this.#killOne(this.#cluster.ids);
  }

  async #killOne(ids: readonly string[]): Promise<void> {
    const id = this.#random.pick(ids);
    await this.#cluster.kill(id);
    await this.#cluster.startNode(id);
  }

  /** Waits for a removed node to exit, which it must do even if it was down during its removal. */
  async #leave(id: string): Promise<void> {
    expect(await this.#cluster.node(id).exited).toEqual(REMOVED);
    this.#cluster.forgetNode(id);
    // The next new node may reuse this id, and must start with an empty directory.
    await rm(this.#cluster.dataDirectory(id), { recursive: true });
    await untilVoters(this.#client, this.#cluster.ids);
  }

  #count(phase: Phase, isHit: boolean): void {
    const row = isHit ? phase : 'at another moment';
    this.#hits.set(row, (this.#hits.get(row) ?? 0) + 1);
  }

  #files(id: string): SnapshotFiles {
    return snapshotFiles(this.#cluster.dataDirectory(id));
  }

  async #snapshots(id: string, more: number): Promise<void> {
    for (let count = 0; count < more; count += 1) {
      const latest = Math.max(0, ...this.#files(id).finished);
      await this.#until(id, ({ finished }) => Math.max(0, ...finished) > latest);
    }
  }

  /** Polls the snapshot files often enough to see a state that lasts only a few milliseconds. */
  async #until(id: string, isSo: (files: SnapshotFiles) => boolean): Promise<void> {
    const node = this.#cluster.node(id);
    while (!isSo(this.#files(id))) {
      if (!node.running) throw new Error(`${id} exited unexpectedly:\n${node.stderr}`);
      await pause(1);
    }
  }
}
