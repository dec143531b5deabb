import { cp, readdir, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { crc32 } from 'node:zlib';
import { type Client, connect, RaftdError } from '@raftd/client';
import { type LocalCluster, NodeExited, startCluster } from '@raftd/scripts';
import { StorageError } from '@raftd/storage';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { leaderOf, PATIENT, Random, storedBy, untilVoters } from '../../src/index.js';

const CASES = Number(process.env['RAFTD_HARMS'] ?? 3);
const SEED = Number(process.env['RAFTD_SEED'] ?? 1);
const CASE_MS_MAX = 120_000;

const ASKING = { timeoutMs: 60_000 };
/** A short timeout, because a node that installs a later snapshot never computes the checksum. */
const CHECKING = { timeoutMs: 5_000 };
const DAMAGED = 11;
const VICTIM = 'n3';

/** Every kind of non-empty file in the data directory of a node that has taken snapshots. */
const KINDS = {
  'log/*.ldb': /^log\/\d+\.ldb$/,
  'log/*.log': /^log\/\d+\.log$/,
  'log/MANIFEST': /^log\/MANIFEST-\d+$/,
  'log/CURRENT': /^log\/CURRENT$/,
  'log/LOG': /^log\/LOG(\.old)?$/,
  mark: /^mark$/,
  'snapshots/*': /^snapshots\/[\da-f-]+$/,
  'history/*': /^history\/[\da-f-]+$/,
  ballast: /^ballast$/,
  'known.json': /^known\.json$/,
} as const;
type Kind = keyof typeof KINDS;

interface Damage {
  readonly kind: Kind;
  readonly how: 'flipped' | 'cut';
}

const random = new Random(SEED);
let cluster: LocalCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 3, flags: PATIENT });
  await leaderOf(cluster);
  client = await connect(cluster.endpoints, { ...ASKING, callTimeoutMs: ASKING.timeoutMs });
  await write(40);
});

afterAll(async () => {
  await client.close();
  await cluster.stop();
});

test(
  'after a bit flip or truncation in any file, a node keeps its data or exits and names --rejoin',
  async () => {
    console.info(`RAFTD_HARMS=${CASES} RAFTD_SEED=${SEED}`);
    const outcomes = new Map<string, number>();
    for (const damage of plannedDamage()) {
      const outcome = `${damage.kind} ${damage.how}: ${await outcomeOf(damage)}`;
      console.info(outcome);
      outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
    }
    console.info(
      [...outcomes]
        .map(([outcome, count]) => `${outcome} ${count}`)
        .sort()
        .join('\n'),
    );
  },
  (CASES + 1) * CASE_MS_MAX,
);

/** Covers every kind of file with both kinds of damage before it repeats a combination. */
function plannedDamage(): readonly Damage[] {
  const kinds = Object.keys(KINDS) as Kind[];
  const all = kinds.flatMap((kind): Damage[] => [
    { kind, how: 'flipped' },
    { kind, how: 'cut' },
  ]);
  const planned: Damage[] = [];
  while (planned.length < CASES) planned.push(...random.shuffled(all));
  return planned.slice(0, CASES);
}

async function outcomeOf({ kind, how }: Damage): Promise<string> {
  const directory = cluster.dataDirectory(VICTIM);
  const path = await stopWith(kind);
  const before = await stored(directory);
  if (how === 'cut') await truncate(path, random.below((await stat(path)).size));
  else await flipOneBit(path);
  // The node must load all the state that it had acknowledged, or refuse to open the directory.
  const after = await stored(directory);
  expect([before, 'refused'], `${path} ${how}`).toContain(after);
  await write(20);
  const refusal = await start();
  if (refusal === undefined) return 'caught up';
  expect(refusal).toMatch(/--rejoin/);
  await cluster.startNode(VICTIM, ['--rejoin']);
  await untilVoters(client, cluster.ids);
  expect(await hasSameState()).toBe(true);
  await rm(join(directory, 'retired-1'), { recursive: true });
  return `refused with ${DAMAGED}, ${/raftd: (\w+):/.exec(refusal)?.[1]}`;
}

/** Stops the node once it has caught up and has a file of this kind. Returns that file's path. */
async function stopWith(kind: Kind): Promise<string> {
  const directory = cluster.dataDirectory(VICTIM);
  for (;;) {
    await write(4);
    expect(await hasSameState()).toBe(true);
    await cluster.kill(VICTIM);
    const files = await filesIn(directory);
    const known = Object.values(KINDS);
    expect(files.filter((file) => !known.some((pattern) => pattern.test(file)))).toEqual([]);
    const ofKind = files.filter((file) => KINDS[kind].test(file));
    if (ofKind.length > 0) return join(directory, random.pick(ofKind));
    // On the next start, LevelDB turns its write-ahead log into a table file.
    await cluster.startNode(VICTIM);
  }
}

async function filesIn(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((one) => join(one.parentPath, one.name));
  const sizes = await Promise.all(paths.map(async (path) => (await stat(path)).size));
  const named = paths.filter((_, at) => sizes[at] !== 0).map((path) => relative(directory, path));
  // Skip unfinished files, because nothing depends on them.
  return named.filter((path) => !/^snapshots\/(making|receiving)|\.(part|new)$/.test(path));
}

async function flipOneBit(path: string): Promise<void> {
  const bytes = await readFile(path);
  const at = random.below(bytes.length);
  bytes[at] = (bytes[at] ?? 0) ^ (1 << random.below(8));
  await writeFile(path, bytes);
}

/**
 * Returns the state that the node would load, as one line. Opens a copy, because opening modifies
 * the directory.
 */
async function stored(directory: string): Promise<string> {
  const copy = `${directory}-copy`;
  await cp(directory, copy, { recursive: true, filter: (path) => !path.endsWith('ballast') });
  try {
    const { entries, ...rest } = await storedBy(VICTIM, copy);
    const log = entries.map(({ index, term, payload }) => `${index}/${term} ${crc32(payload)}`);
    return JSON.stringify([rest, log]);
  } catch (error) {
    if (error instanceof StorageError && error.code === 'DATA_DAMAGED') return 'refused';
    throw error;
  } finally {
    await rm(copy, { recursive: true });
  }
}

/** Starts the victim. Returns undefined once it has caught up, or its log if it exits instead. */
async function start(): Promise<string | undefined> {
  try {
    const node = await cluster.startNode(VICTIM);
    if (await hasSameState()) return undefined;
    const { code } = await node.exited;
    expect(code, node.stderr).toBe(DAMAGED);
    return node.stderr;
  } catch (error) {
    if (!(error instanceof NodeExited)) throw error;
    expect(error.exit.code, error.message).toBe(DAMAGED);
    return error.message;
  }
}

/** Waits until all nodes report the same checksum. Returns false if the victim exits first. */
async function hasSameState(): Promise<boolean> {
  const node = cluster.node(VICTIM);
  while (node.running) {
    const check = await client.checkState(CHECKING).catch(unlessItMayPass);
    if (check === undefined) continue;
    expect(check.agree).toBe(true);
    if (check.nodes.every(({ checksum }) => checksum !== undefined)) return true;
  }
  return false;
}

/** Ignores transient errors: a busy machine may delay an election or the entry to be compared. */
function unlessItMayPass(error: unknown): undefined {
  const mayPass =
    error instanceof RaftdError && (error.retryable || error.class === 'indeterminate');
  if (!mayPass) throw error;
}

/** Writes large values, so that the nodes take snapshots and a stopped node needs one. */
async function write(count: number): Promise<void> {
  for (let at = 0; at < count; at += 1) await client.put(`key/${at % 16}`, 'x'.repeat(65_536));
}
