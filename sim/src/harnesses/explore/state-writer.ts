/**
 * Collects the encoding of a state as 32-bit words. The model checker stores only the hash of these
 * words.
 */
export class StateWriter {
  #words = new Int32Array(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  clear(): void {
    this.#length = 0;
  }

  /** Writes a 32-bit integer. The caller splits larger ones. */
  word(value: number): void {
    if (this.#length === this.#words.length) this.#grow();
    this.#words[this.#length] = value;
    this.#length += 1;
  }

  flag(value: boolean): void {
    this.word(value ? 1 : 0);
  }

  /** Writes the length first, so that the boundary between two strings is unambiguous. */
  text(value: string): void {
    this.word(value.length);
    for (let at = 0; at < value.length; at += 1) this.word(value.charCodeAt(at));
  }

  /** Writes an optional number. Undefined differs from every value. */
  optional(value: number | undefined): void {
    this.flag(value !== undefined);
    if (value !== undefined) this.word(value);
  }

  at(position: number): number {
    return this.#words[position] ?? 0;
  }

  #grow(): void {
    const larger = new Int32Array(2 * this.#words.length);
    larger.set(this.#words);
    this.#words = larger;
  }
}
