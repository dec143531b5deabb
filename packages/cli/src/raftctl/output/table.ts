import { printable } from '@raftd/protocol';

export type Cell = string | number | boolean | undefined;

export interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

/** The maximum column width. A cell that is wider overflows instead of widening its column. */
const WIDTH_MAX = 80;

/** Formats a table. Each column fits its widest cell, and numbers are right-aligned. */
export function table(
  headings: readonly string[],
  rows: readonly (readonly Cell[])[],
): Promise<string> {
  return new GrowingTable(headings).draw(rows);
}

/** A table that is printed in batches. Columns can grow but never shrink. */
export class GrowingTable {
  readonly #headings: readonly string[];
  readonly #widths: number[];
  #hasHeadings = false;

  constructor(headings: readonly string[]) {
    this.#headings = headings;
    this.#widths = headings.map(() => 0);
  }

  /** Formats the rows, with the headings before the first batch. Escapes control characters. */
  async draw(rows: readonly (readonly Cell[])[]): Promise<string> {
    const texts = rows.map((row) => this.#headings.map((_, column) => formatCell(row[column])));
    if (!this.#hasHeadings) texts.unshift(this.#headings.map(formatCell));
    this.#hasHeadings = true;
    const widthOf = await widthFunction(texts);
    for (const row of texts) {
      for (const [column, text] of row.entries()) {
        const length = widthOf(text);
        if (length <= WIDTH_MAX) this.#widths[column] = Math.max(this.#widths[column] ?? 0, length);
      }
    }
    const isNumber = this.#headings.map((_, column) => {
      return rows.some((row) => typeof row[column] === 'number');
    });
    return texts.map((row) => `${this.#line(row, isNumber, widthOf)}\n`).join('');
  }

  #line(row: readonly string[], isNumber: readonly boolean[], widthOf: WidthOf): string {
    const cells = row.map((text, column) => {
      const padding = ' '.repeat(Math.max(0, (this.#widths[column] ?? 0) - widthOf(text)));
      return isNumber[column] === true ? padding + text : text + padding;
    });
    return cells.join('  ').trimEnd();
  }
}

function formatCell(cell: Cell): string {
  return cell === undefined ? '-' : printable(String(cell));
}

type WidthOf = (text: string) => number;

/**
 * Returns a function that measures text in terminal columns. Loads the Unicode tables only if a
 * cell is not ASCII.
 */
async function widthFunction(rows: readonly (readonly string[])[]): Promise<WidthOf> {
  if (!rows.some((row) => row.some((text) => /[^ -~]/.test(text)))) return (text) => text.length;
  const { default: stringWidth } = await import('string-width');
  // Skip the slow measurement for very long text, which overflows its column and is never padded.
  return (text) => (text.length > 4 * WIDTH_MAX ? text.length : stringWidth(text));
}
