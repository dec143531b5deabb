import type { Visit } from '../scope.js';
import { clientName } from './lease-commands.js';
import type { Decided, LeaseState } from './lease-state.js';
import { append, appendDecided, stampStep } from './log-entries.js';
import type { MachineNode } from './machine-node.js';
import { graphOf, type LeaseParts } from './parts.js';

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
  if (state.step >= parts.config.horizon) return;
  const step = state.step + 1;
  const clients = state.clients.map((client, at) => graphOf(parts, at).timePassed(client, step));
  const later: LeaseState = { ...state, step, clients };
  const atStep = stampStep(later);
  const machine = atStep === undefined ? state.machine : parts.machine.stamp(state.machine, atStep);
  visit(() => `time passes: step ${step}`, { ...later, machine });
}

/**
 * A partitioned leader may make one more decision from its own clock and state. That command may be
 * logged at any later time, even before cluster time has reached it.
 */
function leadership(parts: LeaseParts, state: LeaseState, visit: Visit<LeaseState>): void {
  const { leader, machine, step, leaderChanges } = state;
  const { config, sightings } = parts;
  if (leader.type === 'first' && leaderChanges < config.leaderChangesMax) {
    const none = { type: 'none' } as const;
    const next = { ...state, leader: none, leaderChanges: leaderChanges + 1 };
    visit(() => 'the leader is cut off', next);
    const decided = decide(parts, machine, config.horizon);
    if (decided !== undefined && state.decided === undefined) {
      const label = (): string => `the leader is cut off and decides ${decided.text}`;
      visit(label, { ...next, decided });
    }
  }
  if (leader.type !== 'none') return;
  sightings.note('leader-changed');
  // The new leader's cluster time starts at the last entry's time and follows its own clock.
  const ahead = config.mistake === 'leader-clock-ahead' ? config.ttlSteps : 0;
  const behind = step - machine.atStep - ahead;
  visit(() => `a new leader, cluster time ${machine.atStep + ahead}`, {
    ...state,
    leader: { type: 'second', behind },
  });
}

/**
 * A leader decides from its applied state. The command may be logged at any later time, even under
 * the next leader, which is more permissive than the real server.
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
