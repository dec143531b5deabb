import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Coordinator, tokenBaseAt } from '@raftd/coordinator';
import { commandCodec, snapshotCodec } from '@raftd/protocol';
import type { NodeId, Term } from '@raftd/raft';
import { openLevelStorage } from '@raftd/storage';
import { afterAll, describe, expect, it } from 'vitest';
import { resetForNewCluster, seedNewCluster } from '../src/cluster/new-cluster.js';
import { inspectDirectory } from '../src/cluster/known.js';
import { NOTHING_KNOWN } from '../src/cluster/recovery-rules.js';
import { addRecovery, recoveryOf, readMarker, writeMarker } from '../src/cluster/markers.js';

const scratch = mkdtempSync(join(tmpdir(), 'raftd-new-cluster-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Returns a state machine that was initialized at the wall time `wallTimeMs`. */
function machineBegunAt(wallTimeMs: number): Coordinator {
  const machine = new Coordinator({ codec: commandCodec, snapshotCodec });
  for (const payload of machine.due(0, wallTimeMs)) machine.apply(1, 0, payload);
  return machine;
}

/** What a new data directory knows. */
const EMPTY = [];
const YEAR_MS = 365 * 24 * 60 * 60 * 1000;

describe('the tokens of a recovered cluster', () => {
  it("start at the clock's token base, above any token granted since the state was saved", () => {
    const before = Date.now();
    const base = resetForNewCluster(machineBegunAt(before - YEAR_MS), EMPTY, undefined);
    expect(base).toBeGreaterThanOrEqual(tokenBaseAt(before));
  });

  it('start above a given token if that is higher', () => {
    const above = tokenBaseAt(Date.now() + YEAR_MS);
    expect(resetForNewCluster(machineBegunAt(Date.now() - YEAR_MS), EMPTY, above)).toBe(above);
    expect(resetForNewCluster(machineBegunAt(Date.now() - YEAR_MS), EMPTY, 7n)).toBeGreaterThan(7n);
  });

  it('are refused with advice if the clock is behind them', () => {
    const machine = machineBegunAt(Date.now() + YEAR_MS);
    expect(() => resetForNewCluster(machine, EMPTY, undefined)).toThrow(
      /correct the clock.*--fence-above/,
    );
  });

  it('are refused if they start so high that the cluster could run out', () => {
    const machine = machineBegunAt(Date.now() - YEAR_MS);
    expect(() => resetForNewCluster(machine, EMPTY, (1n << 53n) - 1n)).toThrow(
      /below 9\d+, to leave room.*a lower value for --fence-above/,
    );
  });

  it('are refused without advice about the clock if the cluster was never initialized', () => {
    const machine = new Coordinator({ codec: commandCodec, snapshotCodec });
    expect(() => resetForNewCluster(machine, EMPTY, undefined)).toThrow(/no state to recover$/);
  });

  it('start above the base and grants of a recovery that an older release recorded', async () => {
    const directory = join(scratch, 'raised');
    const base = tokenBaseAt(Date.now() + YEAR_MS);
    const atMs = Date.now() - 60_000;
    const beginning = { cluster: 'c', by: 'restore', tokenBase: base.toString(), atMs } as const;
    addRecovery(directory, beginning);
    const { clusters } = await inspectDirectory(directory);
    const next = resetForNewCluster(machineBegunAt(Date.now() - YEAR_MS), clusters, undefined);
    expect(next).toBeGreaterThanOrEqual(base + 60_000n * 4096n);
  });
});

describe('the directory of a new cluster', () => {
  it('holds the state and belongs to a single-node cluster with a new id', async () => {
    const ids = new Set<string>();
    for (let time = 1; time <= 2; time += 1) {
      const machine = machineBegunAt(Date.now() - YEAR_MS);
      const directory = join(scratch, 'n1');
      const nodeId = 'n1' as NodeId;
      const member = { id: nodeId, address: 'a:1' };
      const term = 3 as Term;
      const how = { by: 'restore', tokenBase: 1n, known: NOTHING_KNOWN, peers: [] } as const;
      const identity = await seedNewCluster({ directory, member, machine, term, ...how });
      const storage = await openLevelStorage({ directory, nodeId, incarnation: () => 'new' });
      await new Promise<void>((resolve) => storage.store.close(resolve));
      const { cluster, start, incarnation } = storage.loaded;
      expect(cluster).toEqual(identity);
      expect(identity.members).toEqual([{ id: 'n1', incarnation }]);
      expect(start?.snapshot).toMatchObject({ index: 1, term: 3, configurationIndex: 0 });
      expect(recoveryOf(directory, identity.clusterId)).toMatchObject({ by: 'restore' });
      ids.add(identity.clusterId);
    }
    expect(ids.size).toBe(2);
  });
});

describe('a failed attempt to create a new cluster', () => {
  it('leaves the previous cluster in the directory', async () => {
    const directory = join(scratch, 'refused');
    const nodeId = 'n1' as NodeId;
    const options = () => ({
      directory,
      member: { id: nodeId, address: 'a:1' },
      machine: machineBegunAt(Date.now() - YEAR_MS),
      term: 3 as Term,
      by: 'restore' as const,
      tokenBase: 1n,
      known: NOTHING_KNOWN,
      peers: [],
    });
    const { clusterId } = await seedNewCluster(options());
    const onPart = (): never => {
      throw new Error('the disk is full');
    };
    for (let attempt = 1; attempt <= 10; attempt += 1) {
      await expect(seedNewCluster({ ...options(), onPart })).rejects.toThrow(/disk is full/);
    }
    expect(recoveryOf(directory, clusterId)).toBeDefined();
  });
});

describe('recovery markers', () => {
  it('are read back as written, and undefined if missing', () => {
    const directory = join(scratch, 'notes');
    expect(readMarker(directory, 'join')).toBeUndefined();
    writeMarker(directory, 'join', { endpoints: 'a:1' });
    writeMarker(directory, 'join', { endpoints: 'b:1' });
    expect(readMarker(directory, 'join')).toEqual({ endpoints: 'b:1' });
  });

  it('are refused with their name after a bit flip or truncation', () => {
    const directory = join(scratch, 'damaged');
    const path = join(directory, 'begun.json');
    writeMarker(directory, 'begun', { beginnings: [] });
    const whole = readFileSync(path);
    // Damage each byte except the final newline.
    for (let at = 0; at < whole.length - 1; at += 1) {
      const flipped = Buffer.from(whole);
      flipped[at] = (flipped[at] ?? 0) ^ (1 << (at % 8));
      for (const harmed of [flipped, whole.subarray(0, at)]) {
        writeFileSync(path, harmed);
        expect(() => readMarker(directory, 'begun')).toThrow(/begun\.json is damaged.*--rejoin/);
      }
    }
  });
});
