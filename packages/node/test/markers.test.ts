import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { addRecovery, supersededBy } from '../src/cluster/markers.js';

test('a cluster supersedes all the clusters it replaced, but not those of a failed attempt', () => {
  const directory = mkdtempSync(join(tmpdir(), 'raftd-notes-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const begin = (cluster: string, supersedes?: string): void => {
    addRecovery(directory, {
      cluster,
      by: 'force-new-cluster',
      tokenBase: '1',
      atMs: 1,
      supersedes,
    });
  };
  begin('older version');
  begin('second', 'first');
  begin('third', 'second');
  begin('never finished', 'third');
  expect(supersededBy(directory, 'third')).toEqual([
    { clusterId: 'first', atMs: 1 },
    { clusterId: 'older version', atMs: 1 },
    { clusterId: 'second', atMs: 1 },
  ]);
  expect(supersededBy(directory, 'first')).toEqual([]);
  expect(supersededBy(directory, 'older version')).toEqual([]);
  expect(supersededBy(directory, undefined)).toEqual([]);
});
