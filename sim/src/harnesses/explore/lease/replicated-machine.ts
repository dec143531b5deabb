import { type CommandResult, Coordinator, type LoggedCommand } from '@raftd/coordinator';
import { snapshotCodec } from '@raftd/protocol';
import {
  CommandTable,
  ELECTION,
  acknowledgeAllReplies,
  initialize,
  leaseOf,
  plain,
} from './lease-commands.js';
import { type LeaseConfig, type LeaseMachine, STEP_MS } from './lease-config.js';
import {
  type Applied,
  broken,
  checkStep,
  type LogEntry,
  type LogSummary,
  type MachineNode,
  type MachineView,
  type Reply,
} from './machine-rules.js';

const TIME_ONLY = new Uint8Array();

/**
 * Before a state is hashed, its log is padded with empty entries up to this index, so that states
 * that differ only in log length get the same hash.
 */
const COMPARED_AT = 128;

/** After this many steps, every deadline has passed. */
const LATER_STEPS = 100;

/**
 * Caches the real state machine's states and transitions. A state is rebuilt by replaying its log,
 * because the machine cannot be cloned.
 */
export class ReplicatedMachine {
  readonly #config: LeaseConfig;
  readonly #table = new CommandTable();
  readonly #acknowledgeAllPayloads: readonly Uint8Array[];
  readonly #nodes = new Map<string, MachineNode>();
  /** The cached results of `applyPayload`, by state id and then by command and time. */
  readonly #applied = new Map<number, Map<number, Applied>>();
  /** The cached results of `due`, by state id and then by time. */
  readonly #due = new Map<number, Map<number, readonly Uint8Array[]>>();
  readonly #replies = new Map<string, Reply>();

