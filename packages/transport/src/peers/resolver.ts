import dns, { type LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';

/** How long a connection attempt waits for a new DNS answer before it uses the previous one. */
const REFRESH_WAIT_MS = 200;

type Waiter = (error: NodeJS.ErrnoException | null) => void;

/** The DNS state of one host name. */
interface Name {
  /** The last DNS answer. Empty before the first answer, and after DNS reports ENOTFOUND. */
  addresses: readonly LookupAddress[];
  /**
   * The callbacks that wait for the DNS lookup in flight, or undefined if no lookup is in flight.
   */
  waiters: Set<Waiter> | undefined;
  /** The number of lookups answered so far, by which the addresses are rotated. */
  dials: number;
}

// The DNS state of each host name. It is global, because all connections use the same few
// `getaddrinfo` threads.
const names = new Map<string, Name>();

/**
 * The DNS `lookup` function for all outbound connections. `getaddrinfo` cannot be cancelled and has
 * few threads, so each name has at most one lookup in flight. While DNS is slow or failing, the
 * last answer is used. A late answer is kept for the next connection attempt.
 */
export const lookup: LookupFunction = (host, options, callback) => {
  const name = names.get(host) ?? { addresses: [], waiters: undefined, dials: 0 };
  names.set(host, name);
  const waiter: Waiter = (error) => {
    clearTimeout(timer);
    name.waiters?.delete(waiter);
    const addresses = rotated(name.addresses, name.dials++);
    const [first] = addresses;
    if (first === undefined) callback(error ?? new Error(`DNS has no address for ${host}`), []);
    else if (options.all === true) callback(null, addresses);
    else callback(null, first.address, first.family);
  };
  const timer = name.addresses.length > 0 ? setTimeout(waiter, REFRESH_WAIT_MS, null) : undefined;
  if (name.waiters !== undefined) {
    name.waiters.add(waiter);
    return;
  }
  const waiters = new Set([waiter]);
  name.waiters = waiters;
  dns.lookup(host, { ...options, all: true }, (error, addresses) => {
    name.waiters = undefined;
    if (error === null) name.addresses = addresses;
    // The name no longer exists. Forget its addresses, which another service may now use.
    else if (error.code === 'ENOTFOUND') name.addresses = [];
    for (const waiting of waiters) waiting(error);
  });
};

/** Why a dial has not connected yet, if the reason is DNS. */
export function pendingLookup(address: string): string | undefined {
  const host = new URL(`ws://${address}`).hostname;
  const name = names.get(host);
  if (name?.waiters === undefined || name.addresses.length > 0) return undefined;
  return `the DNS lookup of ${host} has not returned yet`;
}

/**
 * Moves a different address to the front for each connection attempt. Only addresses with the same
 * IP version as the first one in the DNS answer take turns.
 */
function rotated(addresses: readonly LookupAddress[], rotation: number): LookupAddress[] {
  const preferred = addresses.filter(({ family }) => family === addresses[0]?.family);
  const first = preferred[rotation % preferred.length];
  return first === undefined ? [] : [first, ...addresses.filter((other) => other !== first)];
}
