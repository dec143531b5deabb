import type { CallOptions, ReadOptions } from '@raftd/client';
import { byteString } from '@raftd/protocol';
import type { Answer, SeenElection, SeenLease } from '../../storm/events.js';
import type { Outcome } from '../call-log.js';
import { electionName } from '../names.js';
import type { Worker } from '../worker.js';

type Client = Worker['client'];
type Shown<Record> = Promise<Outcome<Record>>;
type ElectionRecord = Awaited<ReturnType<Client['listElections']>>['elections'][number];
type LeaseRecord = Awaited<ReturnType<Client['listLeases']>>['leases'][number];
type Elections = Awaited<ReturnType<Client['listElections']>>;
type Leases = Awaited<ReturnType<Client['listLeases']>>;

export interface QueryOptions extends CallOptions {
  /** Reads any node's local state. */
  readonly stale: boolean;
}

/** A small page size, so that lists span several pages. */
const LIMIT = 2;

export function queryElection(
  worker: Worker,
  number: number,
  options: QueryOptions,
): Shown<ElectionRecord | undefined> {
  const election = electionName(number);
  const { stale } = options;
  return worker.callLog.record(
    () => ({ type: 'look', at: { type: 'election', election }, stale }),
    () => worker.client.election(election).show(readOptions(options)),
    (record) => elections({ elections: [record ?? nothingAt(election)], more: false }),
  );
}

export function queryElections(worker: Worker, options: QueryOptions): Shown<Elections> {
  const { stale } = options;
  return worker.callLog.record(
    () => ({ type: 'look', at: { type: 'elections' }, stale }),
    () => worker.client.listElections({ ...readOptions(options), limit: LIMIT }),
    elections,
  );
}

export function queryLease(
  worker: Worker,
  lease: string,
  options: QueryOptions,
): Shown<LeaseRecord | undefined> {
  const { stale } = options;
  return worker.callLog.record(
    () => ({ type: 'look', at: { type: 'lease', lease }, stale }),
    () => worker.client.showLease(lease, readOptions(options)),
    (record) => leases({ leases: record === undefined ? [] : [record], more: false }),
  );
}

export function queryLeases(worker: Worker, options: QueryOptions): Shown<Leases> {
  const { stale } = options;
  return worker.callLog.record(
    () => ({ type: 'look', at: { type: 'leases' }, stale }),
    () => worker.client.listLeases({ ...readOptions(options), limit: LIMIT }),
    leases,
  );
}

function readOptions({ stale, ...options }: QueryOptions): ReadOptions {
  return { ...options, consistency: stale ? 'stale' : 'linearizable' };
}

function nothingAt(election: string): ElectionRecord {
  const settings = { permits: 0, lockDelayMs: 0, prefixes: [] };
  const nobody = { leader: undefined, holders: [], queue: [] };
  return { election, ...nobody, paused: false, settings };
}

function elections({ elections: shown, more }: Elections): Answer {
  return { type: 'elections', elections: shown.map(seenElection), more };
}

function leases({ leases: shown, more }: Leases): Answer {
  return { type: 'leases', leases: shown.map(seenLease), more };
}

function seenElection(record: ElectionRecord): SeenElection {
  const { election, leader, paused } = record;
  return {
    election,
    leader: leader && { ...leader, metadata: byteString(leader.metadata) },
    holders: record.holders.map(({ token, ending }) => ({ token, ending })),
    queue: record.queue.map(({ campaignId }) => campaignId),
    paused,
  };
}

function seenLease({ lease, ttlMs, remainingMs, attempt, ending, grants }: LeaseRecord): SeenLease {
  const leading = grants.map(({ campaignId }) => campaignId);
  return { lease, ttlMs, remainingMs, attempt, ending, grants: leading };
}
