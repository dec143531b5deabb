/** The token of the last accepted write, and its writer. */
interface Maximum {
  readonly token: bigint;
  readonly holder: string;
}

/** External resources, one per election. Each rejects tokens below the highest that it has seen. */
export class Resources {
  readonly #maxima = new Map<string, Maximum>();

  /**
   * Writes to an election's resource and returns whether the write was accepted. A token equal to
   * the highest one is accepted only from the holder that first used it.
   */
  write(election: string, token: bigint, holder: string): boolean {
    const maximum = this.#maxima.get(election);
    if (maximum === undefined || token > maximum.token) {
      this.#maxima.set(election, { token, holder });
      return true;
    }
    return token === maximum.token && holder === maximum.holder;
  }
}
