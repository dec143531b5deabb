import {
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  addition,
  append,
  at,
  beginning,
  close,
  open,
  settled,
  snapshotAt,
  suffix,
  take,
} from './fixtures.js';
import { IDENTITY } from './history.js';
import { memoryDirectory } from './temporary-directory.js';
import { openWhole } from './whole-state.js';

/** Set RAFTD_SEED to repeat a run. The printed table includes the seed. */
const SEED = Number(process.env['RAFTD_SEED'] ?? 20_261);
const TIMES = Number(process.env['RAFTD_HARMS'] ?? 20);
const RIGHT = ['whole', 'DATA_DAMAGED'];

/** Creates a directory with a table file, a write-ahead log and a snapshot. */
async function makeDirectory(directory: string): Promise<void> {
  const first = await open(directory);
  await settled((done) => first.store.saveIdentity(IDENTITY, done));
  await append(first.store, suffix(1, 40, 1));
  const snapshot = snapshotAt(30, 1);
  await take(first.store, snapshot);
  await append(first.store, beginning(addition(41, 45, 1), snapshot, at(20, 1)));
  await close(first.store);
  const second = await open(directory);
  await append(second.store, suffix(43, 60, 2));
  await append(second.store, addition(61, 61, 2));
  await close(second.store);
}

type Corruption = (path: string, bytes: number) => void;

const flipOneBit: Corruption = (path, bytes) => {
  const content = readFileSync(path);
  const at = Math.floor(random() * bytes);
  content[at] = (content[at] ?? 0) ^ (1 << Math.floor(random() * 8));
  writeFileSync(path, content);
};

const cut: Corruption = (path, bytes) => truncateSync(path, Math.floor(random() * bytes));

let state = SEED;
/** mulberry32: returns a number in [0, 1). The sequence is the same on every machine. */
function random(): number {
  state = (state + 0x6d2b79f5) >>> 0;
  let mixed = Math.imul(state ^ (state >>> 15), state | 1);
  mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
}

/**
 * Repeatedly copies the data directory `pristine`, corrupts `file` in the copy and opens the copy.
 * Returns how often each outcome occurred.
 */
async function outcomesOf(
  pristine: string,
  file: string,
  corrupt: Corruption,
  expected: string,
): Promise<Readonly<Record<string, number>>> {
  const { size } = statSync(join(pristine, file));
  const outcomes: Record<string, number> = {};
  for (let time = 1; time <= TIMES; time += 1) {
    const copy = `${pristine}-copy`;
    rmSync(copy, { recursive: true, force: true });
    cpSync(pristine, copy, { recursive: true });
    corrupt(join(copy, file), size);
    const opened = await openWhole(copy);
    const outcome = opened === expected ? 'whole' : opened;
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return outcomes;
}

it('opens completely or reports an error, after any bit flip or truncation', async () => {
  const root = memoryDirectory();
  const pristine = join(root, 'data');
  await makeDirectory(pristine);
  cpSync(pristine, join(root, 'opened'), { recursive: true });
  const expected = await openWhole(join(root, 'opened'));
  expect(expected).toContain('"30/1 30/1 30/1 "');
  const files = readdirSync(pristine, { recursive: true, encoding: 'utf8' }).filter((file) => {
    const stats = statSync(join(pristine, file));
    return stats.isFile() && stats.size > 0;
  });
  expect(files.length).toBeGreaterThanOrEqual(8);
  const table: string[] = [`seed ${SEED}`];
  for (const file of files.sort()) {
    for (const [name, corrupt] of Object.entries({ flipped: flipOneBit, cut })) {
      const outcomes = await outcomesOf(pristine, file, corrupt, expected);
      table.push(`${file} ${name}: ${JSON.stringify(outcomes)}`);
      const wrong = Object.keys(outcomes).filter((outcome) => !RIGHT.includes(outcome));
      expect([SEED, file, name, wrong]).toEqual([SEED, file, name, []]);
    }
  }
  process.stdout.write(`${table.join('\n')}\n`);
}, 600_000);
