/** A background file operation. */
interface Chore {
  readonly dueMs: number;
  readonly finish: () => void;
}

/** Pending file operations, ordered by completion time. A crash cancels them. */
export class FileTasks {
  #under: readonly Chore[] = [];

  /** The true time at which the next operation completes, or undefined if none is pending. */
  get nextDueMs(): number | undefined {
    return this.#under[0]?.dueMs;
  }

  begin(dueMs: number, finish: () => void): void {
    const isEarlier = (chore: Chore): boolean => chore.dueMs <= dueMs;
    const before = this.#under.filter(isEarlier);
    const after = this.#under.filter((chore) => !isEarlier(chore));
    this.#under = [...before, { dueMs, finish }, ...after];
  }

  finishNext(): void {
    const [next, ...others] = this.#under;
    this.#under = others;
    next?.finish();
  }

  clear(): void {
    this.#under = [];
  }
}
