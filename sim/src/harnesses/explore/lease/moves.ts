import type { CommandResult } from '@raftd/coordinator';
import type { Visit } from '../scope.js';
import type { ClientGraph } from './client-graph.js';
import { type ClientNode, sentOf } from './client-node.js';
import { clientName, type Request, type WriteTarget } from './lease-commands.js';
import {
  append,
  appendDecided,
  type Decided,
  graphOf,
  type LeaseParts,
  type LeaseState,
  stampStep,
} from './lease-state.js';
import { broken, type MachineNode } from './machine-rules.js';

/**
 * Visits the transitions in which time passes, the leader changes, the leader proposes a command
 * such as a lease expiry, or a client ends another client's lease or campaign.
 */
export function clusterMoves(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  time(parts, state, visit);
  leadership(parts, state, visit);
  decisions(parts, state, visit);
  strangers(parts, state, visit);
}

/**
 * Advances time by one step. While leases exist, a real leader logs the time more often than once
 * per step, so each step adds a time entry.
 */
function time(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  if (state.step >= parts.config.lastStep) return;
  const step = state.step + 1;
  const clients = state.clients.map((client, at) => graphOf(parts, at).timePassed(client, step));
  const later: LeaseState = { ...state, step, clients };
  const atStep = stampStep(later);
  const machine = atStep === undefined ? state.machine : parts.machine.stamp(state.machine, atStep);
  visit(() => `time passes: step ${step}`, { ...later, machine });
}

/**
 * Visits the leader changes. A partitioned leader may decide on one more command from its own clock
 * and state. That command may be logged at any later time, even before cluster time has reached the
 * time of the decision.
 */
function leadership(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  const { leader, machine, step, leaderChanges } = state;
  const { config, observations } = parts;
  if (leader.type === 'first' && leaderChanges < config.leaderChangesMax) {
    const none = { type: 'none' } as const;
    const next = { ...state, leader: none, leaderChanges: leaderChanges + 1 };
    visit(() => 'the leader is cut off', next);
    const decided = decide(parts, machine, config.lastStep);
    if (decided !== undefined && state.decided === undefined) {
      const label = (): string => `the leader is cut off and decides ${decided.text}`;
      visit(label, { ...next, decided });
    }
  }
  if (leader.type !== 'none') return;
  observations.note('leader-changed');
  // The new leader's cluster time starts at the last entry's time and follows its own clock.
  const ahead = config.plantedBug === 'leader-clock-ahead' ? config.ttlSteps : 0;
  const behind = step - machine.atStep - ahead;
  visit(() => `a new leader, cluster time ${machine.atStep + ahead}`, {
    ...state,
    leader: { type: 'second', behind },
  });
}

/**
 * Visits the steps in which a leader decides on a command, such as an expiry, from its applied
 * state. The command may be logged at any later time, even under the next leader, which is more
 * permissive than the real server.
 */
function decisions(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  if (state.decided !== undefined) {
    const next = appendDecided(parts, state);
    if (next !== undefined) visit(() => `applied: ${state.decided?.text ?? ''}`, next);
    return;
  }
  const atStep = stampStep(state);
  if (atStep === undefined) return;
  const decided = decide(parts, state.machine, atStep);
  if (decided === undefined) return;
  visit(() => `the leader decides ${decided.text}`, { ...state, decided });
}

function decide({ machine }: LeaseParts, node: MachineNode, atStep: number): Decided | undefined {
  const payloads = machine.due(node, atStep);
  if (payloads.length === 0) return undefined;
  return { payloads, text: payloads.map((payload) => machine.describe(payload)).join(', ') };
}

/** Visits the steps in which another session ends a client's lease or campaign. */
function strangers(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  if (state.foreignEnds >= parts.config.foreignEndsMax) return;
  for (const client of state.clients.keys()) {
    if (state.machine.view.leases[client] === undefined) continue;
    for (const what of ['lease', 'campaign'] as const) {
      const appended = append(parts, state, parts.commands.foreignEnd(client, what));
      if (appended === undefined) continue;
      visit(() => `another client ends the ${what} of ${clientName(client)}`, {
        ...appended.state,
        foreignEnds: state.foreignEnds + 1,
      });
    }
  }
}

/** One client in one state, whose steps are passed to `visit`. */
interface Actor {
  readonly parts: LeaseParts;
  readonly state: LeaseState;
  readonly client: number;
  readonly node: ClientNode;
  readonly graph: ClientGraph;
  readonly visit: Visit<LeaseState>;
}

/**
 * Visits each transition in which one of the client's requests arrives. Requests can arrive in any
 * order.
 */
export function requestMoves(actor: Actor): void {
  const { renewals, write } = actor.node;
  arrive(actor, { type: 'lease-grant' });
  arrive(actor, { type: 'campaign' });
  for (const at of renewals.keys()) arrive(actor, { type: 'renew', attempt: at + 1 });
  arrive(actor, { type: 'withdraw' });
  if (write.type !== 'under-way') return;
  writeArrives(actor, write.token, 'key');
  writeArrives(actor, write.token, 'fence');
  reachResource(actor, write.token);
}

function arrive({ parts, state, client, node, graph, visit }: Actor, request: Request): void {
  const sent = sentOf(node, request);
  if (sent === undefined) return;
  const isFirst = sent.type === 'under-way' || sent.type === 'unheeded';
  if (!isFirst && state.duplicates >= parts.config.duplicatesMax) return;
  const appended = append(parts, state, parts.commands.request(client, request));
  if (appended === undefined) return;
  const name = describe(client, request);
  if (!isFirst) {
    parts.observations.note('duplicate-applied');
    const next = { ...appended.state, duplicates: state.duplicates + 1 };
    visit(() => `${name} is applied again`, next);
    return;
  }
  // An immediate grant arrives in the reply, before any watch exists.
  const isOwn = request.type === 'campaign';
  const told = isOwn ? node : (appended.state.clients[client] ?? node);
  const answered = graph.applied(told, request, appended.applied.reply);
  visit(() => `${name} is applied`, withClient(appended.state, client, answered));
}

