import { type CommandCodec, Coordinator } from '@raftd/coordinator';
import { snapshotCodec } from '@raftd/protocol';
import { expect, test } from 'vitest';
import { runEtcd } from './run-etcd.js';

const SEED = Number(process.env['RAFTD_SEED'] ?? 1);

test('gateway commands match the model across faults and a feature level upgrade', () => {
  const seen = new Set([0, 1, 2, SEED + 2].flatMap((seed) => [...runEtcd(seed, 1_500)]));
  const expected = [
    ...['etcd-txn', 'etcd-enable', 'etcd-compact', 'etcd-advance', 'lease-release'].flatMap(
      (type) => [`${type} ok`, `${type} FEATURE_UNAVAILABLE`],
    ),
    ...['etcd-txn', 'etcd-read', 'etcd-compact', 'etcd-advance', 'lease-release'].map(
      (type) => `${type} INVALID_ARGUMENT`,
    ),
    ...['GUARD_REQUIRED', 'LEASE_NOT_FOUND', 'LIMIT_EXCEEDED', 'CAPACITY_REACHED'].map(
      (code) => `etcd-txn ${code}`,
    ),
    'etcd-read ok',
    'etcd-read paged',
  ];
  expect(expected.filter((outcome) => !seen.has(outcome))).toEqual([]);
});

test('the model detects a machine that returns current keys for a past revision', () => {
  class WithoutHistory extends Coordinator {
    override query(query: Parameters<Coordinator['query']>[0]) {
      return super.query(query, { changesAfter: () => [] });
    }
  }
  const createMachine = (codec: CommandCodec) => new WithoutHistory({ codec, snapshotCodec });
  expect(() => runEtcd(1, 1_500, { createMachine })).toThrow(/a read at revision/);
});
