import { shownBytes } from './bytes.js';
import { LongList } from './long-list.js';
import { printable, printableLines } from './printable.js';
import { type Cell, type Table, table } from './table.js';

export type OutputFormat = 'table' | 'json';

/**
 * Data goes to stdout in one of two forms; everything else belongs on stderr. Each call resolves
 * once its text is written, and rejects where that failed.
 */
export interface Output {
  /** One JSON document, or the line that a person reads. */
  value(json: unknown, line: string): Promise<void>;
  rows(
    json: unknown,
    headings: readonly string[],
    rows: readonly (readonly Cell[])[],
  ): Promise<void>;
  /** One below the other. */
  tables(json: unknown, tables: readonly Table[]): Promise<void>;
  /** As `value` for several lines; a file or pipe gets them as they are. */
  text(json: unknown, text: string): Promise<void>;
  /** A stored value: a file or pipe gets exactly its bytes, and no line end. */
  bytes(json: unknown, bytes: Uint8Array): Promise<void>;
  /** What may be too long for the memory comes page by page. */
  list(headings: readonly string[]): LongList;
}

/** Where the output goes. */
export interface Sink {
  readonly isTTY?: boolean;
  write(chunk: string | Uint8Array): Promise<void>;
}

/** The one way to stdout: what people read has no control characters but its own line ends. */
export function outputTo(sink: Sink, format: OutputFormat): Output {
  const json = (document: unknown): Promise<void> => sink.write(`${JSON.stringify(document)}\n`);
  const list = (headings: readonly string[]): LongList => new LongList(sink, format, headings);
  if (format === 'json') {
    return { value: json, rows: json, tables: json, text: json, bytes: json, list };
  }
  const drawn = ({ headings, rows }: Table): Promise<string> => table(headings, rows);
  const isRead = sink.isTTY === true;
  const text = (shown: string): Promise<void> => {
    return sink.write(`${isRead ? printableLines(shown) : shown}\n`);
  };
  return {
    value: (_, line) => sink.write(`${printable(line)}\n`),
    rows: async (_, headings, rows) => sink.write(await table(headings, rows)),
    tables: async (_, tables) => sink.write((await Promise.all(tables.map(drawn))).join('\n')),
    text: (_, lines) => text(lines),
    bytes: (_, bytes) => (isRead ? text(shownBytes(bytes)) : sink.write(bytes)),
    list,
  };
}
