import type { Visit } from '../scope.js';
import type { ClientGraph } from './client-graph.js';
import { type ClientNode, sentOf } from './client-node.js';
import { clientName, type Request, type WriteTarget } from './lease-commands.js';
import type { LeaseState } from './lease-state.js';
import { append } from './log-entries.js';
import { broken } from './machine-rules.js';
import { graphOf, type LeaseParts } from './parts.js';

/** One client in one state, whose steps are passed to `visit`. */
export interface Actor {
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
    parts.sightings.note('duplicate-applied');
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
  if (refused) parts.sightings.note(`stale-write-refused-by-${target}`);
  const next = arrived(parts, appended.state, client);
  const outcome = refused ? 'refused' : 'accepted';
  visit(() => `the write of ${clientName(client)} with ${token}: ${target} ${outcome}`, next);
}

/** Delivers a write to the external resource, which rejects tokens below the highest seen. */
function reachResource({ parts, state, client, visit }: Actor, token: number): void {
  const isStale = token < state.resource;
  const isTaken = !isStale || parts.config.mistake === 'resource-unguarded';
  if (!isTaken) parts.sightings.note('stale-write-refused-by-resource');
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

export function withClient(state: LeaseState, client: number, node: ClientNode): LeaseState {
  return { ...state, clients: state.clients.with(client, node) };
}

export function describe(client: number, request: Request): string {
  const name = clientName(client);
  return request.type === 'renew'
    ? `renewal ${request.attempt} of ${name}`
    : `${request.type} of ${name}`;
}
