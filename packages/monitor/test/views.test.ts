import { expect, test } from 'vitest';
import { scan } from '../src/scan.js';
import { listActivity } from '../src/views/activity.js';
import { listElections } from '../src/views/elections.js';
import { listJobs } from '../src/views/jobs.js';
import { keyDetail, listKeys } from '../src/views/keys.js';
import { observed } from './support.js';

const NAMES = Array.from({ length: 170 }, (_, at) => `e${1_000 + at}`);

async function allPages(read) {
  const rows = [];
  for (let from = ''; from !== undefined; ) {
    const page = await read(from);
    rows.push(...page.rows);
    from = page.next;
  }
  return rows;
}

test('pages list each row once, also if many events have the same time', async () => {
  const node = observed();
  for (const [at, name] of NAMES.entries()) {
    node.campaign(name, `Worker-${at}`);
    if (at < 40) node.advance(1);
  }
  const elections = await allPages((from) => listElections({ ...node.query, from }));
  expect(elections.map(({ name }) => name)).toEqual(NAMES);
  const query = { ...node.query, election: '', incidentsOnly: false };
  const events = await allPages((from) => listActivity(node, { ...query, from }));
  expect(events.map(({ election }) => election)).toEqual(NAMES.toReversed());
  expect((await listActivity(node, { ...query, incidentsOnly: true })).rows).toEqual([]);
  const found = await listElections({ ...query, search: 'wORKER-169' });
  expect(found.rows).toMatchObject([{ name: 'e1169', holders: [{ remainingMs: 60_000 }] }]);
});

test('a scan yields to the event loop and continues after the map has changed', async () => {
  const { machine, campaign } = observed();
  for (const name of NAMES) campaign(name, 'a');
  setImmediate(() => ['a', 'e1000x', 'z'].map((name) => campaign(name, 'a')));
  const range = { prefix: '', from: '', limit: 1_000 };
  const { rows } = await scan(machine.state.electionNames, range, ({ name }) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, name === 'e1001' ? 2 : 0);
    return name;
  });
  expect(rows).toEqual([...NAMES, 'z']);
});

test('binary and long values are shown safely, and only schedules are jobs', async () => {
  const { run, query } = observed();
  const put = (key, value) => run({ type: 'put', key, value: Buffer.from(value), guards: [] });
  put('\xff', [0, 255]);
  put('long', `x${'語'.repeat(30_000)}`);
  for (const value of ['null', '{', '{"tick":{"toString":1}}']) put(`schedule/${value}`, value);
  put('schedule/job', '{"tick":"2026-01-01T00:00:00Z","completed":3,"failed":{}}');
  const { rows } = await listKeys(query);
  expect(rows[0]).toMatchObject({ value: `x${'語'.repeat(39)}`, isTruncated: true });
  expect(keyDetail(query, rows.at(-1)?.id)).toMatchObject({ key: '0xff', value: '00ff' });
  const jobs = await listJobs(query);
  expect(jobs.rows).toMatchObject([{ name: 'job', worker: null, completed: 3, failed: 0 }]);
});
