import { type Origin, shared } from './scopes.js';

function openClients({ process }: Origin): Set<Origin> {
  return shared(process, 'raftd.open-clients', () => new Set<Origin>());
}

/** Counts a client among those of its process, until `closing` aborts. */
export function noteOpenClient(origin: Origin, closing: AbortSignal): void {
  const clients = openClients(origin).add(origin);
  closing.addEventListener('abort', () => clients.delete(origin), { once: true });
}

/** Whether the client's process also has an open client of another cluster. */
export function usesOtherCluster(origin: Origin): boolean {
  return [...openClients(origin)].some((other) => !isSame(origin, other));
}

/**
 * Whether two clients share a process and a cluster. Until both know their cluster's id, a common
 * address counts as the same cluster.
 */
export function isSame(one: Origin, other: Origin): boolean {
  if (one.process !== other.process || (one.prefix ?? '') !== (other.prefix ?? '')) return false;
  const [id, otherId] = [one.clusterId(), other.clusterId()];
  if (id !== undefined && otherId !== undefined) return id === otherId;
  return one.addresses.some((address) => other.addresses.includes(address));
}
