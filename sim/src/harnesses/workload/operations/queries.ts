import type { CallOptions, ReadOptions } from '@raftd/client';
import { byteString } from '@raftd/protocol';
import type { Answer, SeenElection, SeenLease } from '../../storm/events.js';
import type { ClientOperation } from '../../storm/plan.js';
import { electionName, uncheckedKeyName } from '../names.js';
import { callOptions, type Outcome, type Worker } from '../worker.js';

type ShowElection = Extract<ClientOperation, { readonly type: 'show-election' }>;

/** The percentage of queries that are sent as stale (not linearizable) reads. */
const STALE_PERCENT = 15;

/**
 * Usually queries one election. Sometimes it lists elections or leases, asks for the status, or
 * connects a short-lived client instead.
 */
export async function showElection(worker: Worker, operation: ShowElection): Promise<void> {
  const { client, callLog, rng } = worker;
  const drawn = Math.floor(rng.next() * 10);
  const stale = rng.percent(STALE_PERCENT);
  switch (drawn) {
    case 0:
      await queryElections(worker, { ...callOptions(worker), stale });
      return;
    case 1: {
      const listed = await queryLeases(worker, { stale });
      const lease = listed.ok ? listed.value.leases[0]?.lease : undefined;
      if (lease !== undefined) await queryLease(worker, lease, { stale });
      return;
    }
    case 2:
      await callLog.other('status', () => client.status({ timeoutMs: 1_000 }));
      return;
    case 3:
      return visit(worker);
    default:
      await queryElection(worker, operation.election, { ...callOptions(worker), stale });
  }
}

type Client = Worker['client'];
type Shown<Record> = Promise<Outcome<Record>>;
type ElectionRecord = Awaited<ReturnType<Client['listElections']>>['elections'][number];
type LeaseRecord = Awaited<ReturnType<Client['listLeases']>>['leases'][number];
type Elections = Awaited<ReturnType<Client['listElections']>>;
type Leases = Awaited<ReturnType<Client['listLeases']>>;

interface QueryOptions extends CallOptions {
  /** Whether any node may answer from its local state, which may be out of date. */
  readonly stale: boolean;
}

/** A small page size, so that lists span several pages. */
const LIMIT = 2;

/** Queries the election with this number, and records the call. */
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

function queryElections(worker: Worker, options: QueryOptions): Shown<Elections> {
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

function queryLeases(worker: Worker, options: QueryOptions): Shown<Leases> {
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

/** Connects a new client, writes one key, and closes the client's session cleanly. */
async function visit(worker: Worker): Promise<void> {
  const { callLog } = worker;
  const connected = await callLog.other('connect', () => worker.connect());
  if (!connected.ok) return;
  const visitor = connected.value;
  await callLog.other('visit', async (operation) => {
    await visitor.put(uncheckedKeyName(0), String(operation), { timeoutMs: 2_000 });
  });
  await visitor.close();
}
