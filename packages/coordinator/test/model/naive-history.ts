/** The number of history records kept per election, in both the model and the coordinator. */
export const HISTORY_MAX = 5;

/** A holder of an election, as `NaiveHistory` sees it before or after a log entry. */
export interface NaiveReign {
  readonly id: string;
  readonly token: bigint | undefined;
  /** The operator action that is removing this holder, if any. */
  readonly operatorAction: string | undefined;
}

/**
 * A reference model of the election history, oldest record first. It derives the history by
 * comparing the holders before and after each log entry. The result must match the history that the
 * real coordinator records as the changes happen.
 */
export class NaiveHistory {
  readonly #lines = new Map<string, string[]>();
  readonly #refused = new Map<string, number>();
  /**
   * For each election, the operator action (such as an eviction) that took effect in the current
   * log entry.
   */
  readonly #operatorActions = new Map<string, string>();
  #before = new Map<string, readonly NaiveReign[]>();

  begin(holders: Map<string, readonly NaiveReign[]>): void {
    this.#before = holders;
    this.#operatorActions.clear();
  }

  recordAction(election: string, operatorAction: string): void {
    this.#operatorActions.set(election, operatorAction);
  }

  refuse(election: string): void {
    this.#refused.set(election, (this.#refused.get(election) ?? 0) + 1);
  }

  end(holders: Map<string, readonly NaiveReign[]>): void {
    for (const [name, after] of holders) {
      const before = this.#before.get(name) ?? [];
      const action = this.#operatorActions.get(name);
      const gone = before.filter(({ token }) => !after.some((other) => other.token === token));
      const come = after.filter(({ token }) => !before.some((other) => other.token === token));
      const lines = [...(this.#lines.get(name) ?? [])];
      const count = Math.max(gone.length, come.length, action === undefined ? 0 : 1);
      for (let at = 0; at < count; at += 1) {
        lines.push(`${gone[at]?.id}>${come[at]?.id} ${action ?? gone[at]?.operatorAction}`);
      }
      this.#lines.set(name, lines.slice(-HISTORY_MAX));
    }
  }

  forget(election: string): void {
    this.#lines.delete(election);
    this.#refused.delete(election);
  }

  describe(election: string): string {
    return describePast(this.#lines.get(election) ?? [], this.#refused.get(election) ?? 0);
  }
}

export function describePast(lines: readonly string[], refusedWrites: number): string {
  return `${refusedWrites} refused; ${lines.join(', ')}`;
}
