import type { Colors } from './colors.js';
import { colorsFor, PLAIN } from './colors.js';

/** The output of a command: results go to stdout, and progress goes to stderr. */
export interface Terminal {
  readonly paint: Colors;
  print(text: string): void;
  /** Replaces the previous progress line. Prints nothing to files and pipes. */
  progress(text: string): void;
  /** Like `progress`, but also prints to files and pipes, so use it sparingly. */
  milestone(text: string): void;
  /** Prints a permanent line on stderr. */
  say(text: string): void;
}

export function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  const isWatched = stderr.isTTY;
  let shown = false;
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
    paint: colorsFor(stdout),
    print: (text) => {
      wipe();
      stdout.write(text.endsWith('\n') ? text : `${text}\n`);
    },
    progress: (text) => {
      if (isWatched) progress(text);
    },
    milestone: (text) => {
      if (isWatched) progress(text);
      else stderr.write(`${text}\n`);
    },
    say: (text) => {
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

/** A terminal that buffers its output. */
export class BufferedTerminal implements Terminal {
  readonly paint: Colors = PLAIN;
  printed = '';
  said = '';

  print(text: string): void {
    this.printed += text.endsWith('\n') ? text : `${text}\n`;
  }

  progress(): void {}

  milestone(text: string): void {
    this.say(text);
  }

  say(text: string): void {
    this.said += `${text}\n`;
  }
}
