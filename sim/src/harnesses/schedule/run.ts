import { Checkers } from '../../checkers/invariants/checkers.js';
import type { WorldObserver } from '../../kernel/events.js';
import type { RaftNode } from '../../kernel/node.js';
import { boundsOf } from '../../kernel/profile.js';
import { World, type WorldOptions } from '../../kernel/world.js';
import { TracePrinter } from '../../report/trace-printer.js';
import type { Command, Schedule, Target } from './schedule.js';

export interface RunOptions {
  /** Deliberate bugs in the driver or the Raft core, for testing the checkers. */
  readonly world?: Omit<WorldOptions, 'profile'>;
  /** Invariants to leave out, by id. */
  readonly except?: readonly string[];
  /** Creates additional observers for this run's world. */
  readonly observers?: (world: World) => readonly WorldObserver[];
}

/** Runs a schedule with all checkers. Throws at the first violation. */
export function runSchedule(schedule: Schedule, options: RunOptions = {}): World {
  const world = new World({ profile: schedule.profile, ...options.world });
  for (const observer of options.observers?.(world) ?? []) world.attach(observer);
  world.attach(new Checkers(world, boundsOf(schedule.profile), options));
  world.start();
  for (const command of schedule.commands) perform(world, command);
  return world;
}

/** The trace of a schedule up to its failure. */
export interface TracedRun {
  readonly failure: Error | undefined;
  readonly lines: readonly string[];
}

/** Reruns a schedule and records a trace of its commands and events. */
export function traceSchedule(schedule: Schedule, options: RunOptions = {}): TracedRun {
  const world = new World({ profile: schedule.profile, ...options.world });
  const lines = [...TracePrinter.heading(world.nodes.map(({ id }) => id))];
  const size = { ...schedule.profile, clientCount: 0 };
  world.attach(new TracePrinter(world, (line) => lines.push(line), { size }));
  world.attach(new Checkers(world, boundsOf(schedule.profile), options));
  try {
    world.start();
    for (const command of schedule.commands) {
      lines.push(`--- ${JSON.stringify(command)}`);
      perform(world, command);
    }
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { failure: error, lines };
  }
  return { failure: undefined, lines };
}

/** Executes one command. Ignores one that does not apply, such as restarting a running node. */
export function perform(world: World, command: Command): void {
  switch (command.type) {
    case 'advance':
      world.advance(command.ms);
      return;
    case 'deliver':
      world.deliver(command.nth);
      return;
    case 'drop':
      world.drop(command.nth);
      return;
    case 'duplicate':
      world.duplicate(command.nth, command.delayMs);
      return;
    case 'replay':
      world.replay(command.nth, command.delayMs);
      return;
    case 'propose':
      for (let count = 0; count < command.count; count += 1) {
        world.propose(find(world, command.to), command.bytes);
      }
      return;
    case 'read':
      world.read(find(world, command.to), command.kind);
      return;
    case 'complete-write':
      world.completeWrite(find(world, command.node));
      return;
    case 'heal':
      world.heal();
      return;
    case 'recover':
      recover(world, command.ms);
      return;
    case 'change':
    case 'transfer':
    case 'step-down':
    case 'snapshot':
    case 'empty':
      operate(world, command);
      return;
    case 'isolate':
    case 'split':
    case 'cut-one-way':
    case 'mute':
    case 'deafen':
      cut(world, command);
      return;
    default:
      injectFault(world, command);
  }
}

type Cut = Extract<Command, { type: 'isolate' | 'split' | 'cut-one-way' | 'mute' | 'deafen' }>;

function cut(world: World, command: Cut): void {
  switch (command.type) {
    case 'isolate': {
      const alone = find(world, command.node);
      world.partition((node) => node === alone, command.mode);
      return;
    }
    case 'split': {
      const { nodes } = world;
      world.partition((node) => ((command.mask >> nodes.indexOf(node)) & 1) === 1, command.mode);
      return;
    }
    case 'mute': {
      const mute = find(world, command.node);
      for (const other of world.nodes) world.cut(mute, other, command.mode);
      return;
    }
    case 'deafen': {
      const deaf = find(world, command.node);
      for (const other of world.nodes) world.cut(other, deaf, command.mode);
      return;
    }
    case 'cut-one-way':
      world.cut(find(world, command.from), world.nth(command.to), command.mode);
      return;
  }
}

type Operation = Extract<
  Command,
  { type: 'change' | 'transfer' | 'step-down' | 'snapshot' | 'empty' }
>;

/** Executes a membership change, leadership transfer, step-down, snapshot or disk wipe. */
function operate(world: World, command: Operation): void {
  switch (command.type) {
    case 'change': {
      const wanted = command.members.map(({ node, role }) => ({ id: find(world, node).id, role }));
      world.change(find(world, command.to), wanted);
      return;
    }
    case 'transfer': {
      const to = command.to === 'anybody' ? undefined : find(world, command.to).id;
      world.transfer(find(world, command.from), to);
      return;
    }
    case 'step-down':
      world.stepDown(find(world, command.node));
      return;
    case 'snapshot':
      world.snapshot(find(world, command.node));
      return;
    case 'empty':
      world.wipeDisk(find(world, command.node));
      return;
  }
}

type NodeFaultCommand = Extract<
  Command,
  { type: 'crash' | 'crash-all' | 'restart' | 'freeze' | 'thaw' }
>;

function injectFault(world: World, command: NodeFaultCommand): void {
  switch (command.type) {
    case 'crash':
      world.crash(find(world, command.node), command.landed ? 1 : 0);
      return;
    case 'crash-all':
      for (const node of world.nodes) world.crash(node, command.landed ? 1 : 0);
      return;
    case 'restart':
      world.restart(world.nth(command.node));
      return;
    case 'freeze':
      find(world, command.node).freeze();
      return;
    case 'thaw':
      for (const node of world.nodes) node.thaw({ timersFirst: command.timersFirst });
      return;
  }
}

/** Heals the network, thaws and restarts every node, and then advances time by `ms`. */
export function recover(world: World, ms: number): void {
  world.heal();
  for (const node of world.nodes) node.thaw({ timersFirst: true });
  for (const node of world.nodes) world.restart(node);
  world.advance(ms);
}

function find(world: World, target: Target): RaftNode {
  if (typeof target === 'number') return world.nth(target);
  const leader = world.leader();
  switch (target) {
    case 'leader':
      return leader ?? world.nth(0);
    case 'old-leader': {
      const isOld = (node: RaftNode): boolean => node !== leader && node.view?.role === 'leader';
      return world.nodes.find(isOld) ?? leader ?? world.nth(0);
    }
    case 'follower':
      return world.nodes.find((node) => node !== leader && node.isUp) ?? world.nth(0);
  }
}
