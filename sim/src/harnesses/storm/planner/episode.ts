import type { Rng } from '../../../kernel/random.js';
import {
  type FaultKind,
  machineCountOf,
  type NodeTarget,
  type StormCommand,
  type StormProfile,
  type TimedCommand,
} from '../plan.js';

/** Collects the timed commands of one episode, which is a fault and its later repair. */
export class EpisodeBuilder {
  readonly rng: Rng;
  readonly profile: StormProfile;
  /** Nodes that may be damaged permanently. They are never a majority. */
  readonly victims: readonly number[];
  readonly commands: TimedCommand[] = [];
  #atMs: number;

  constructor(rng: Rng, profile: StormProfile, victims: readonly number[], atMs: number) {
    this.rng = rng;
    this.profile = profile;
    this.victims = victims;
    this.#atMs = atMs;
  }

  /** The time at which the next command will run. */
  get atMs(): number {
    return this.#atMs;
  }

  /** Schedules a command at `atMs`. */
  add(command: StormCommand): void {
    this.commands.push({ atMs: this.#atMs, command });
  }

  /** Adds a command for each host, because roles may have changed since the fault began. */
  addForNodes(commandFor: (node: number) => StormCommand): void {
    for (let node = 0; node < this.machineCount; node += 1) this.add(commandFor(node));
  }

  /** Adds one command for each client. */
  addForClients(commandFor: (client: number) => StormCommand): void {
    for (let client = 0; client < this.profile.clientCount; client += 1)
      this.add(commandFor(client));
  }

  /** Advances `atMs`, so that the commands added next run `ms` later. */
  wait(ms: number): void {
    this.#atMs += ms;
  }

  /** Waits between `low` and `high` election timeouts. */
  waitElections(low: number, high: number): void {
    this.wait(this.profile.electionTimeoutMs * this.rng.between(low, high));
  }

  /** The number of hosts, including spare ones. */
  get machineCount(): number {
    return machineCountOf(this.profile);
  }

  /** Picks the position of a random host, which may be a spare one. */
  anyNode(): number {
    return this.rng.whole(0, this.machineCount - 1);
  }

  anyClient(): number {
    return this.rng.whole(0, this.profile.clientCount - 1);
  }

  /**
   * Picks the node for a fault. Prefers leaders, because faults there are most likely to expose
   * bugs.
   */
  target(): NodeTarget {
    return this.rng.weighted<NodeTarget>([
      [5, 'leader'],
      [2, 'follower'],
      [3, this.anyNode()],
    ]);
  }

  /** Whether the storm's profile enables this fault kind. */
  has(kind: FaultKind): boolean {
    return this.profile.faults.includes(kind);
  }
}

/** A fault scenario and the fault kinds that it needs. */
export interface Episode {
  /** How often the episode is chosen, relative to the other episodes that the profile allows. */
  readonly weight: number;
  readonly needs: readonly FaultKind[];
  /** Further requirements on the profile. Default: none. */
  readonly appliesTo?: (profile: StormProfile) => boolean;
  /** Adds the episode's commands to `script`. */
  readonly write: (script: EpisodeBuilder) => void;
}
