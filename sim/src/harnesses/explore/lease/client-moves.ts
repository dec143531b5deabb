import type { CommandResult } from '@raftd/coordinator';
import { type ClientNode, sentOf } from './client-node.js';
import { clientName, type Request } from './lease-commands.js';
import { type Actor, describe, withClient } from './request-moves.js';

/**
 * Calls `visit` for each step that a client can take by itself. A suspended client's only step is
 * to resume.
 */
export function clientMoves(actor: Actor): void {
  const { parts, state, client, node, graph, visit } = actor;
  const name = clientName(client);
  const go = (label: () => string, next: ClientNode): void =>
    visit(label, withClient(state, client, next));
  if (node.asleep) {
    go(() => `${name} wakes`, graph.wake(node, state.step));
    return;
  }
  act(actor, go);
  hear(actor, go);
  const isPausable = node.standing.type === 'waiting' || node.standing.type === 'granted';
  if (client === 0 && isPausable && state.pauses < parts.config.pausesMax) {
    parts.sightings.note('client-suspended');
    const asleep = withClient(state, client, graph.fallAsleep(node));
    visit(() => `${name} is suspended`, { ...asleep, pauses: state.pauses + 1 });
  }
}

type Go = (label: () => string, next: ClientNode) => void;

function act({ parts, state, client, node, graph }: Actor, go: Go): void {
  const { config } = parts;
  const name = clientName(client);
  const { step } = state;
  if (node.standing.type === 'none') {
    if (step > config.asksUntil) return;
    go(() => `${name} asks for a lease`, graph.askForLease(node, step));
  }
  const mayRenew = client < config.renewers && node.renewals.length < config.renewalsMax;
  if (node.held !== undefined && mayRenew) {
    go(() => `${name} sends renewal ${node.renewals.length + 1}`, graph.renew(node, step));
  }
  if (node.standing.type !== 'granted') return;
  const { token } = node.standing;
  if (node.write.type === 'none' && client < config.writers) {
    go(() => `${name} sends a write with ${token}`, graph.write(node));
  }
  if (node.withdrawal === undefined && client < config.resigners) {
    go(() => `${name} resigns`, graph.resign(node));
  }
}

function hear({ parts, state, client, node, graph }: Actor, go: Go): void {
  const answer = (request: Request): void => {
    const sent = sentOf(node, request);
    if (sent?.type !== 'answered') return;
    if (tellsOfEnding(sent.reply.result)) parts.sightings.note('ending-told');
    const label = (): string => `the reply to ${describe(client, request)} arrives`;
    go(label, graph.answerReceived(node, request, state.step));
  };
  answer({ type: 'lease-grant' });
  answer({ type: 'campaign' });
  for (const at of node.renewals.keys()) answer({ type: 'renew', attempt: at + 1 });
  // A client starts watching once it knows that it is queued.
  if (node.pushed !== 0 && node.campaign?.type === 'done') {
    const label = (): string => `${clientName(client)} is notified of its grant`;
    go(label, graph.pushReceived(node, state.step));
  }
}

function tellsOfEnding(result: CommandResult): boolean {
  if (result.type !== 'lease-renew') return false;
  const [renewal] = result.renewals;
  return renewal?.outcome === 'renewed' && renewal.grants.some(({ ending }) => ending);
}