  constructor(config: LeaseConfig) {
    this.#config = config;
    this.#acknowledgeAllPayloads = acknowledgeAllReplies(config.clients).map((command) =>
      this.#table.encode(command),
    );
  }

  /** Returns the state after the `initialize` entry. */
  first(): MachineNode {
    const machine = this.#replay([]);
    const payload = this.#table.encode(initialize(this.#config));
    machine.apply(1, 0, payload);
    const leases = Array.from({ length: this.#config.clients }, () => ({
      granted: false,
      ended: false,
      renewals: 0,
    }));
    const past: LogSummary = { lastToken: 0, holder: 0, writtenToken: 0, leases, answered: [] };
    const log = [{ atStep: 0, payload }];
    return this.#intern(machine, log, { past, view: this.#view(machine), violation: undefined });
  }

  /** Applies a command at `atStep`, or at the state's cluster time if that is later. */
  apply(node: MachineNode, atStep: number, command: LoggedCommand): Applied {
    return this.applyPayload(node, atStep, this.#table.encode(command));
  }

  /** Applies the time-only entry that a leader logs while leases exist. */
  stamp(node: MachineNode, atStep: number): MachineNode {
    if (!node.view.needsTime || atStep <= node.atStep) return node;
    return this.applyPayload(node, atStep, TIME_ONLY).node;
  }

  /** Like `apply`, for an encoded command. An empty payload only advances the time. */
  applyPayload(node: MachineNode, atStep: number, payload: Uint8Array): Applied {
    const command = payload.length === 0 ? 0 : this.#table.numberOf(payload) + 1;
    const known = remembered(this.#applied, node.id);
    const key = command * LATER_STEPS + atStep;
    let applied = known.get(key);
    if (applied === undefined) {
      applied = this.#apply(node, { atStep: Math.max(atStep, node.atStep), payload });
      known.set(key, applied);
    }
    return applied;
  }

  /** Returns the commands that a leader in this state would propose at cluster time `atStep`. */
  due(node: MachineNode, atStep: number): readonly Uint8Array[] {
    const known = remembered(this.#due, node.id);
    let due = known.get(atStep);
    if (due === undefined) {
      const atMs = atStep * STEP_MS;
      due = this.#replay(node.log).due(atMs, atMs);
      known.set(atStep, due);
    }
    return due;
  }

  commandOf(payload: Uint8Array): LoggedCommand {
    return this.#table.decode(payload);
  }

  /** A description that is equal for equal commands. */
  describe(payload: Uint8Array): string {
    const { command } = this.#table.decode(payload);
    if (command.type === 'expire-leases') {
      return command.leases.map(({ lease, renewals }) => `expiry ${lease}#${renewals}`).join('+');
    }
    if (command.type === 'end-grants') {
      return command.grants.map(({ token }) => `end of grant ${token}`).join('+');
    }
    return `${command.type} ${this.#table.numberOf(payload)}`;
  }

  #apply(node: MachineNode, entry: LogEntry): Applied {
    const machine = this.#replay(node.log);
    const { payload } = entry;
    const atMs = entry.atStep * STEP_MS;
    const { result, changes } = machine.apply(node.log.length + 1, atMs, payload);
    machine.checkInvariants();
    const after = this.#view(machine);
    const command = payload.length === 0 ? undefined : this.#table.decode(payload);
    const judged = checkStep({
      past: node.past,
      before: node.view,
      after,
      command,
      result,
      changes,
      beforeMs: node.atStep * STEP_MS,
      afterMs: atMs,
    });
    const next = this.#intern(machine, [...node.log, entry], { ...judged, view: after });
    let granted: Applied['granted'];
    for (const event of changes?.events ?? []) {
      if (event.type !== 'granted') continue;
      const client = event.leader.candidate.charCodeAt(0) - 65;
      granted = { client, token: Number(event.leader.token) };
    }
    return { node: next, reply: this.#reply(result), granted };
  }

  #intern(
    machine: LeaseMachine,
    log: readonly LogEntry[],
    found: Pick<MachineNode, 'past' | 'view' | 'violation'>,
  ): MachineNode {
    const atStep = log.at(-1)?.atStep ?? 0;
    // Only this replica calls `due`, so the comparison below detects if `due` changes the state.
    machine.due((atStep + LATER_STEPS) * STEP_MS, (atStep + LATER_STEPS) * STEP_MS);
    const digest = this.#digest(machine, log.length, atStep);
    const key = `${digest} ${JSON.stringify(found.past)} ${found.violation?.sentence ?? ''}`;
    let node = this.#nodes.get(key);
    if (node !== undefined) return node;
    const differs = this.#digest(this.#replay(log), log.length, atStep) !== digest;
    const violation =
      found.violation ??
      (differs
        ? broken('L5', 'two replicas have different states after applying the same log')
        : undefined);
    node = { id: this.#nodes.size, log, atStep, ...found, violation };
    this.#nodes.set(key, node);
    return node;
  }

  /**
   * Hashes the replicated state, except the log length and cached replies, which `LogSummary`
   * covers. The machine is unusable afterwards.
   */
  #digest(machine: LeaseMachine, length: number, atStep: number): string {
    const atMs = atStep * STEP_MS;
    let index = length;
    for (const payload of this.#acknowledgeAllPayloads) machine.apply((index += 1), atMs, payload);
    while (index < COMPARED_AT) machine.apply((index += 1), atMs, TIME_ONLY);
    return machine.stateHash();
  }

  #replay(log: readonly LogEntry[]): LeaseMachine {
    const { createMachine } = this.#config;
    const machine =
      createMachine?.(this.#table) ?? new Coordinator({ codec: this.#table, snapshotCodec });
    for (const [at, { atStep, payload }] of log.entries()) {
      machine.apply(at + 1, atStep * STEP_MS, payload);
    }
    return machine;
  }

  #view(machine: LeaseMachine): MachineView {
    const shown = machine.query({ type: 'election-show', election: ELECTION });
    const leases = Array.from({ length: this.#config.clients }, (_, client) => {
      const answer = machine.query({ type: 'lease-show', lease: leaseOf(client) });
      return answer.type === 'lease-show' ? answer.lease : undefined;
    });
    const election = shown.type === 'election-show' ? shown.election : undefined;
    return { revision: machine.revision, leases, election, needsTime: machine.needsTime() };
  }

  #reply(result: CommandResult): Reply {
    const key = JSON.stringify(result, withoutRevision);
    let reply = this.#replies.get(key);
    if (reply === undefined) {
      reply = { id: this.#replies.size, result };
      this.#replies.set(key, reply);
    }
    return reply;
  }
}

/** Omits revisions and grant times, which no client in this scope reads. */
function withoutRevision(name: string, value: unknown): unknown {
  const dropped = name === 'revision' || name === 'grantedAtMs' || name === 'grantedAtWallMs';
  return dropped ? undefined : plain(name, value);
}

function remembered<K, V>(maps: Map<number, Map<K, V>>, id: number): Map<K, V> {
  let map = maps.get(id);
  if (map === undefined) {
    map = new Map();
    maps.set(id, map);
  }
  return map;
}
