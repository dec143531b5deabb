// The dashboard never shows as good or as zero what it does not know.

import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { startPlayground } from '../../src/playground.js';
import { visit, visitAs } from './browsers.js';
import { shell, startJob } from './operator.js';

const HEALTH = 'Cluster health';
const DAY_MS = 86_400_000;
const MONITOR = { access: 'monitor' };
const READER = [MONITOR, { access: 'read', prefix: 'schedule/' }];
const ALL_UNKNOWN =
  /Failing jobs unknown Held elections unknown Leases unknown Keys unknown Quota unknown/;

test('a user who may not read a failing job does not see "Healthy"', async (context) => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  await using client = await connect(cluster.endpoints, cluster.admin);
  await startJob(client, 'billing', {}, () => Promise.reject(new Error('declined')));
  await client.job('billing').trigger();
  const each = await visitAs(context, cluster, [MONITOR]);
  await each(async (tab) => {
    await tab.open();
    await tab.see(HEALTH, /^Health unknown .*--read schedule\/.* Failing jobs unknown/);
    await tab.see('Recent activity', /leads term|that you may see/);
    await tab.review('unreadable');
    await tab.open('#jobs=problems');
    await tab.see('Jobs that need attention', '--read schedule/');
    expect(await tab.text('Jobs that need attention')).not.toContain('No job needs attention');
    await tab.open('#election=billing');
    await tab.see('billing', 'lack permission');
    expect(await tab.text('Timeline')).toBe('');
  });
});

test('a user who may not observe a job sees no guess at its state', async (context) => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  await using client = await connect(cluster.endpoints, cluster.admin);
  await startJob(client, 'billing');
  const each = await visitAs(context, cluster, READER);
  await client.job('billing').pause({ reason: 'audit' });
  const record = JSON.parse((await client.get('schedule/billing')).valueText);
  const late = { tick: new Date(Date.now() - 2 * DAY_MS), nextMs: Date.now() - DAY_MS };
  await each(async (tab) => {
    await tab.open('#jobs');
    await tab.see('Scheduled jobs', /billing .* unknown/);
    await tab.see(HEALTH, /^Health unknown .*--observe/);
  });
  await client.put('schedule/billing', JSON.stringify({ ...record, ...late }));
  await each(async (tab) => {
    await tab.click('billing');
    await tab.see('billing', /State unknown .*Next run unknown .*Leading worker unknown.* 24 h/);
    await tab.see(HEALTH, '1 job needs attention');
    expect(await tab.text('billing')).toContain('--observe');
    expect(await tab.text('billing')).not.toMatch(/no worker has started|audit/);
    await tab.review('unobservable');
  });
});

test('a request that fails leaves nothing good or zero on the page', async (context) => {
  await using cluster = await startCluster({ nodes: 1, secure: true });
  await using client = await connect(cluster.endpoints, cluster.admin);
  await startJob(client, 'billing');
  await client.put('apple', '');
  const each = await visitAs(context, cluster);
  const broken = { status: 500, contentType: 'text/plain', body: 'internal error' };
  const html = { contentType: 'text/html', body: '<html>A page of the proxy</html>' };
  await each(async (tab) => {
    await tab.open('#job=billing');
    await tab.see(HEALTH, /^Healthy .*Failing jobs 0/);
    await tab.see('Runs', 'No run');
    await tab.answer({ jobs: broken, job: { ...html, status: 502 } });
    await tab.see(HEALTH, /^Health unknown .*internal error.* Failing jobs unknown .*Leases 1/);
    await tab.see('billing', /Not updated since .*: HTTP 502/);
    await tab
      .until(`[...document.querySelectorAll('main .badge, main .empty')].every((it) => {
      while (it && getComputedStyle(it).filter === 'none') it = it.parentElement;
      return it !== null;
    })`)
      .toBe(true);
    await tab.review('failed-request');

    await tab.answer({ recovery: broken });
    await tab.see(HEALTH, /^Health unknown .*paused elections failed.* Failing jobs 0/);

    await tab.click('Keys');
    await tab.see('Keys', 'apple');
    await tab.answer({ keys: broken, cluster: { ...html, status: 200 } });
    await tab.search('pear');
    await tab.see('Keys', /^Keys Unknown: internal error\.$/);
    await tab.see(HEALTH, /^Stale data .*not JSON/);
    await tab.see(HEALTH, ALL_UNKNOWN);
    await tab.answer({});
    await tab.see(HEALTH, /^Healthy/);
  });
});

test('a node that refuses writes is not "Healthy"', async (context) => {
  const flags = ['--state-quota', '4MiB'];
  await using cluster = await startCluster({ nodes: 1, secure: true, flags });
  await using client = await connect(cluster.endpoints, cluster.admin);
  const each = await visitAs(context, cluster);
  const fill = async () => {
    for (let at = 0; ; at += 1) await client.put(`big/${at}`, 'x'.repeat(200_000));
  };
  await each((tab) => tab.open());
  await expect(fill()).rejects.toThrow(/quota/);
  await each((tab) => tab.see(HEALTH, /^n1 reports a problem .*quota/));
});

