import {
  type CampaignId,
  type Coordinator,
  FEATURE_LEVEL,
  type FencingToken,
  type HandOver,
  type Query,
  type Settings,
} from '@raftd/coordinator';
import { isSameContent } from '../../src/checkers/history/same-content.js';
import { InvariantBroken } from '../../src/checkers/invariants/invariant.js';
import { FuzzClient } from '../../src/harnesses/machines/fuzz-client.js';
import {
  injectFault,
  MachineCluster,
  type MachineClusterOptions,
  recover,
  randomMachine,
} from '../../src/harnesses/machines/machine-cluster.js';
import { Rng, type Weighted } from '../../src/kernel/random.js';
import { RangePager } from './range-pager.js';

/** Limits small enough that random commands reach all of them. */
export const SMALL_SETTINGS: Settings = {
  keysPerEntryMax: 3,
  keysPerLeaseMax: 1,
  leasesMax: 4,
  leaseTtlMinMs: 5,
  leaseTtlMaxMs: 2_000,
  electionsMax: 3,
  candidatesPerElectionMax: 2,
  fencesMax: 2,
  sessionsMax: 8,
  sessionTtlMs: 600,
  sessionWindow: 6,
  sessionReplyBytesMax: 250,
  withdrawalsPerLeaseMax: 4,
  txnReplyBytesMax: 130,
};

const DAY_MS = 24 * 60 * 60 * 1_000;
/** Larger than any valid token. */
const TOO_HIGH = (1n << 53n) as FencingToken;

type Step = 'strange' | 'due' | 'pages' | 'ask' | 'harm' | 'recover';

const STEPS: readonly Weighted<Step>[] = [
  [60, 'strange'],
  [14, 'due'],
  [10, 'pages'],
  [6, 'ask'],
  [2, 'harm'],
  [4, 'recover'],
];

/**
 * Time between entries: usually short, but sometimes enough to expire leases, sessions or
 * elections.
 */
const PAUSES_MS: readonly Weighted<number>[] = [
  [30, 0],
  [60, 2],
  [20, 20],
  [1, 300],
  [0.3, DAY_MS],
];

/** Stored logs have entries of the lower feature levels. */
const LEVELS: readonly Weighted<number>[] = [
  [1, 1],
  [5, FEATURE_LEVEL],
];

export interface MachineRun {
  readonly cluster: MachineCluster;
  readonly pages: RangePager['seen'];
}

/** Runs random commands and node failures. Throws at the first violation. */
export function runMachines(
  seed: number,
  steps: number,
  options: Partial<MachineClusterOptions> = {},
): MachineRun {
  const rng = new Rng(seed, 'machines');
  const cluster = new MachineCluster({
    profile: { seed },
    settings: SMALL_SETTINGS,
    ...options,
  });
  cluster.advanceUntilLeader();
  initialize(cluster, rng.weighted(LEVELS));
  const client = new FuzzClient(new Rng(seed, 'strange-client'), {
    get clusterTimeMs(): number {
      return cluster.lastStampMs;
    },
    tokenOf: (election) => cluster.rules.tokenOf(election),
  });
  const turner = new RangePager(new Rng(seed, 'page-turner'));
  for (let step = 0; step < steps; step += 1) {
    takeStep(rng, cluster, client, turner);
    cluster.world.advance(rng.skewed(0, 12));
  }
  recover(cluster);
  return { cluster, pages: turner.seen };
}

/** Also tries an invalid token base and a repeated initialization. */
function initialize(cluster: MachineCluster, featureLevel: number): void {
  const command = { type: 'initialize', settings: SMALL_SETTINGS, featureLevel } as const;
  for (const tokenBase of [TOO_HIGH, 0n, 0n] as FencingToken[]) {
    cluster.propose({ stamp: undefined, command: { ...command, tokenBase } });
  }
  cluster.world.advance(100);
}

