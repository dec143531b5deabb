import type { LogIndex, Snapshot, Term } from '@raftd/raft';
import { natural, row } from '../wire/fields.js';
import { packConfiguration, readConfiguration } from './members.js';

/** Validates a decoded value as a log index. */
export function index(value: unknown, field: string): LogIndex {
  return natural(value, field) as LogIndex;
}

/** Validates a decoded value as a Raft term. */
export function termOf(value: unknown, field: string): Term {
  return natural(value, field) as Term;
}

export function packSnapshot(snapshot: Snapshot): readonly unknown[] {
  const { index, term, clusterTimeMs, configuration, configurationIndex } = snapshot;
  return [index, term, clusterTimeMs, configurationIndex, packConfiguration(configuration)];
}

export function readSnapshot(value: unknown): Snapshot {
  const fields = row(value, 'snapshot', 5);
  return {
    index: index(fields[0], 'index'),
    term: termOf(fields[1], 'term'),
    clusterTimeMs: natural(fields[2], 'clusterTimeMs'),
    configurationIndex: index(fields[3], 'configurationIndex'),
    configuration: readConfiguration(fields[4]),
  };
}
