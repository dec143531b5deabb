import { type Colors, PLAIN, type Terminal } from '../../src/cli/terminal.js';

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