function takeStep(rng: Rng, cluster: MachineCluster, client: FuzzClient, turner: RangePager): void {
  const pauseMs = rng.weighted(PAUSES_MS);
  switch (rng.weighted(STEPS)) {
    case 'strange':
      cluster.propose(client.next(), pauseMs);
      return;
    case 'due':
      cluster.proposeDue(pauseMs, cluster.lastStampMs + (rng.percent(5) ? 3_000 : 0));
      return;
    case 'pages':
      turnPages(rng, turner, randomMachine(rng, cluster));
      return;
    case 'ask':
      askStrangely(rng, randomMachine(rng, cluster));
      return;
    case 'harm':
      injectFault(rng, cluster);
      return;
    case 'recover':
      recover(cluster);
  }
}

function turnPages(rng: Rng, turner: RangePager, machine: Coordinator): void {
  turner.open(machine);
  turner.turn();
  if (rng.percent(30)) turner.turn(machine);
  if (rng.percent(20)) turner.makeUp(machine);
}

/** Checks that list and campaign queries agree with the full state. */
function askStrangely(rng: Rng, machine: Coordinator): void {
  const limit = rng.pick([1, 2, 0, -1, Number.NaN]);
  askForPart(machine, { type: 'lease-list', limit });
  askForPart(machine, { type: 'election-list', prefix: rng.pick(['', 'e2', 'z']), limit });
  const election = `e${rng.whole(0, 4)}`;
  askForHistory(machine, election, limit);
  const campaignId = `c${rng.whole(1, 16)}` as CampaignId;
  const expected = placeOf(machine, election, campaignId);
  const answer = machine.query({ type: 'campaign-show', election, campaignId });
  const told = answer.type === 'campaign-show' ? answer.state : undefined;
  const place = told?.state === 'queued' ? told.position : told?.state;
  if (place === expected) return;
  throw new InvariantBroken('C1', `${campaignId} is ${place} in ${election}, not ${expected}`);
}

/** Checks that a limited history has the latest leader changes, and that tokens increase (L1). */
function askForHistory(machine: Coordinator, election: string, limit: number): void {
  const whole = handOversOf(machine, election, 1_000);
  const part = handOversOf(machine, election, limit);
  const count = limit > 0 ? Math.min(limit, whole.length) : whole.length;
  if (!isSameContent(part, whole.slice(whole.length - count))) {
    throw new InvariantBroken('C1', `the last ${limit} leader changes of ${election} are wrong`);
  }
  let before = 0n;
  for (const { to } of whole) {
    if (to === undefined) continue;
    if (to.token <= before) throw new InvariantBroken('L1', `token ${to.token} after ${before}`);
    before = to.token;
  }
}

function handOversOf(machine: Coordinator, election: string, limit: number): readonly HandOver[] {
  const answer = machine.query({ type: 'election-history', election, limit });
  return answer.type === 'election-history' ? (answer.history?.handOvers ?? []) : [];
}

type ListQuery = Extract<Query, { readonly type: 'lease-list' | 'election-list' }>;

function askForPart(machine: Coordinator, query: ListQuery): void {
  const whole = itemsOf(machine, { ...query, limit: 1_000 });
  const part = itemsOf(machine, query);
  const count = query.limit > 0 ? Math.min(query.limit, whole.items.length) : whole.items.length;
  const isPart =
    isSameContent(part.items, whole.items.slice(0, count)) &&
    part.more === count < whole.items.length;
  if (!isPart)
    throw new InvariantBroken(
      'C1',
      `a ${query.type} with limit ${query.limit} does not match the full result`,
    );
}

function itemsOf(
  machine: Coordinator,
  query: ListQuery,
): { readonly items: readonly unknown[]; readonly more: boolean } {
  const answer = machine.query(query);
  if (answer.type === 'lease-list') return { items: answer.leases, more: answer.more };
  if (answer.type === 'election-list') return { items: answer.elections, more: answer.more };
  throw new Error(`a ${query.type} query returned ${answer.type}`);
}

/** Returns a campaign's queue position or state according to the full election record. */
function placeOf(
  machine: Coordinator,
  election: string,
  campaignId: CampaignId,
): number | 'granted' | 'absent' {
  const shown = machine.query({ type: 'election-show', election });
  const record = shown.type === 'election-show' ? shown.election : undefined;
  if (record?.holders.some(({ holder }) => holder === campaignId) === true) return 'granted';
  return record?.queue.find((queued) => queued.campaignId === campaignId)?.position ?? 'absent';
}
