import { assert } from '../assert.js';
import type { ClientCommand, Guard } from '../commands/commands.js';
import { capacityReached, emptyName, invalidArgument, refused } from '../commands/refusals.js';
import type { CommandResult, Refusal } from '../commands/results.js';
import type { State } from '../state/state.js';
import type { Settings } from '../types.js';
import { activeGrant, oldestGrant } from './grants.js';

/**
 * Rejects a write unless each of its fencing tokens belongs to a current holder that is not being
 * removed (K-080).
 */
export function guardRefusal(state: State, guards: readonly Guard[]): Refusal | undefined {
  for (const { election, token } of guards) {
    if (activeGrant(state, election, token) === undefined) return fencedBy(state, election);
  }
  return undefined;
}

/**
 * Stores the highest fencing token for an external resource that cannot store one itself. Refuses
 * an outdated token, which would let a former holder take over the resource (K-085). Refuses a
 * token of another election, which cannot be compared with the stored one. Refuses a shared
 * holder's token, which would lock out older shared holders.
 */
export function onFenceAdvance(
  state: State,
  settings: Settings,
  command: Extract<ClientCommand, { type: 'fence-advance' }>,
): CommandResult {
  const { resource, election, token } = command;
  const unnamed = emptyName({ resource, election });
  if (unnamed !== undefined) return refused(unnamed);
  if (token <= 0n || token > state.token) {
    return refused(invalidArgument('token', 'was never granted by this cluster'));
  }
  const fence = state.fences.get(resource);
  if (fence !== undefined && fence.election !== election) {
    return refused(fencedBy(state, fence.election));
  }
  const grant = activeGrant(state, election, token);
  if (grant === undefined) return refused(fencedBy(state, election));
  if (grant.leader.shared) return refused({ code: 'NOT_EXCLUSIVE', election });
  if (fence === undefined) {
    if (state.fences.size >= settings.fencesMax) {
      return refused(capacityReached('fencesMax', settings));
    }
  } else {
    assert(token >= fence.token, 'stored fencing token decreased');
  }
  state.fences.set(resource, { resource, election, token });
  return { type: 'fence-advance', token };
}

/** Builds the FENCED refusal, with the token of the election's oldest holder if it has one. */
export function fencedBy(state: State, election: string): Refusal {
  const current = oldestGrant(state.elections.get(election))?.leader.token;
  return { code: 'FENCED', election, current };
}
