import { EtcdError } from './errors.js';

/** A gRPC message starts with a compression flag and its length in four bytes. */
const PREFIX_BYTES = 5;

const TIMEOUT_UNIT_MS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1_000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** The longest delay of a Node.js timer, about 25 days. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** Parses `grpc-timeout`. Returns undefined if there is none, or if it is too long for a timer. */
export function parseTimeout(header: string | undefined): number | undefined {
  if (header === undefined) return undefined;
  const [, count, unit = ''] = /^(\d{1,20})([HMSmun])$/.exec(header) ?? [];
  const timeoutMs = Math.ceil(Number(count) * (TIMEOUT_UNIT_MS[unit] ?? Number.NaN));
  if (Number.isNaN(timeoutMs)) throw new EtcdError('Internal', 'raftd: grpc-timeout is malformed');
  return timeoutMs > TIMER_MS_MAX ? undefined : timeoutMs;
}

/** The bytes that precede a message of this length. */
export function messagePrefix(length: number): Buffer {
  const prefix = Buffer.allocUnsafe(PREFIX_BYTES);
  prefix.writeUInt8(0);
  prefix.writeUInt32BE(length, 1);
  return prefix;
}

/** Splits the bytes of a call into messages. */
export class MessageReader {
  readonly #bytesMax: number;
  #chunks: Buffer[] = [];
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The bytes that were added and not read yet. */
  get bytes(): number {
    return this.#bytes;
  }

  add(chunk: Buffer): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
  }

  /**
   * Returns the next complete message, if there is one.
   *
   * @throws {EtcdError} as soon as the prefix shows that the message is compressed or too large.
   */
  read(): Buffer | undefined {
    if (this.#bytes < PREFIX_BYTES) return undefined;
    const prefix = this.#first(PREFIX_BYTES);
    if (prefix[0] !== 0)
      throw new EtcdError('Internal', 'raftd: compressed messages are not supported');
    const length = prefix.readUInt32BE(1);
    if (length > this.#bytesMax) {
      const text = `grpc: received message larger than max (${length} vs. ${this.#bytesMax})`;
      throw new EtcdError('ResourceExhausted', text);
    }
    const end = PREFIX_BYTES + length;
    if (this.#bytes < end) return undefined;
    const first = this.#first(end);
    if (first.length === end) this.#chunks.shift();
    else this.#chunks[0] = first.subarray(end);
    this.#bytes -= end;
    // Copy a part of a larger buffer, which it would otherwise keep in memory.
    const message = first.subarray(PREFIX_BYTES, end);
    return first.buffer.byteLength > 2 * end ? Buffer.from(message) : message;
  }

  /** Returns the first chunk, after joining all chunks if it is shorter than `bytes`. */
  #first(bytes: number): Buffer {
    if ((this.#chunks[0]?.length ?? 0) < bytes) this.#chunks = [Buffer.concat(this.#chunks)];
    return this.#chunks[0] as Buffer;
  }
}
