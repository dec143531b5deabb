import type { Edit } from './bug.js';

/**
 * Thrown if the text that a mutant replaces (its anchor) does not occur exactly once in the source
 * file.
 */
export class AnchorLost extends Error {
  constructor(edit: Edit, count: number) {
    super(`${edit.file} has this text ${count} times, not once:\n${edit.anchor}`);
    this.name = 'AnchorLost';
  }
}

/**
 * Returns the source with the edits applied.
 * @throws {AnchorLost}
 */
export function plant(source: string, edits: readonly Edit[]): string {
  let planted = source;
  for (const edit of edits) {
    const parts = planted.split(edit.anchor);
    const [before, after] = parts;
    if (before === undefined || after === undefined || parts.length !== 2) {
      throw new AnchorLost(edit, parts.length - 1);
    }
    planted = before + edit.replacement + after;
  }
  return planted;
}
