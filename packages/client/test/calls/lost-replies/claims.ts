import type { Client, ElectionRecord, PastLeader } from '../../../src/index.js';

/** The outcome of a command as its client saw it. */
export type Outcome = 'acknowledged' | 'unknown' | 'rejected';

/**
 * A write to a unique key (`receipt`). That key's version shows how often the write was applied.
 */
export interface Write {
  readonly receipt: string;
  /**
   * A key that the same transaction also writes. Each write increments the key's version, so the
   * version serves as a counter.
   */
  readonly counter: string | undefined;
  readonly outcome: Outcome;
}

/** A campaign. `token` is undefined while it is queued. */
export interface Campaign {
  readonly election: string;
  readonly candidate: string;
  readonly token: bigint | undefined;
}

export interface Claims {
  readonly writes: readonly Write[];
  /** Every campaign that a client was told it had won. */
  readonly wins: readonly Campaign[];
  /** The campaigns that, according to the clients, are still waiting or leading. */
  readonly standing: readonly Campaign[];
}

/** The state read from the cluster. */
export interface Findings {
  readonly versions: ReadonlyMap<string, number>;
  readonly elections: readonly ElectionRecord[];
  /** Every leadership in the elections' histories, in any order. */
  readonly grants: readonly PastLeader[];
}

export async function findingsOf(client: Client, elections: readonly string[]): Promise<Findings> {
  const records: ElectionRecord[] = [];
  const grants: PastLeader[] = [];
  for (const name of elections) {
    const record = await client.election(name).show();
    if (record !== undefined) records.push(record);
    const history = await client.election(name).history();
    if (history?.more === true) throw new Error(`the history of ${name} is truncated`);
    grants.push(...(history?.handOvers ?? []).flatMap(({ to }) => to ?? []));
  }
  const { records: keys } = await client.rangeAll({ start: '' });
  const versions = new Map(keys.map(({ keyText, version }) => [keyText, version]));
  return { versions, elections: records, grants };
}

/**
 * Lists the differences between what the clients were told (`claims`) and the cluster's state
 * (`findings`), such as commands applied twice and orphaned campaigns.
 */
export function contradictions(claims: Claims, findings: Findings): readonly string[] {
  return [
    ...claims.writes.flatMap((write) => wrongReceipt(write, findings)),
    ...wrongCounters(claims, findings),
    ...wrongElections(claims, findings),
    ...wrongGrants(claims, findings),
  ];
}

function wrongReceipt({ receipt, outcome }: Write, { versions }: Findings): readonly string[] {
  const version = versions.get(receipt) ?? 0;
  const fits = { acknowledged: version === 1, unknown: version <= 1, rejected: version === 0 };
  return fits[outcome] ? [] : [`${receipt} is ${outcome} and was applied ${version} times`];
}

/**
 * Checks that each counter key's version equals the number of applied writes to that key. A write
 * was applied if its receipt key exists.
 */
function wrongCounters({ writes }: Claims, { versions }: Findings): readonly string[] {
  const expected = new Map<string, number>();
  for (const { counter, receipt } of writes) {
    if (counter === undefined || !versions.has(receipt)) continue;
    expected.set(counter, (expected.get(counter) ?? 0) + 1);
  }
  return [...expected]
    .filter(([counter, count]) => versions.get(counter) !== count)
    .map(([counter, count]) => `${counter} is ${versions.get(counter)}, not ${count}`);
}

function wrongElections({ standing }: Claims, { elections }: Findings): readonly string[] {
  const said = standing.map(describeCampaign);
  const found = elections.flatMap(({ election, leader, queue }) => [
    ...(leader === undefined ? [] : [describeCampaign(leader)]),
    ...queue.map(({ candidate }) => describeCampaign({ election, candidate, token: undefined })),
  ]);
  return [
    ...without(found, said).map((campaign) => `orphaned campaign: ${campaign}`),
    ...without(said, found).map((campaign) => `missing campaign: ${campaign}`),
  ];
}

/**
 * Checks that each campaign won at most once, that the elections' histories list every win that a
 * client saw, and that their tokens are consecutive. A campaign that was applied twice would use an
 * extra token.
 */
function wrongGrants({ wins }: Claims, { grants }: Findings): readonly string[] {
  const tokens = grants.map(({ token }) => token as bigint);
  const count = new Set(tokens).size;
  const lowest = tokens.reduce((low, token) => (token < low ? token : low), tokens[0] ?? 0n);
  const highest = tokens.reduce((high, token) => (token > high ? token : high), 0n);
  const isWhole = count === tokens.length && highest - lowest + 1n === BigInt(count);
  const holders = new Set(grants.map(({ holder }) => holder)).size;
  const known = new Set(grants.map(({ candidate, token }) => `${candidate} ${token}`));
  return [
    ...(isWhole || count === 0 ? [] : [`${count} grants had tokens from ${lowest} to ${highest}`]),
    ...(holders === grants.length ? [] : [`${holders} campaigns had ${grants.length} grants`]),
    ...wins
      .filter(({ candidate, token }) => !known.has(`${candidate} ${token}`))
      .map((win) => `unknown grant: ${describeCampaign(win)}`),
  ];
}

function describeCampaign({ election, candidate, token }: Campaign): string {
  return `${candidate} ${token === undefined ? 'waits' : `leads with ${token}`} in ${election}`;
}

/** Multiset difference. */
function without(all: readonly string[], some: readonly string[]): readonly string[] {
  const rest = [...some];
  return all.filter((one) => {
    const at = rest.indexOf(one);
    if (at >= 0) rest.splice(at, 1);
    return at < 0;
  });
}
