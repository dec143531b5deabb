// Compares updates and reads with plain puts and gets, on the cluster that `npm start` runs.

import { connect } from 'raftd';
import { Replica } from './replica.js';

const ENDPOINTS = '127.0.0.1:7411,127.0.0.1:7412,127.0.0.1:7413';
const RECORD_BYTES = 100;
const clients = await Promise.all([connect(ENDPOINTS), connect(ENDPOINTS), connect(ENDPOINTS)]);

/** One function for each client. */
type Calls = (() => Promise<unknown>)[];

const sum = (numbers: number[]): number => numbers.reduce((total, one) => total + one, 0);
const median = (numbers: number[]): number =>
  numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** Calls per second of each client that has a caller. The callers are spread evenly. */
async function rates(callers: number, calls: Calls, ms: number): Promise<number[]> {
  const counts = calls.slice(0, callers).map(() => 0);
  const startMs = performance.now();
  const loops = Array.from({ length: callers }, async (_, caller) => {
    const at = caller % calls.length;
    for (; performance.now() - startMs < ms; counts[at]++) await calls[at]();
  });
  await Promise.all(loops);
  return counts.map((count) => (count * 1_000) / (performance.now() - startMs));
}

/** Alternates between the two kinds of call, so that other load on the machine affects both. */
async function compare(callers: number, own: Calls, plain: Calls): Promise<string> {
  const rounds: { own: number[]; plain: number[] }[] = [];
  for (const calls of [plain, own]) await rates(callers, calls, 1_000); // a warm-up
  const [count, ms] = callers > 1 ? [7, 1_000] : [41, 100];
  while (rounds.length < count)
    rounds.push({ plain: await rates(callers, plain, ms), own: await rates(callers, own, ms) });
  const totals = rounds[0].own.map((_, at) => sum(rounds.map((round) => round.own[at])));
  return [
    Math.round(median(rounds.map((round) => sum(round.own)))).toLocaleString('en'),
    Math.round(median(rounds.map((round) => sum(round.plain)))).toLocaleString('en'),
    median(rounds.map((round) => sum(round.own) / sum(round.plain))).toFixed(2),
    `${Math.round((100 * Math.min(...totals)) / sum(totals))}%`,
  ].join(' | ');
}

async function clear(): Promise<void> {
  await clients[0].deleteRange({ prefix: 'measure/' });
}

await clear();
console.log('| State | Call | Callers | Per second | Plain put or get | Ratio | Smallest share |');
console.log('| --- | --- | ---: | ---: | ---: | ---: | ---: |');
for (const [size, bytes] of Object.entries({ '10 kB': 1e4, '10 MB': 1e7 })) {
  const replicas = await Promise.all(clients.map((it) => Replica.open(it, 'measure/state')));
  const records = bytes / RECORD_BYTES;
  let count = 0;
  const key = (): string => String(count++ % records).padStart(6, '0');
  const value = (): string => String(count).padStart(RECORD_BYTES);
  while (count < records)
    await replicas[0].update((state) => {
      for (let at = 0; at < 100; at++) state.set(key(), value());
    });
  const updates = replicas.map((it) => () => it.update((state) => state.set(key(), value())));
  const puts = clients.map((it) => () => it.put(`measure/plain/${key()}`, value()));
  const reads = replicas.map((it) => () => it.read((state) => state.get(key())));
  const gets = clients.map((it) => () => it.get(`measure/state/records/${key()}`));
  for (const callers of [1, 3, 300])
    console.log(`| ${size} | update | ${callers} | ${await compare(callers, updates, puts)} |`);
  for (const callers of [1, 30])
    console.log(`| ${size} | read | ${callers} | ${await compare(callers, reads, gets)} |`);
  await Promise.all(replicas.map((replica) => replica.close()));
  await clear();
}
await Promise.all(clients.map((client) => client.shutdown()));
