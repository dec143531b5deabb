import type { Refusal } from '../commands/results.js';
import type { Access, Lacking, Permission } from './records.js';
import { isForOneElection } from './records.js';

/**
 * A PERMISSION_DENIED error includes at most this many bytes of the key, because the error is
 * stored in the session's reply cache.
 */
const QUOTED_KEY_BYTES = 128;

/** The names in [start, end). An undefined `end` means no upper bound. */
interface Span {
  readonly start: string;
  readonly end: string | undefined;
}

/** The combined permissions of one user's roles. Each check returns the refusal, if any. */
export class Rights {
  readonly user: string;
  readonly isAdmin: boolean;
  /** For each access, the granted prefixes, sorted and without overlaps. */
  readonly #prefixes = new Map<Access, string[]>();
  /** For each access, the elections that were granted by their whole name. */
  readonly #names = new Map<Access, Set<string>>();
  /** The keys that may be read or written, as sorted ranges that neither overlap nor touch. */
  readonly #keys: Partial<Record<Access, readonly Span[]>>;

  constructor(user: string, permissions: readonly Permission[]) {
    this.user = user;
    this.isAdmin = permissions.some(({ access }) => access === 'admin');
    const observed = permissions
      .filter(({ access }) => access === 'campaign' || access === 'operate')
      .map((it): Permission => ({ ...it, access: 'observe' }));
    const sorted = [...permissions, ...observed].sort((a, b) => (a.prefix < b.prefix ? -1 : 1));
    for (const { access, prefix } of sorted.filter(({ end }) => end === undefined)) {
      const prefixes = this.#prefixes.get(access) ?? [];
      const last = prefixes.at(-1);
      if (last === undefined || !prefix.startsWith(last)) prefixes.push(prefix);
      this.#prefixes.set(access, prefixes);
    }
    for (const { access, prefix } of sorted.filter(isForOneElection))
      this.#names.set(access, (this.#names.get(access) ?? new Set<string>()).add(prefix));
    const keys = (wanted: Access): readonly Span[] =>
      joined(sorted.filter(({ access }) => access === wanted).map(spanOf));
    this.#keys = { read: keys('read'), write: keys('write') };
  }

  /** The prefixes for which the user has this access, sorted and without overlaps. */
  prefixes(access: Access): readonly string[] {
    return this.isAdmin ? [''] : (this.#prefixes.get(access) ?? []);
  }

  /** Whether the user has this access to any name. */
  hasAny(access: Access): boolean {
    if (this.#names.has(access)) return true;
    return this.prefixes(access).length > 0 || (this.#keys[access]?.length ?? 0) > 0;
  }

  /** The elections for which the user has this access by their whole name. */
  names(access: Access): Iterable<string> {
    return this.#names.get(access) ?? [];
  }

  /** Whether the user has this access to `name`. For several, see `checkRange` and `hasAll`. */
  has(access: Access, name = ''): boolean {
    if (this.#keys[access] !== undefined)
      return this.isAdmin || this.#spanAt(access, name) !== undefined;
    return this.hasAll(access, name) || this.#names.get(access)?.has(name) === true;
  }

  /** Whether the user has this access to all elections whose names start with `name`. */
  hasAll(access: Access, name: string): boolean {
    return this.prefixes(access).some((prefix) => name.startsWith(prefix));
  }

  /** Returns a refusal unless the user has this access to `name`. */
  check(access: Access, name = ''): Refusal | undefined {
    return this.has(access, name) ? undefined : this.denied(access, name);
  }

  /** Returns a refusal unless the user has this access to all keys in [start, end). */
  checkRange(access: Access, start: string, end: string | undefined): Refusal | undefined {
    const span = this.#spanAt(access, start);
    const isAllowed = this.isAdmin || (span !== undefined && endsWithin(span.end, end));
    return isAllowed ? undefined : this.denied(access, start);
  }

  /** Like `checkRange`, but the range must lie within one granted prefix. */
  checkWithinPrefix(access: Access, start: string, end: string | undefined): Refusal | undefined {
    const prefix = this.prefixes(access).find((granted) => start.startsWith(granted));
    const isAllowed = prefix !== undefined && endsWithin(endOfPrefix(prefix), end);
    return isAllowed ? undefined : this.denied(access, start);
  }

  /** Finds the range around `key` by binary search, as a request may check all keys of a lease. */
  #spanAt(access: Access, key: string): Span | undefined {
    const spans = this.#keys[access] ?? [];
    let [low, high] = [0, spans.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((spans[middle] as Span).start <= key) low = middle + 1;
      else high = middle;
    }
    const span = spans[low - 1];
    return span !== undefined && (span.end === undefined || key < span.end) ? span : undefined;
  }

  /** Builds the PERMISSION_DENIED refusal for the key, election or lease `name`. */
  denied(lacking: Lacking, name: string): Refusal {
    const isKey = lacking === 'read' || lacking === 'write';
    const quoted = isKey ? name.slice(0, QUOTED_KEY_BYTES) : name;
    return { code: 'PERMISSION_DENIED', user: this.user, lacking, name: quoted };
  }
}

function endsWithin(limit: string | undefined, end: string | undefined): boolean {
  return limit === undefined || (end !== undefined && end <= limit);
}

/** The first key after all keys with this prefix, if there is one. */
export function endOfPrefix(prefix: string): string | undefined {
  let last = prefix.length - 1;
  while (prefix[last] === '\xff') last -= 1;
  if (last < 0) return undefined;
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}

function spanOf({ prefix: start, end }: Permission): Span {
  if (end === undefined) return { start, end: endOfPrefix(start) };
  return { start, end: end === '\0' ? undefined : end || `${start}\0` };
}

/** Joins the ranges that overlap or touch. They must be sorted by their start. */
function joined(spans: readonly Span[]): readonly Span[] {
  const result: Span[] = [];
  for (const span of spans) {
    const last = result.at(-1);
    if (last === undefined || !endsWithin(last.end, span.start)) result.push(span);
    else if (!endsWithin(last.end, span.end)) result.splice(-1, 1, { ...last, end: span.end });
  }
  return result;
}
