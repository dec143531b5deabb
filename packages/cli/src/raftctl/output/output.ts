import { formatBytes, printable, printableLines } from '@raftd/protocol';
import { LongList } from './long-list.js';
import { type Cell, type Table, table } from './table.js';
import type { OutputFormat, Sink } from './sink.js';

export type { OutputFormat, Sink };

/** Writes results to stdout as a table or JSON. Each call rejects if the write fails. */
export interface Output {
  /** Prints one JSON document or one line of text. */
  value(json: unknown, line: string): Promise<void>;
  /** Prints `json`, or one table. */
  rows(
    json: unknown,
    headings: readonly string[],
    rows: readonly (readonly Cell[])[],
  ): Promise<void>;
  /** Prints `json`, or the tables with a blank line between them. */
  tables(json: unknown, tables: readonly Table[]): Promise<void>;
  /** Prints JSON or several lines of text. Escapes control characters only on a terminal. */
  text(json: unknown, text: string): Promise<void>;
  /** Prints a stored value. A file or pipe gets the exact bytes, without a newline. */
  bytes(json: unknown, bytes: Uint8Array): Promise<void>;
  /** Prints a long list page by page. */
  list(headings: readonly string[]): LongList;
}

/** Creates the `Output` for a command's results. It escapes control characters on a terminal. */
export function outputTo(sink: Sink, format: OutputFormat): Output {
  const json = (document: unknown): Promise<void> =>
    sink.write(`${printable(JSON.stringify(document))}\n`);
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
    bytes: (_, bytes) => (isRead ? text(formatBytes(bytes)) : sink.write(bytes)),
    list,
  };
}
