import {
  type Applied,
  type CommandCodec,
  Coordinator,
  type LoggedCommand,
  type Settings,
} from '@raftd/coordinator';
import { snapshotCodec } from '@raftd/protocol';
import type { Entry, NodeId } from '@raftd/raft';
import { isSameContent } from '../../checkers/history/same-content.js';
import { Checkers } from '../../checkers/invariants/checkers.js';
import { InvariantBroken } from '../../checkers/invariants/invariant.js';
import type { WorldEvent, WorldObserver } from '../../kernel/events.js';
import type { RaftNode } from '../../kernel/node.js';
import { boundsOf, CALM_PROFILE, type WorldProfile } from '../../kernel/profile.js';
import type { Rng } from '../../kernel/random.js';
import { World } from '../../kernel/world.js';
import { type MachineEntry, MachineRules } from './machine-rules.js';

export interface MachineClusterOptions {
  readonly profile: Partial<WorldProfile>;
  /** The settings with which the test initializes the cluster. The rules check these limits. */
  readonly settings: Settings;
  /** The state quota in bytes, which the leader passes to `Coordinator.due`. Default: none. */
  readonly quotaBytes?: number;
  /** Replaces the state machine, to test the checkers with a faulty one. */
  readonly createMachine?: CreateMachine;
}

type CreateMachine = (codec: CommandCodec, node: NodeId) => Coordinator;

interface Outcome extends MachineEntry {
  readonly hash: string;
}

/**
 * Raft cores with real state machines and no server, codec or client to filter out invalid
 * commands.
 */
export class MachineCluster implements WorldObserver {
  readonly world: World;
  readonly rules: MachineRules;
  readonly #registry = new CommandRegistry();
  readonly #options: MachineClusterOptions;
  readonly #machines = new Map<NodeId, Coordinator>();
  /** The result and state hash of each entry, from the first node that applied it. */
  readonly #outcomes: Outcome[] = [];

  constructor(options: MachineClusterOptions) {
    const profile = { ...CALM_PROFILE, ...options.profile };
    this.#options = options;
    this.rules = new MachineRules(options.settings);
    this.world = new World({ profile });
    this.world.attach(this);
    this.world.attach(new Checkers(this.world, boundsOf(profile)));
    this.world.start();
  }

  /** Every entry that any node has applied, in log order. */
  get outcomes(): readonly MachineEntry[] {
    return this.#outcomes;
  }

