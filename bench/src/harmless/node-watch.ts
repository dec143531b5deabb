interface Status {
  readonly term: number;
  readonly problems?: readonly { readonly cause: string }[];
}

/** Reads the nodes' `/status` every second, and records problems and new Raft terms. */
export class NodeWatch implements Disposable {
  readonly problems: Set<string> = new Set();
  readonly #terms = new Set<number>();
  readonly #timer: NodeJS.Timeout;

  constructor(addresses: readonly string[]) {
    const readAll = (): void => {
      for (const address of addresses) this.#read(address).catch(() => undefined);
    };
    readAll();
    this.#timer = setInterval(readAll, 1_000);
  }

  /** The number of Raft terms that have started since the first status was read. */
  get elections(): number {
    return Math.max(...this.#terms) - Math.min(...this.#terms);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  async #read(address: string): Promise<void> {
    const response = await fetch(`http://${new URL(address).host}/status`);
    const { term, problems = [] } = (await response.json()) as Status;
    this.#terms.add(term);
    for (const { cause } of problems) this.problems.add(cause);
  }
}
