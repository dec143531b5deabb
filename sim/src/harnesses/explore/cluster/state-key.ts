/** Options for encoding a state with renamed nodes and relative times. */
export interface KeyContext {
  /** Maps each node id to the name to write for it. */
  readonly names: ReadonlyMap<string, string>;
  /** The node's current time. Other times are written relative to it. */
  readonly nowMs: number;
  /**
   * The time since the last contact with another node is capped at this value. With 0, contact
   * times are ignored.
   */
  readonly contactAgeMaxMs: number;
}

/**
 * Fields omitted from the state key: constants, derived values, and those used only for clocks or
 * client replies. The search fires timers itself.
 */
export const LEFT_OUT: ReadonlySet<string> = new Set([
  'options',
  'membership',
  'supersededMemberships',
  'nowMs',
  'bytesThrough',
  'bytesBefore',
  'goalIndex',
  'goalMs',
  'failedCandidacies',
  'votedMs',
  'sentMs',
  'clusterTimeMs',
]);

/** Timers for which only their presence is encoded, not their deadline. */
export const TIMERS: ReadonlySet<string> = new Set(['electionDeadlineMs', 'heartbeatDeadlineMs']);

/** Lists that are encoded as sets, because they are in arrival order and no code depends on it. */
const SETS: ReadonlySet<string> = new Set([
  'granted',
  'refused',
  'progress',
  'afterWriteInFlight',
  'afterNextWrite',
  'held',
  'members',
]);

/** The core compares these objects by identity, so the key records which ones are the same. */
const BY_IDENTITY: ReadonlySet<string> = new Set([
  'hardState',
  'durableHardState',
  'submittedHardState',
  'start',
  'submittedStart',
]);

/**
 * Encodes plain data as a string. It includes every field that is not in `LEFT_OUT`, so new fields
 * of the Raft core are covered. States with equal keys behave the same for every input.
 */
export function keyOf(value: unknown, context: KeyContext): string {
  return new KeyWriter(context).write(value, '');
}

class KeyWriter {
  readonly #context: KeyContext;
  /** The objects seen so far in `BY_IDENTITY` fields. The key contains an object's index here. */
  readonly #identities: object[] = [];

  constructor(context: KeyContext) {
    this.#context = context;
  }

  write(value: unknown, field: string): string {
    switch (typeof value) {
      case 'string':
        return this.#context.names.get(value) ?? value;
      case 'number':
        return this.#writeNumber(value, field);
      case 'boolean':
        return value ? 'y' : 'n';
      case 'undefined':
        return '_';
      case 'object':
        return value === null ? '0' : this.#writeObject(value, field);
      default:
        throw new TypeError(`${field} is not plain data`);
    }
  }

  #writeNumber(value: number, field: string): string {
    if (TIMERS.has(field)) return 'on';
    if (field === 'contactMs') return String(this.#age(value));
    if (field.endsWith('Ms') && field !== 'promiseMs') return String(value - this.#context.nowMs);
    return String(value);
  }

  #age(contactMs: number): number {
    const { nowMs, contactAgeMaxMs } = this.#context;
    return Math.min(nowMs - contactMs, contactAgeMaxMs);
  }

  #writeObject(value: object, field: string): string {
    if (value instanceof Uint8Array) return `#${value.join('.')}`;
    if (Array.isArray(value)) return this.#writeList(value, field);
    const text = this.#writeFields(field === 'inflight' ? withoutSpent(value) : value);
    return BY_IDENTITY.has(field) ? `${text}@${this.#identityOf(value)}` : text;
  }

  #writeList(list: readonly unknown[], field: string): string {
    const texts = list.map((element) => this.write(element, ''));
    if (SETS.has(field)) texts.sort(compareTexts);
    return `[${texts.join(',')}]`;
  }

  /**
   * Encodes the values of an object's fields. Their names are omitted, because each kind of object
   * has a fixed field order and a type.
   */
  #writeFields(value: object): string {
    let text = '{';
    const fields = value as Readonly<Record<string, unknown>>;
    const hasNames = fields['kind'] === 'configuration';
    for (const field in fields) {
      if (LEFT_OUT.has(field)) continue;
      const isNames = hasNames && field === 'payload';
      text += `${isNames ? this.#writeNames(fields[field]) : this.write(fields[field], field)};`;
    }
    return `${text}}`;
  }

  /** Encodes a configuration entry's payload with renamed members, regardless of their order. */
  #writeNames(payload: unknown): string {
    const text = String.fromCharCode(...(payload as Uint8Array));
    const rows = text.replace(/"(n\d+)"/g, (_, id: string) => this.write(id, '')).split('],[');
    return rows
      .map((row) => row.replace(/[[\]]/g, ''))
      .sort(compareTexts)
      .join('|');
  }

  #identityOf(value: object): number {
    const known = this.#identities.indexOf(value);
    return known === -1 ? this.#identities.push(value) - 1 : known;
  }
}

/** Drops the acknowledged slots that an in-flight window keeps until it is compacted. */
function withoutSpent(inflight: object): object {
  const { lastIndexes, sizes, head } = inflight as Window;
  return { ...inflight, lastIndexes: lastIndexes.slice(head), sizes: sizes.slice(head), head: 0 };
}

interface Window {
  readonly lastIndexes: readonly number[];
  readonly sizes: readonly number[];
  readonly head: number;
}

/** Compares by code units, so that the order does not depend on the locale. */
function compareTexts(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