  /** The state machine of a running node. */
  machineOf(node: RaftNode): Coordinator {
    let machine = this.#machines.get(node.id);
    if (machine === undefined) {
      const { createMachine } = this.#options;
      machine =
        createMachine?.(this.#registry, node.id) ??
        new Coordinator({ codec: this.#registry, snapshotCodec });
      this.#machines.set(node.id, machine);
    }
    return machine;
  }

  /** Proposes at the current leader, if any. `afterMs` is the cluster time since the last entry. */
  propose(command: LoggedCommand, afterMs = 1): void {
    this.#proposePayload(this.#registry.encode(command), afterMs);
  }

  /** Advances cluster time and proposes the commands that are then due. */
  proposeDue(afterMs: number, wallTimeMs: number): void {
    const leader = this.world.leader();
    if (leader === undefined) return;
    const nowMs = this.lastStampMs + afterMs;
    for (const payload of this.machineOf(leader).due(nowMs, wallTimeMs, this.#options.quotaBytes)) {
      this.#proposePayload(payload, afterMs);
    }
  }

  /** Cluster time of the last entry of the leader's log. */
  get lastStampMs(): number {
    const view = this.world.leader()?.view;
    return view?.entryAt(view.lastIndex)?.clusterTimeMs ?? 0;
  }

  /** Advances time until a leader has applied an entry of its own term. */
  advanceUntilLeader(): void {
    for (let step = 0; step < 1_000; step += 1) {
      const view = this.world.leader()?.view;
      if (view?.entryAt(view.appliedIndex)?.term === view?.term && view !== undefined) return;
      this.world.advance(50);
    }
    throw new Error('no leader was elected');
  }

  observe(event: WorldEvent): void {
    if (event.type === 'crashed') this.#machines.delete(event.node);
    else if (event.type === 'applied') this.#apply(event.node, event.entry);
  }

  #proposePayload(payload: Uint8Array, afterMs: number): void {
    const clusterTimeMs = this.lastStampMs + afterMs;
    this.world.leader()?.deliver({ type: 'propose', payload, clusterTimeMs });
  }

  #apply(node: NodeId, { index, clusterTimeMs, payload }: Entry): void {
    const machine = this.machineOf(this.world.node(node));
    const logged = payload.length === 0 ? undefined : this.#registry.decode(payload);
    const { result, changes } = applyCheckingGrowth(machine, logged, () =>
      machine.apply(index, clusterTimeMs, payload),
    );
    const outcome = { result, changes, hash: machine.stateHash() };
    const known = this.#outcomes[index - 1];
    if (known === undefined) {
      machine.checkInvariants();
      const entry = { index, clusterTimeMs, logged, ...outcome };
      this.#outcomes.push(entry);
      this.rules.check(entry, machine);
      return;
    }
    const isAlike =
      known.hash === outcome.hash &&
      isSameContent(known.result, result) &&
      isSameContent(known.changes, changes);
    if (!isAlike)
      throw new InvariantBroken('L5', `${node} got a different result for entry ${index}`);
  }
}

/** Crashes a random node, or partitions it from the others. */
export function injectFault(rng: Rng, { world }: MachineCluster): void {
  const node = rng.pick(world.nodes);
  const upCount = world.nodes.filter(({ isUp }) => isUp).length;
  if (upCount > 1 && rng.percent(50)) world.crash(node, rng.whole(0, 1));
  else world.partition((other) => other === node, 'drop');
}

/** Heals the network, restarts all nodes and advances time until there is a leader. */
export function recover(cluster: MachineCluster): void {
  const { world } = cluster;
  world.heal();
  for (const node of world.nodes) world.restart(node);
  world.advance(300);
  cluster.advanceUntilLeader();
}

/** Returns the state machine of a random running node. */
export function randomMachine(rng: Rng, cluster: MachineCluster): Coordinator {
  const up = cluster.world.nodes.filter((node) => node.isUp);
  return cluster.machineOf(rng.pick(up));
}

const NUMBER_BYTES = 4;

/**
 * A codec that keeps commands in memory and encodes each as its index, so that the log can hold
 * commands that the real codec would reject.
 */
class CommandRegistry implements CommandCodec {
  readonly #commands: LoggedCommand[] = [];

  encode(command: LoggedCommand): Uint8Array {
    const payload = new Uint8Array(NUMBER_BYTES);
    new DataView(payload.buffer).setUint32(0, this.#commands.length);
    this.#commands.push(command);
    return payload;
  }

  decode(payload: Uint8Array): LoggedCommand {
    const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
    const command = this.#commands[view.getUint32(0)];
    if (command === undefined) throw new RangeError('unknown command number');
    return command;
  }
}

/**
 * A command may add this many bytes more than the state quota check estimated. Every item in the
 * state is larger than this margin, so the margin cannot hide an item that the estimate left out.
 */
const SLACK_BYTES = 256;

/** Applies one entry, and checks that it adds no data that the state quota would have missed. */
function applyCheckingGrowth(
  machine: Coordinator,
  logged: LoggedCommand | undefined,
  apply: () => Applied,
): Applied {
  const growth = logged?.stamp && machine.growthOf(logged.stamp, logged.command);
  const expected = growth?.kind === 'data' ? growth.bytes : 0;
  const before = dataBytes(machine);
  const applied = apply();
  const added = dataBytes(machine) - before;
  if (added <= expected + SLACK_BYTES) return applied;
  const message = `${logged?.command.type} added ${added} bytes; the quota expected ${expected}`;
  throw new InvariantBroken('I14', message);
}

function dataBytes(machine: Coordinator): number {
  const { total, leadership, sessions, history } = machine.memoryUse();
  return total - leadership - sessions - history;
}
