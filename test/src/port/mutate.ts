import type { Random } from '../random.js';

const EDGES = [0, 1, 0x7f, 0x80, 0xff, 0x0a, 0x22, 0x5b, 0x7b];

/** Returns a copy with one to three random changes. */
export function mutate(random: Random, original: Buffer): Buffer {
  let bytes = original;
  for (let left = 1 + random.below(3); left > 0; left -= 1) {
    const at = random.below(bytes.length);
    const end = at + 1 + random.below(16);
    const [replacement, resumeAt] = random.pick<() => [Buffer, number]>([
      () => [Buffer.of((bytes[at] ?? 0) ^ (1 << random.below(8))), at + 1],
      () => [Buffer.of(random.pick(EDGES)), at + 1],
      () => [Buffer.alloc(0), end],
      () => [bytes.subarray(at, end), at],
      () => [Buffer.alloc(random.pick([4, 100, 20_000]), random.pick(EDGES)), at],
    ])();
    bytes = Buffer.concat([bytes.subarray(0, at), replacement, bytes.subarray(resumeAt)]);
  }
  return bytes;
}
