import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, it } from 'vitest';
import type { Entry, LogIndex, LogPosition, LogStart, LogWrite, NodeId, Term } from '@raftd/raft';
import type { LoadedStore, LogStore } from '@raftd/storage';
import { openLevelStorage } from '@raftd/storage';

const root = mkdtempSync(join(tmpdir(), 'raftd-kill-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

/**
 * Appends the writes listed in a file, starting at a given one, and prints the number of each once
 * it is acknowledged. If a write starts the log at a snapshot, the script creates that snapshot
 * first. It uses the built package and runs in a separate process until it is killed.
 */
const APPENDER = `
import { readFileSync, writeSync } from 'node:fs';
import { openLevelStorage } from '@raftd/storage';
const [directory, file, first] = process.argv.slice(1);
const writes = JSON.parse(readFileSync(file, 'utf8'), (key, value) =>
  key === 'payload' ? Buffer.from(value) : value);
const { store } = await openLevelStorage({ directory, nodeId: 'n1', incarnation: () => 'i' });
const check = (then) => (error) => {
  if (error !== undefined) throw error;
  then();
};
const take = (snapshot, then) => {
  const writer = store.snapshots.create(snapshot);
  const part = Buffer.from('state at ' + snapshot.index);
  writer.write(part, check(() => writer.finish(check(then))));
};
const append = (step) => {
  store.append(writes[step], check(() => {
    writeSync(1, step + '\\n');
    next(step + 1);
  }));
};
const next = (step) => {
  if (step === writes.length) return;
  if (writes[step].start === undefined) append(step);
  else take(writes[step].start.snapshot, () => append(step));
};
next(Number(first));
`;

const KILLS = 8;
/** More writes than all runs together can complete. */
const STEPS = 1800;

it('a store keeps all acknowledged writes after kill -9 during a write', async () => {
  const writes = makeWrites();
  const directory = join(root, 'data');
  const file = join(root, 'writes.json');
  writeFileSync(file, JSON.stringify(writes, payloadAsText));
  let done = 0;
  for (let kill = 1; kill <= KILLS; kill += 1) {
    const acknowledged = await appendAndKill(directory, file, done, 20 + 37 * kill);
    expect(acknowledged).toBeGreaterThan(done);
    const { loaded, state } = await load(directory);
    // `promiseMs` counts the writes. All acknowledged ones must be stored, plus at most one more.
    const landed = loaded.hardState.promiseMs;
    expect(landed).toBeGreaterThanOrEqual(acknowledged);
    expect(landed).toBeLessThanOrEqual(acknowledged + 1);
    expect(loaded.hardState).toEqual(writes[landed - 1]?.hardState);
    const start = writes.slice(0, landed).findLast((write) => write.start !== undefined)?.start;
    expect(loaded.start).toEqual(start);
    expect(state).toBe(start && `state at ${start.snapshot.index}`);
    const log = logAfter(writes.slice(0, landed)).slice(start?.base.index ?? 0);
    expect(loaded.entries.map(describeEntry)).toEqual(log);
    done = landed;
  }
});

/** Runs the appender starting at write `first`, and kills it after `count` acknowledgements. */
function appendAndKill(
  directory: string,
  file: string,
  first: number,
  count: number,
): Promise<number> {
  return new Promise((resolve, reject) => {
    const argv = ['--input-type=module', '-e', APPENDER, directory, file, String(first)];
    const child = spawn(process.execPath, argv, {
      cwd: join(import.meta.dirname, '../..'),
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let acknowledged = first;
    createInterface({ input: child.stdout }).on('line', (line) => {
      acknowledged = Number(line) + 1;
      if (acknowledged === first + count) child.kill('SIGKILL');
    });
    child.on('error', reject);
    child.on('close', (code, signal) => {
      if (signal === 'SIGKILL') resolve(acknowledged);
      else reject(new Error(`the appender exited unexpectedly with code ${code}`));
    });
  });
}

/** Returns the stored state and the only part of the snapshot at which the log starts. */
async function load(
  directory: string,
): Promise<{ readonly loaded: LoadedStore; readonly state: string | undefined }> {
  const nodeId = 'n1' as NodeId;
  const { store, loaded } = await openLevelStorage({ directory, nodeId, incarnation: () => 'i' });
  const state = loaded.start && (await readState(store, loaded.start.snapshot));
  await new Promise<void>((resolve) => store.close(resolve));
  return { loaded, state };
}

function readState(store: LogStore, position: LogPosition): Promise<string> {
  return new Promise((resolve, reject) => {
    store.snapshots.open(position, (error, reader) => {
      if (reader === undefined) return reject(error ?? new Error('no snapshot'));
      reader.next((failure, part) => {
        if (part === undefined) reject(failure);
        else resolve(Buffer.from(part).toString());
      });
    });
  });
}

/**
 * Every seventh write starts a new term and replaces the last entries. The others append entries,
 * and some of them also compact the log at an index that no later write replaces.
 */
function makeWrites(): readonly LogWrite[] {
  const writes: LogWrite[] = [];
  /** The term of each entry in the current log, by index. */
  const terms: number[] = [0];
  let last = 0;
  for (let step = 0; step < STEPS; step += 1) {
    const term = 1 + Math.floor(step / 7);
    const isNewTerm = step % 7 === 0;
    const from = isNewTerm ? Math.max(1, last - 8) : last + 1;
    const start = step % 14 === 3 && last > 60 ? startAt(last - 40, terms) : undefined;
    const entries: Entry[] = [];
    for (let at = 0; at <= step % 5; at += 1) entries.push(makeEntry(from + at, term));
    terms.length = from;
    for (const entry of entries) terms.push(entry.term);
    last = from + entries.length - 1;
    writes.push({
      hardState: { term: term as Term, votedFor: 'n1' as NodeId, promiseMs: step + 1 },
      truncateFrom: isNewTerm ? (from as LogIndex) : undefined,
      start,
      entries,
      lastIndex: last as LogIndex,
      lastTerm: term as Term,
    });
  }
  return writes;
}

/** The log starts ten entries before the snapshot's last index. */
function startAt(index: number, terms: readonly number[]): LogStart {
  const at = (place: number): LogPosition => ({
    index: place as LogIndex,
    term: terms[place] as Term,
  });
  const configuration = { members: [] };
  const configurationIndex = 0 as LogIndex;
  const snapshot = { ...at(index), clusterTimeMs: index, configuration, configurationIndex };
  return { snapshot, base: at(index - 10) };
}

function logAfter(writes: readonly LogWrite[]): readonly string[] {
  const log: string[] = [];
  for (const { truncateFrom, entries } of writes) {
    if (truncateFrom !== undefined) log.length = truncateFrom - 1;
    log.push(...entries.map(describeEntry));
  }
  return log;
}

function makeEntry(index: number, term: number): Entry {
  const payload = new Uint8Array(Buffer.from(`${index} of ${term} `.repeat(1 + (index % 30))));
  return {
    index: index as LogIndex,
    term: term as Term,
    kind: 'command',
    clusterTimeMs: index,
    payload,
  };
}

function payloadAsText(key: string, value: unknown): unknown {
  return key === 'payload' ? Buffer.from(value as Uint8Array).toString() : value;
}

function describeEntry(entry: Entry): string {
  return `${entry.index}/${entry.term} ${Buffer.from(entry.payload).toString()}`;
}
