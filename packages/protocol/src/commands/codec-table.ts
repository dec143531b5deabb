import { unknownKind } from '../wire/decoded.js';
import { expectLength } from '../wire/fields.js';
import type { WireLimits } from '../wire/limits.js';

/** Encodes and decodes the fields that follow a command's header. */
interface Codec<C> {
  /** The number of required fields. */
  readonly count: number;
  /** The numbers of trailing fields that may follow the required ones. */
  readonly extra?: readonly number[];
  pack(command: C): readonly unknown[];
  read(fields: readonly unknown[], limits: WireLimits): C;
}

/** Dispatches to one codec per command type. A command without a codec does not compile. */
export class CodecTable<C extends { readonly type: string }> {
  readonly #types: ReadonlyMap<unknown, C['type']>;
  readonly #codecs: Readonly<Record<C['type'], Codec<C>>>;

  constructor(
    tags: Readonly<Record<C['type'], number>>,
    codecs: { readonly [T in C['type']]: Codec<Extract<C, { type: T }>> },
  ) {
    this.#types = new Map(Object.entries(tags).map(([type, tag]) => [tag, type]));
    this.#codecs = codecs;
  }

  /** Encodes a command's own fields, without its tag. */
  pack(command: C): readonly unknown[] {
    const type: C['type'] = command.type;
    return this.#codecs[type].pack(command);
  }

  /** Decodes an array whose first item is the command's tag and whose fields begin at `start`. */
  read(row: readonly unknown[], start: number, limits: WireLimits): C {
    const type = this.#types.get(row[0]);
    if (type === undefined) throw unknownKind('command', row[0]);
    const codec = this.#codecs[type];
    const end = start + codec.count;
    const extra = codec.extra?.find((count) => end + count >= row.length) ?? codec.extra?.at(-1);
    expectLength(row, type, row.length > end ? end + (extra ?? 0) : end);
    return codec.read(row.slice(start), limits);
  }
}
