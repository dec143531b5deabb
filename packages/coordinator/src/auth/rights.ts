import type { Refusal } from '../commands/results.js';
import type { Access, Lacking, Permission } from './records.js';

/**
 * A PERMISSION_DENIED error includes at most this many bytes of the key, because the error is
 * stored in the session's reply cache.
 */
const QUOTED_KEY_BYTES = 128;

/** The combined permissions of one user's roles. Each check returns the refusal, if any. */
export class Rights {
  readonly user: string;
  readonly isAdmin: boolean;
  readonly #prefixes = new Map<Access, string[]>();

  constructor(user: string, permissions: readonly Permission[]) {
    this.user = user;
    this.isAdmin = permissions.some(({ access }) => access === 'admin');
    const observed = permissions
      .filter(({ access }) => access === 'campaign' || access === 'operate')
      .map(({ prefix }): Permission => ({ access: 'observe', prefix }));
    const sorted = [...permissions, ...observed].sort((a, b) => (a.prefix < b.prefix ? -1 : 1));
    for (const { access, prefix } of sorted) {
      const prefixes = this.#prefixes.get(access) ?? [];
      const last = prefixes.at(-1);
      if (last === undefined || !prefix.startsWith(last)) prefixes.push(prefix);
      this.#prefixes.set(access, prefixes);
    }
  }

  /** The prefixes for which the user has this access, sorted and without overlaps. */
  prefixes(access: Access): readonly string[] {
    return this.isAdmin ? [''] : (this.#prefixes.get(access) ?? []);
  }

  /** Whether the user has this access to `name`, and so to all names that start with it. */
  has(access: Access, name = ''): boolean {
    return this.prefixes(access).some((prefix) => name.startsWith(prefix));
  }

  check(access: Access, name = ''): Refusal | undefined {
    return this.has(access, name) ? undefined : this.denied(access, name);
  }

  /** Returns a refusal unless all of [start, end) is within one granted prefix. */
  checkRange(access: Access, start: string, end: string | undefined): Refusal | undefined {
    const prefix = this.prefixes(access).find((granted) => start.startsWith(granted));
    return prefix !== undefined && endsWithin(prefix, end) ? undefined : this.denied(access, start);
  }

  denied(lacking: Lacking, name: string): Refusal {
    const isKey = lacking === 'read' || lacking === 'write';
    const quoted = isKey ? name.slice(0, QUOTED_KEY_BYTES) : name;
    return { code: 'PERMISSION_DENIED', user: this.user, lacking, name: quoted };
  }
}

function endsWithin(prefix: string, end: string | undefined): boolean {
  const stem = prefix.replace(/\xff+$/, '');
  if (stem === '') return true;
  const after = stem.slice(0, -1) + String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
  return end !== undefined && end <= after;
}
