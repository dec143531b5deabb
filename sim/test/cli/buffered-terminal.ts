import { type Colors, PLAIN, type Terminal } from '../../src/cli/terminal.js';

/** A terminal that buffers its output. */
export class BufferedTerminal implements Terminal {
  readonly colors: Colors = PLAIN;
  printed = '';
  said = '';

  print(text: string): void {
    this.printed += text.endsWith('\n') ? text : `${text}\n`;
  }

  progress(): void {}

  milestone(text: string): void {
    this.printToStderr(text);
  }

  printToStderr(text: string): void {
    this.said += `${text}\n`;
  }
}