test('a node that has not caught up says so, and counts nothing', async (context) => {
  await using cluster = await startCluster({ nodes: 3, secure: true });
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open();
    await tab.see(HEALTH, /^Healthy/);
  });
  await cluster.killAll();
  await cluster.startNode('n1');
  await each(async (tab) => {
    await tab.see(HEALTH, /^Quorum lost .*has not caught up/);
    await tab.see(HEALTH, ALL_UNKNOWN);
    await tab.see('Elections and locks', 'has not caught up');
    await tab.until("document.querySelector('.nodes li').innerText").toMatch(/Lag.*\s+unknown/);
    await tab.review('not-caught-up');
  });
});

test('a node that has not joined its cluster does not call the cluster new', async (context) => {
  await using cluster = await startCluster({ nodes: 2 });
  await cluster.killAll();
  rmSync(cluster.dataDirectory('n1'), { recursive: true });
  cluster.startNode('n1').catch(Date);
  const url = `http://${cluster.address('n1')}/`;
  await expect.poll(async () => (await httpGet(url)).status).toBe(200);
  const each = await visit(context, url);
  await each(async (tab) => {
    await tab.open();
    await tab.see(HEALTH, /^Starting n1 is starting, or waits for the other nodes/);
    await tab.see(HEALTH, ALL_UNKNOWN);
    const nodes = await tab.page.evaluate("document.querySelector('.nodes').innerText");
    expect(nodes).not.toMatch(/follower|unreachable/);
  });
});

test("the playground passes on a node's reason", async (context) => {
  await using playground = await startPlayground();
  const each = await visit(context, playground.url);
  for (const action of ['n1/kill', 'n2/kill', 'n3/kill', 'n1/restore'])
    await httpGet(`${playground.url}api/playground/${action}`, { method: 'POST' });
  await each(async (tab) => {
    await tab.open();
    await tab.see('Elections and locks', 'has not caught up');
  });
});

test('a restored node shows its gap and its paused elections until they are repaired', async (context) => {
  const testMs = Date.now();
  await using cluster = await startCluster({ nodes: 1, secure: true });
  const each = await visitAs(context, cluster, [...READER, { access: 'observe', prefix: '' }]);
  const eachOutsider = await visitAs(context, cluster, [MONITOR]);
  const election = `-bob's <b>import</b>`;
  const options = { cron: '0 3 * * *', missed: 'all' };
  const file = join(cluster.directory, 'backup');
  {
    // The backup is three nights old.
    await using client = await connect(cluster.endpoints, cluster.admin);
    await client.put(
      'schedule/billing',
      JSON.stringify({ tick: new Date(Date.now() - 3 * DAY_MS) }),
    );
    await startJob(client, 'billing', options, ({ signal }) => once(signal, 'abort'));
    await client.put(`checkpoint/${election}`, '41');
    await shell(cluster, `raftctl snapshot save ${file}`);
  }
  await cluster.killAll();
  rmSync(cluster.dataDirectory('n1'), { recursive: true });
  const peers = `n1=${cluster.address('n1')}`;
  const place = `--id n1 --data-dir ${cluster.dataDirectory('n1')} --peers ${peers}`;
  await shell(cluster, `raftctl snapshot restore ${file} ${place}`);
  const startMs = Date.now();
  await cluster.startNode('n1');
  await using client = await connect(cluster.endpoints, cluster.admin);
  await startJob(client, 'billing', options);
  const expectPeriod = async (tab) => {
    const times = await tab.page.evaluate(
      "[...document.querySelectorAll('.recovery time')].map((it) => Date.parse(it.dateTime))",
    );
    expect.soft(times.map((ms) => ms >= startMs)).toEqual([true, false]);
    expect.soft(times[1]).toBeGreaterThan(testMs - 1_000);
  };

  let [forJob, forElection]: string[][] = [];
  await each(async (tab) => {
    await tab.open();
    await tab.see(HEALTH, /^1 job and 1 election need attention/);
    await tab.see('Jobs that need attention', 'nothing shows whether');
    await tab.see('Paused by a recovery', election);
    forElection = await tab.commands('Paused by a recovery');
    await expectPeriod(tab);
    await tab.review('restored');
    await tab.click(election);
    await tab.see(election, 'a recovery may have set its checkpoint back');
    await expectPeriod(tab);
    expect(await tab.commands(election)).toEqual(forElection);
    await tab.open('#job=billing');
    await tab.see('Ticks', /3 unconfirmed .*may or may not have run/);
    await expectPeriod(tab);
    forJob = await tab.commands('Ticks');
    await tab.review('restored-job');
  });
  await eachOutsider(async (tab) => {
    await tab.open();
    await tab.see(HEALTH, /^1 election needs attention/);
    await tab.see('Paused by a recovery', '1 election is not listed');
    expect(await tab.text('Paused by a recovery')).not.toContain('bob');
  });
  await each((tab) => tab.page.bringToFront());
  await shell(cluster, `${forJob.find((it) => it.includes('retry'))} --yes`);
  await each(async (tab) => {
    await tab.see('Ticks', '3 succeeded');
    await tab.see(HEALTH, /^1 election needs attention/);
  });
  expect(await shell(cluster, forElection.join(' && '))).toContain('41');
  await each((tab) => tab.see(HEALTH, /^Healthy/));
});
