// Decides which names of a release the next one must keep.

/** Flags keep their dashes. The manual lists a node's metrics without their prefix. */
function wordsOf(text: string): readonly string[] {
  return (text.match(/[\w-]+/g) ?? []).map((word) => word.replace(/^raftd_/, ''));
}

/**
 * The names that the changelog lists as removed since `release`. Each is in backticks in the first
 * cell of a table under the heading "Removed". It counts only if the second cell has a step.
 */
export function removalsSince(release: string, changelog: string): readonly string[] {
  const [newer = ''] = changelog.split(`\n## ${release}\n`);
  const sections = newer.split(/^#+ /m).filter((section) => section.startsWith('Removed\n'));
  return [...sections.join('').matchAll(/^\|([^|]*)\|[^|]*\w[^|]*\|$/gm)].flatMap(
    ([, first = '']) => [...first.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name),
  );
}

/** Compares names, such as `raftctl job runs --limit` or `/status.fsync.p99Ms`, of two releases. */
export class PromisedNames {
  readonly #shown: ReadonlySet<string>;
  readonly #removals: readonly (readonly string[])[];

  /** `manual` is the text of the earlier release's docs for users. */
  constructor(manual: string, removals: readonly string[]) {
    this.#shown = new Set(wordsOf(manual));
    this.#removals = removals.map(wordsOf);
  }

  /** The names whose last word the manual shows. */
  among(names: Iterable<string>): readonly string[] {
    return [...names].filter((name) => this.#shown.has(wordsOf(name).at(-1) ?? ''));
  }

  /** The promised names that are gone. A listed removal covers each name that has all its words. */
  broken(before: Iterable<string>, now: Iterable<string>): readonly string[] {
    const kept = new Set(now);
    const isListed = (words: readonly string[]): boolean =>
      this.#removals.some((removal) => removal.every((word) => words.includes(word)));
    return this.among(before).filter((name) => !kept.has(name) && !isListed(wordsOf(name)));
  }
}
