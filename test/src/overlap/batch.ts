import { setTimeout as pause } from 'node:timers/promises';

import { type Client, connect } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';

import type { Random } from '../random.js';
import { Contender } from './contender.js';
import { type HandOver, handOverOf, type Strike } from './evidence.js';
import { type FaultName, FAULTS } from './faults.js';
import { Uplink } from './uplink.js';
import { Witness } from './witness.js';

export interface BatchOptions {
  readonly fault: FaultName;
  /** The number of concurrent elections. One worker leads all of them, and another waits. */
  readonly elections: number;
  readonly random: Random;
  /** Planted bug: the old leader never notices that it lost leadership. */
  readonly isBlind?: boolean;
  /** The leases' grace period. Default: none. */
  readonly graceMs?: number;
}

/** Different TTLs, so that the leases do not all expire at once. */
const TTLS_MS = [2_500, 3_000, 3_500, 4_000];
const STRIKE_MS = { min: 2_000, max: 4_500 };
const AWAKE_MS_MAX = 1_000;
const REFUSED_WITHIN_MS = 30_000;

let batches = 0;

/**
 * Injects a fault into the leading worker and waits for a successor in every election. The fault
 * ends near the lease expiry, when an overlap is most likely.
 */
export async function strikeLeader(
  cluster: LocalCluster,
  { fault, elections: count, random, isBlind = false, graceMs }: BatchOptions,
): Promise<readonly HandOver[]> {
  batches += 1;
  const batch = `batch-${batches}`;
  const elections = Array.from({ length: count }, (_, at) => `${batch}/${at + 1}`);
  const { endpoints } = cluster;
  await using client = await connect(endpoints);
  await using witness = new Witness(client, batch, elections);
  using uplink = await Uplink.open(cluster.ids.map((id) => cluster.address(id)));
  const { routes } = uplink;
  await using first = await Contender.start({ name: 'first', endpoints, routes, isBlind });
  await using second = await Contender.start({ name: 'second', endpoints });

  const hasBody = fault === 'crashed';
  for (const election of elections) first.stand(election, random.pick(TTLS_MS), graceMs, hasBody);
  await until(() => elections.every((election) => witness.leadersOf(election) > 0));
  for (const election of elections) second.stand(election, random.pick(TTLS_MS), graceMs);
  await inLine(client, 'second', elections);
  const strikes: Strike[] = [];
  const isReplaced = (): boolean => elections.every((election) => witness.leadersOf(election) > 1);
  while (!isReplaced()) {
    const lastsMs = STRIKE_MS.min + random.below(STRIKE_MS.max - STRIKE_MS.min);
    strikes.push(await FAULTS[fault]({ contender: first, uplink, random, lastsMs }));
    if (strikes.at(-1)?.isFatal === true) await until(isReplaced);
    await pause(random.below(AWAKE_MS_MAX));
  }
  const reports = [await first.report(REFUSED_WITHIN_MS), await second.report(0)];
  await witness.catchUp();
  const holds = reports.flatMap((report) => report.holds);
  const refusals = reports.flatMap((report) => report.refusals);
  const evidence = { holds, refusals, committed: witness.committed, strikes };
  return elections.flatMap((election) => handOverOf(election, evidence) ?? []);
}

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await pause(20);
}

/** Waits until this candidate is queued in each election or, on a slow machine, already leads. */
async function inLine(client: Client, name: string, elections: readonly string[]): Promise<void> {
  for (const election of elections) {
    for (let isThere = false; !isThere; await pause(20)) {
      const record = await client.election(election).show();
      const candidates = [record?.leader, ...(record?.queue ?? [])];
      isThere = candidates.some((one) => one?.candidate === name);
    }
  }
}
