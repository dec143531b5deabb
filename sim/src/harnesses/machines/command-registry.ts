import type { CommandCodec, LoggedCommand } from '@raftd/coordinator';

const NUMBER_BYTES = 4;

/**
 * A codec that keeps commands in memory and encodes each as its index, so that the log can hold
 * commands that the real codec would reject.
 */
export class CommandRegistry implements CommandCodec {
  readonly #commands: LoggedCommand[] = [];

  encode(command: LoggedCommand): Uint8Array {
    const payload = new Uint8Array(NUMBER_BYTES);
    new DataView(payload.buffer).setUint32(0, this.#commands.length);
    this.#commands.push(command);
    return payload;
  }

  decode(payload: Uint8Array): LoggedCommand {
    const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
    const command = this.#commands[view.getUint32(0)];
    if (command === undefined) throw new RangeError('unknown command number');
    return command;
  }
}
