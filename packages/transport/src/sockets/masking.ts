import * as ws from 'ws';

/** A part of `ws` that its published types lack. Bun replaces `ws`, and does not implement it. */
interface Framing {
  /** The class with which `ws` builds frames. `frame` masks the data if asked to. */
  readonly Sender?: { frame(data: Buffer, options: object): unknown };
}

/** `ws` calls its addon only for a payload of 48 bytes or more. */
const PROBE_BYTES = 64;

/**
 * Whether a bundler has replaced `bufferutil`, an optional addon of `ws`, with an empty module, as
 * webpack does in Next.js. A client could then send no frame.
 */
export function isMaskingBroken(): boolean {
  try {
    (ws as Framing).Sender?.frame(Buffer.alloc(PROBE_BYTES), { mask: true, opcode: 2, fin: true });
    return false;
  } catch (error) {
    return String(error).includes('.mask is not a function');
  }
}
