/** Situations that the model checker for leases is expected to reach. */
export type Observation =
  | 'leader-changed'
  | 'client-suspended'
  | 'promoted-in-the-ending-entry'
  | 'expiry-beaten-by-renewal'
  | 'expiry-before-its-time'
  | 'renewal-of-an-ended-lease'
  | 'duplicate-applied'
  | 'ending-told'
  | 'stale-write-refused-by-key'
  | 'stale-write-refused-by-fence'
  | 'stale-write-refused-by-resource'
  | 'two-believe';

/** Counts the explored transitions by kind. */
export class Observations {
  readonly #counts = new Map<Observation, number>();

  note(sighting: Observation): void {
    this.#counts.set(sighting, (this.#counts.get(sighting) ?? 0) + 1);
  }

  count(sighting: Observation): number {
    return this.#counts.get(sighting) ?? 0;
  }
}
