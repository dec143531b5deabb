/** Adds colors on a terminal, but not in files and pipes. */
export interface Colors {
  bad(text: string): string;
  good(text: string): string;
  /** Makes the text bold. */
  strong(text: string): string;
  faint(text: string): string;
}

/** Leaves all text unchanged. */
export const PLAIN: Colors = {
  bad: (text) => text,
  good: (text) => text,
  strong: (text) => text,
  faint: (text) => text,
};

const COLOURED: Colors = {
  bad: (text) => `\u001b[31m${text}\u001b[0m`,
  good: (text) => `\u001b[32m${text}\u001b[0m`,
  strong: (text) => `\u001b[1m${text}\u001b[0m`,
  faint: (text) => `\u001b[2m${text}\u001b[0m`,
};

function colorsFor(stream: { readonly isTTY?: boolean }): Colors {
  return stream.isTTY === true && process.env['NO_COLOR'] === undefined ? COLOURED : PLAIN;
}

/** The output of a command: results go to stdout, and progress goes to stderr. */
export interface Terminal {
  readonly colors: Colors;
  print(text: string): void;
  /** Replaces the previous progress line. Files and pipes get at most one line a minute. */
  progress(text: string): void;
  /** Like `progress`, but always prints to files and pipes, so use it sparingly. */
  milestone(text: string): void;
  /** Prints a permanent line on stderr. */
  printToStderr(text: string): void;
}

/** Returns a `Terminal` that writes to this process's stdout and stderr. */
export function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  const isWatched = stderr.isTTY;
  let shown = false;
  let loggedMs = performance.now();
  const wipe = (): void => {
    if (shown) stderr.write('\r\u001b[K');
    shown = false;
  };
  const progress = (text: string): void => {
    wipe();
    shown = true;
    stderr.write(text.slice(0, stderr.columns - 1));
  };
  stdout.on('error', leaveWithReader);
  return {
    colors: colorsFor(stdout),
    print: (text) => {
      wipe();
      stdout.write(text.endsWith('\n') ? text : `${text}\n`);
    },
    progress: (text) => {
      if (isWatched) progress(text);
      else if (performance.now() - loggedMs >= 60_000) {
        loggedMs = performance.now();
        stderr.write(`${text}\n`);
      }
    },
    milestone: (text) => {
      if (isWatched) progress(text);
      else stderr.write(`${text}\n`);
    },
    printToStderr: (text) => {
      wipe();
      stderr.write(`${text}\n`);
    },
  };
}

/** Exits when the reader closes the pipe, as `head` does. */
function leaveWithReader(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
}

type Cell = string | number;

/** Formats rows as aligned columns, two spaces apart. Numbers are right-aligned. */
export function table(rows: readonly (readonly Cell[])[]): readonly string[] {
  const columns = Math.max(0, ...rows.map((row) => row.length));
  const widths = Array.from({ length: columns }, (_, column) =>
    Math.max(...rows.map((row) => showCell(row[column]).length)),
  );
  return rows.map((row) =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return typeof cell === 'number' ? showCell(cell).padStart(width) : cell.padEnd(width);
      })
      .join('  ')
      .trimEnd(),
  );
}

/** Adds thousands separators. Fractions keep two decimals below 10, and one below 100. */
export function showNumber(value: number): string {
  if (!Number.isFinite(value)) return '-';
  if (Number.isInteger(value) || Math.abs(value) >= 100) return groupDigits(Math.round(value));
  return value.toFixed(Math.abs(value) < 10 ? 2 : 1);
}

/** Draws a bar such as `▇▇▇▇▇` that fills `share` (0 to 1) of `width`. */
export function bar(share: number, width: number): string {
  return '▇'.repeat(Math.round(share * width));
}

function showCell(cell: Cell | undefined): string {
  if (cell === undefined) return '';
  return typeof cell === 'number' ? showNumber(cell) : cell;
}

function groupDigits(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}
