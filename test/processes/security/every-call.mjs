// Uses every kind of call, and prints what it sees. It knows nothing of namespaces.

import { once } from 'node:events';

const { connect } = await import(
  new URL('../../../packages/client/dist/index.js', import.meta.url)
);
await using client = await connect(undefined, { keepAlive: 'worker', callTimeoutMs: 60_000 });
const seen = {};
const keysOf = async (prefix) =>
  (await client.rangeAll({ prefix })).records.map((it) => it.keyText);

const { revision } = await client.put('a', '1');
await client.put('schedule/monday', '2', { ttlMs: 600_000 });
await client.txn({ then: [{ type: 'put', key: 'z', value: '3' }] });
seen.keys = [await keysOf(''), await keysOf('s'), (await client.get('a')).valueText];
seen.deleted = (await client.deleteRange({ start: 'b' })).deleted;
seen.events = [];
for await (const { type, keyText, record } of client.watch(
  { prefix: '' },
  { fromRevision: revision },
))
  if (seen.events.push(`${type} ${keyText ?? record.keyText}`) === 5) break;

const election = client.election('import');
await election.bind('pages/');
{
  await using leadership = await election.campaign();
  await (await leadership.resume()).checkpoint(7);
  await leadership.guard.put('pages/1', 'done');
  await client.fenceAdvance('disk', leadership.election, leadership.token);
  seen.leader = [leadership.election, (await leadership.resume()).last];
  for await (const view of client.observeElections()) if ((seen.observed = view.election)) break;
}
seen.unguarded = await client.put('pages/2', '').catch((it) => it.message);
await election.pause();
await election.resume();
seen.history = (await election.history()).handOvers.map((it) => `${it.election} ${it.cause}`);

seen.lock = await client.lock('report').run({ waitMs: 0 }, (it) => it.election);
seen.locks = await client.locks(['x', 'y']).run((all) => [...all].map((it) => it.election));
seen.semaphore = await client.semaphore('pool', { permits: 2 }).run((it) => it.election);
await client.group('web').join({ id: 'one' });
seen.members = (await client.group('web').members()).map(({ id }) => id);
await (await client.barrier('start', { parties: 1 }).enter()).leave();

const owned = new AbortController();
seen.shards = [];
await client.shards('feeds', { count: 2, signal: owned.signal }, async (_, it) => {
  if (seen.shards.push(it.election) === 2) owned.abort();
  else await once(it.signal, 'abort');
});
seen.shards.sort();

const ran = new AbortController();
const options = { cron: '* * * * * *', timezone: 'UTC', signal: ran.signal };
await client.schedule('cleanup', options, ({ idempotencyKey }) => {
  console.error(idempotencyKey);
  ran.abort();
});
seen.jobs = (await client.listJobs()).jobs.map(({ name }) => name);
await client.job('cleanup').remove();
seen.elections = (await client.listElections()).elections.map((it) => it.election);
seen.left = (await keysOf('')).filter((key) => !key.startsWith('shards/'));
console.log(JSON.stringify(seen));
