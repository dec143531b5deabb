import type { Leadership } from '../elections/leadership.js';
import { invalidArgument } from '../errors.js';
import type { KeyValue } from '../keys/key-value.js';
import { retryTransient, type RecipeHost } from './host.js';

/** The JSON value of the key `schedule/NAME`. */
export interface ScheduleState {
  /** The ISO 8601 time of the last started or skipped run. Initially, the creation time. */
  readonly tick: string;
  /** The current attempt number for the run scheduled at `tick`, or 0 if that run is finished. */
  readonly attempt: number;
  /** Totals since the schedule was created. */
  readonly completed: number;
  readonly failed: number;
  readonly duplicateAttempts: number;
}

const COUNTS = { attempt: 0, completed: 0, failed: 0, duplicateAttempts: 0 };

/**
 * The value is padded to this size, so that updates need no extra space and succeed even when the
 * storage quota is reached.
 */
const VALUE_BYTES = 128;

/** Reads and writes a schedule's stored state. Writes require the leader's fencing token. */
export class ScheduleRecord {
  readonly #host: RecipeHost;
  readonly #leadership: Leadership;
  readonly #key: string;
  #stored: KeyValue | undefined;

  constructor(host: RecipeHost, leadership: Leadership) {
    this.#host = host;
    this.#leadership = leadership;
    this.#key = `schedule/${leadership.election}`;
  }

  /** The state as last read or written. Undefined for a new schedule. */
  get state(): ScheduleState | undefined {
    if (this.#stored === undefined) return undefined;
    const state = { tick: '', ...COUNTS, ...this.#stored.json<Partial<ScheduleState>>() };
    const { tick, attempt } = state;
    const hasZone = /T.*(Z|[+-]\d\d:\d\d)$/.test(tick);
    if (hasZone && !Number.isNaN(Date.parse(tick)) && Number.isSafeInteger(attempt)) return state;
    throw invalidArgument(this.#key, 'must hold JSON such as {"tick":"2026-01-31T00:00:00Z"}');
  }

  async load(): Promise<void> {
    const { signal } = this.#leadership;
    this.#stored = await retryTransient(this.#host, () =>
      this.#host.client.get(this.#key, { signal }),
    );
  }

  /**
   * Writes the state. Returns false if someone else changed the key; `state` then has their value.
   */
  async save(tickMs: number, changes: Partial<ScheduleState> = {}): Promise<boolean> {
    const key = this.#key;
    const state = { ...COUNTS, ...this.state, ...changes, tick: new Date(tickMs).toISOString() };
    const value = JSON.stringify(state).padEnd(VALUE_BYTES);
    const operand = this.#stored?.modRevision ?? 0;
    // Compare the key's revision, so that a delayed earlier write cannot overwrite a later one.
    const { results } = await retryTransient(this.#host, () =>
      this.#leadership.guard.txn({
        compare: [{ key, target: 'mod-revision', operator: '=', operand }],
        then: [
          { type: 'put', key, value },
          { type: 'get', key },
        ],
        else: [{ type: 'get', key }],
      }),
    );
    this.#stored = results.find((result) => result.type === 'get')?.record;
    return this.#stored?.valueText === value;
  }
}