function writeArrives(
  { parts, state, client, visit }: Actor,
  token: number,
  target: WriteTarget,
): void {
  const appended = append(parts, state, parts.commands.write(client, token, target));
  if (appended === undefined) return;
  const refused = appended.applied.reply.result.type === 'refused';
  if (refused) parts.observations.note(`stale-write-refused-by-${target}`);
  const next = arrived(parts, appended.state, client);
  const outcome = refused ? 'refused' : 'accepted';
  visit(() => `the write of ${clientName(client)} with ${token}: ${target} ${outcome}`, next);
}

/** Delivers a write to the external resource, which rejects tokens below the highest seen. */
function reachResource({ parts, state, client, visit }: Actor, token: number): void {
  const isStale = token < state.resource;
  const isTaken = !isStale || parts.config.plantedBug === 'resource-unguarded';
  if (!isTaken) parts.observations.note('stale-write-refused-by-resource');
  const violation =
    isStale && isTaken
      ? broken('L3', `the resource accepted ${token} after ${state.resource}`)
      : undefined;
  const resource = isTaken ? Math.max(token, state.resource) : state.resource;
  const next = arrived(parts, { ...state, resource, broken: state.broken ?? violation }, client);
  const outcome = isTaken ? 'accepted' : 'refused';
  visit(() => `the write of ${clientName(client)} with ${token}: resource ${outcome}`, next);
}

function arrived(parts: LeaseParts, state: LeaseState, client: number): LeaseState {
  const node = state.clients[client];
  if (node === undefined) return state;
  return withClient(state, client, graphOf(parts, client).writeArrived(node));
}

function withClient(state: LeaseState, client: number, node: ClientNode): LeaseState {
  return { ...state, clients: state.clients.with(client, node) };
}

function describe(client: number, request: Request): string {
  const name = clientName(client);
  return request.type === 'renew'
    ? `renewal ${request.attempt} of ${name}`
    : `${request.type} of ${name}`;
}

/**
 * Calls `visit` for each step that a client can take by itself. A suspended client's only step is
 * to resume.
 */
export function clientMoves(actor: Actor): void {
  const { parts, state, client, node, graph, visit } = actor;
  const name = clientName(client);
  const go = (label: () => string, next: ClientNode): void =>
    visit(label, withClient(state, client, next));
  if (node.isSuspended) {
    go(() => `${name} wakes`, graph.resume(node, state.step));
    return;
  }
  act(actor, go);
  hear(actor, go);
  const isPausable = node.phase.type === 'waiting' || node.phase.type === 'granted';
  if (client === 0 && isPausable && state.pauses < parts.config.pausesMax) {
    parts.observations.note('client-suspended');
    const asleep = withClient(state, client, graph.suspend(node));
    visit(() => `${name} is suspended`, { ...asleep, pauses: state.pauses + 1 });
  }
}

type Go = (label: () => string, next: ClientNode) => void;

/** Visits the steps in which the client sends a request or a write. */
function act({ parts, state, client, node, graph }: Actor, go: Go): void {
  const { config } = parts;
  const name = clientName(client);
  const { step } = state;
  if (node.phase.type === 'none') {
    if (step > config.lastRequestStep) return;
    go(() => `${name} asks for a lease`, graph.askForLease(node, step));
  }
  const mayRenew = client < config.renewers && node.renewals.length < config.renewalsMax;
  if (node.held !== undefined && mayRenew) {
    go(() => `${name} sends renewal ${node.renewals.length + 1}`, graph.renew(node, step));
  }
  if (node.phase.type === 'waiting' && config.acquires && client < config.resigners) {
    go(() => `${name} gives up`, graph.resign(node));
  }
  if (node.phase.type !== 'granted') return;
  const { token } = node.phase;
  if (node.write.type === 'none' && client < config.writers) {
    go(() => `${name} sends a write with ${token}`, graph.write(node));
  }
  if (node.withdrawal === undefined && client < config.resigners) {
    go(() => `${name} resigns`, graph.resign(node));
  }
}

/** Visits the steps in which a reply or a grant notification reaches the client. */
function hear({ parts, state, client, node, graph }: Actor, go: Go): void {
  const answer = (request: Request): void => {
    const sent = sentOf(node, request);
    if (sent?.type !== 'answered') return;
    if (tellsOfEnding(sent.reply.result)) parts.observations.note('ending-told');
    const label = (): string => `the reply to ${describe(client, request)} arrives`;
    go(label, graph.answerReceived(node, request, state.step));
  };
  answer({ type: 'lease-grant' });
  answer({ type: 'campaign' });
  for (const at of node.renewals.keys()) answer({ type: 'renew', attempt: at + 1 });
  // A client starts watching once it knows that it is queued.
  if (node.pushedToken !== 0 && node.campaign?.type === 'done') {
    const label = (): string => `${clientName(client)} is notified of its grant`;
    go(label, graph.pushReceived(node, state.step));
  }
}

function tellsOfEnding(result: CommandResult): boolean {
  if (result.type !== 'lease-renew') return false;
  const [renewal] = result.renewals;
  return renewal?.outcome === 'renewed' && renewal.grants.some(({ ending }) => ending);
}
