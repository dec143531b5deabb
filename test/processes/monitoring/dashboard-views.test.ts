// The dashboard's URLs, explanations, keyboard use and layout.

import { type Client, connect } from '@raftd/client';
import { type LocalCluster, startCluster } from '@raftd/scripts';
import { beforeAll, expect, test } from 'vitest';
import { startPlayground } from '../../src/playground.js';
import { visit, visitAs } from './browsers.js';
import { shell, startJob } from './operator.js';

const DAY_MS = 86_400_000;
const SEARCH = "document.querySelector('input[type=search]')?.value";
const ttlMs = 600_000;

let cluster: LocalCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1, secure: true });
  client = await connect(cluster.endpoints, cluster.admin);
  const keys = Array.from({ length: 130 }, (_, at) => `bulk/${100 + at}`);
  await Promise.all([...keys, 'apple', 'Ärger & co'].map((key) => client.put(key, '')));
  for (let turn = 0; turn < 30; turn += 1) {
    const candidate = turn % 2 ? 'odd' : 'even';
    await (await client.election('relay').campaign({ candidate, ttlMs })).resign();
  }
  await client.election('relay').campaign({ candidate: 'last', ttlMs });
  return async () => {
    await client.close();
    await cluster.stop();
  };
});

test('back, forward, reload and a link restore the search, page and position', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    const onSecondPage = async () => {
      await tab.see('Keys', /Lease left bulk\/150 .*Page 2/);
      await tab.until(SEARCH).toBe('bulk/');
    };
    await tab.open('#keys');
    await tab.search('bulk/');
    await tab.see('Keys', /Lease left bulk\/100 /);
    await tab.click('Next');
    await onSecondPage();
    await tab.click('bulk/190');
    await tab.see('bulk/190', 'Revision');
    await tab.page.evaluate('history.back()');
    await onSecondPage();
    await tab
      .until(`(({ top }) => top > 0 && top < innerHeight)([...document.links]
      .find((it) => it.text === 'bulk/190').getBoundingClientRect())`)
      .toBe(true);
    await tab.page.evaluate('history.forward()');
    await tab.see('bulk/190', 'Revision');
    await tab.page.evaluate('history.back()');
    await onSecondPage();
    await tab.page.reload();
    await onSecondPage();
    await tab.open(await tab.page.evaluate('location.hash'));
    await onSecondPage();
    await tab.click('Previous');
    await tab.see('Keys', /Lease left bulk\/100 .*Page 1/);
  });
});

test('the URL holds the search for elections and the filters of Activity', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open();
    await tab.search('a&b=#%');
    await tab.click('Activity');
    await tab.click('', 'input[type=checkbox]');
    await tab.page.evaluate(`{
      const input = document.querySelector('input[type=datetime-local]');
      input.value = '2020-01-02T09:00';
      input.dispatchEvent(new Event('input'));
    }`);
    await tab.page.reload();
    await tab
      .until("[...document.querySelectorAll('input')].map((it) => it.checked || it.value)")
      .toEqual([true, '2020-01-02T09:00']);
    expect(await tab.page.evaluate('location.hash')).toContain(Date.UTC(2020, 0, 2));
    await tab.see('Activity', 'No events');
    await tab.page.evaluate('history.go(-3)');
    await tab.until(SEARCH).toBe('a&b=#%');
    await tab.open('#activity&before=1e99');
    await tab.see('Activity', 'relay');
  });
});

test('after Next, the list starts at the top', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#keys');
    await tab.click('Next');
    await tab.see('Keys', 'Page 2');
    await tab.until("document.querySelector('tbody').getBoundingClientRect().top > 0").toBe(true);
  });
});

test('the chart draws only the current holder as current', async (context) => {
  const each = await visitAs(context, cluster);
  const current = "[...document.querySelectorAll('.grant.open')].length";
  await each(async (tab) => {
    await tab.open('#election=relay');
    await tab.until(current).toBe(1);
    await tab.click('Next');
    await tab.see('Timeline', /^(?!.*last).*Page 2/);
    expect(await tab.page.evaluate(current)).toBe(0);
  });
});

test('the chart cuts no token on a phone', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.resize(375);
    await tab.open('#election=relay');
    await tab.until("document.querySelector('.grant.open')?.innerText").toMatch(/^\d{4}$/);
    const cut = `[...document.querySelectorAll('.grant')]
      .filter((it) => it.innerText && it.scrollWidth > it.clientWidth).length`;
    expect(await tab.page.evaluate(cut)).toBe(0);
    await tab.review('chart');
  });
});

test('a paused job has no next run, and shows the reason and the command', async (context) => {
  const name = `-bob's "daily" $report`;
  await client.put(`schedule/${name}`, JSON.stringify({ tick: new Date(Date.now() - DAY_MS) }));
  await startJob(client, name, { cron: '* * * * * *', missed: 'skip' });
  await client.job(name).pause({ reason: 'the <b>audit</b>' });
  const each = await visitAs(context, cluster);
  let commands: string[] = [];
  await each(async (tab) => {
    await tab.open('#jobs');
    await tab.see('Scheduled jobs', /none while paused.* paused No tick runs until/);
    await tab.review('jobs');
    await tab.click(name);
    await tab.see(name, /Next run none while paused .*Paused since .*the <b>audit<\/b>/);
    await tab.see('Ticks', /\d+ owed It is due/);
    commands = [...(await tab.commands('Ticks')), ...(await tab.commands(name))];
    await tab.review('paused');
  });
  expect(commands[0]).toContain('raftctl job ticks');
  await shell(cluster, commands.join(' && '));
  await each((tab) => tab.see(name, /State (idle|running)/));
  await client.job(name).pause();
});

test('ticks have their meaning, and commands that work as written', async (context) => {
  const ago = (days: number) => new Date(Date.now() - days * DAY_MS);
  await client.put('schedule/nightly', JSON.stringify({ tick: ago(4) }));
  await startJob(client, 'nightly', { cron: '@daily', missed: 'latest' });
  await client.job('nightly').backfill({ from: ago(7), to: ago(6), allowRepeat: true });
  const each = await visitAs(context, cluster);
  let commands: string[] = [];
  await each(async (tab) => {
    await tab.open('#job=nightly');
    await tab.see('Ticks', /2 succeeded/);
    await tab.see('Ticks', /\d skipped It was given up.* \d unknown No outcome is stored/);
    await tab.see('nightly', 'State idle');
    commands = await tab.commands('Ticks');
    await tab.review('ticks');
  });
  // Without a terminal, nothing can ask about the tick that may have run.
  await shell(cluster, commands.map((it) => it.replace('backfill', '$& --yes')).join(' && '));
  await each((tab) => tab.see('Ticks', '4 succeeded'));
});

test('a job without a worker and an idle job have commands that work', async (context) => {
  await client.put('schedule/retired', JSON.stringify({ tick: new Date() }));
  await startJob(client, 'rare');
  const each = await visitAs(context, cluster);
  const commands = new Set<string>();
  await each(async (tab) => {
    for (const [name, meaning] of [
      ['retired', 'No worker runs the job'],
      ['rare', 'waits for its next tick'],
    ]) {
      await tab.open(`#job=${name}`);
      await tab.see(name, meaning);
      for (const command of await tab.commands(name)) commands.add(command);
    }
  });
  await shell(cluster, [...commands].join(' && '));
  await each((tab) => tab.see('Runs', /succeeded The run ended without an error/));
  expect(await client.get('schedule/retired')).toBeUndefined();
});

test('a job with open ticks offers no removal, and no retry of a waiting tick', async (context) => {
  const schedules = [{ cron: '0 0 3 1-2 1 * 2020,2090', timezone: 'UTC' }];
  await client.put('schedule/left', JSON.stringify({ tick: '2020-01-01T03:00:00Z', schedules }));
  await shell(cluster, 'raftctl job advance now left');
  const retried = { retries: Infinity };
  await startJob(client, 'waiting', retried, () => Promise.reject(new Error('declined')));
  await client.job('waiting').trigger();
  const problem = async () => (await client.job('waiting').show()).problem;
  await expect.poll(problem).toContain('declined');
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#job=left');
    await tab.see('Ticks', '1 unconfirmed');
    expect.soft(await tab.commands('left')).toEqual(['raftctl job runs left']);
    await tab.open('#job=waiting');
    await tab.see('Runs', 'declined');
    expect.soft(await tab.text('Ticks')).not.toMatch(/no retry is left|job retry/);
    await tab.open('#jobs=problems');
    await tab.see('Jobs that need attention', 'left');
    expect.soft(await tab.text('Jobs that need attention')).toContain('nothing shows whether');
  });
  expect(await problem()).not.toContain('job retry');
});

test('the search finds each holder of a semaphore, and ignores outer spaces', async (context) => {
  for (const candidate of ['first-holder', 'second-holder'])
    await client.semaphore('pool', { permits: 2 }).acquire({ candidate, ttlMs: 600_000 });
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#overview&search=+second-holder+');
    await tab.see('Elections and locks', /pool|Nothing that you may see/);
    expect(await tab.text('Elections and locks')).toContain('pool');
  });
});

test('the keyboard reaches a command and copies it', async (context) => {
  await startJob(client, 'broken', {}, () => Promise.reject(new Error('declined')));
  await client.job('broken').trigger();
  const each = await visitAs(context, cluster, undefined, { everywhere: true });
  await each(async (tab) => {
    await tab.open('#job=broken');
    await tab.see('Ticks', 'raftctl job retry broken');
    await tab.pressTabUntil(/^Copy raftctl job runs/, 12);
    await tab.page.keyboard.press('Enter');
    await tab.see('broken', 'Copied');
    await tab.click('Keys');
    await tab.search('');
    await tab.page.keyboard.down('Control');
    await tab.page.keyboard.press('v');
    await tab.page.keyboard.up('Control');
    await tab.until(SEARCH).toBe('raftctl job runs broken');
  });
});

test('the keyboard skips a list', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#keys');
    await tab.see('Keys', 'Page 1');
    await tab.pressTabUntil(/^Skip the list/, 10);
    await tab.page.keyboard.press('Enter');
    await tab.pressTabUntil(/^Next/, 2);
  });
});

test('Back returns the focus to the link that was followed', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#keys&search=bulk');
    await tab.pressTabUntil(/^Keys$/, 5);
    await tab.see('Keys', 'Page 1');
    await tab.pressTabUntil(/^bulk\/102$/, 10);
    await tab.page.keyboard.press('Enter');
    await tab.see('bulk/102', 'Revision');
    await tab.page.evaluate('history.back()');
    await tab.see('Keys', 'Page 1');
    await tab.pressTabUntil(/^bulk\/103$/, 1);
  });
});

test('a job shows the error of an open tick that has left the history', async (context) => {
  const from = Date.UTC(2020, 0, 1);
  await client.put('schedule/old', JSON.stringify({ tick: new Date(from - 1) }));
  const options = { cron: '0 0 0 * 1-4 * 2020,2090', missed: 'all' };
  await startJob(client, 'old', options, ({ scheduledAt }) => {
    if (scheduledAt.getTime() === from) throw new Error('card <b>declined</b>');
  });
  await expect.poll(async () => (await client.job('old').show()).completed).toBe(120);
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#job=old');
    await tab.see('old', 'State failing');
    expect(await tab.text('old')).toContain('2020-01-01T00:00:00Z failed: card <b>declined</b>');
  });
  await client.job('old').skip({ allFailed: true });
  await expect
    .poll(async () => (await client.get('schedule/old')).valueText)
    .not.toContain('declined');
});

test('every time has its zone', async (context) => {
  const each = await visitAs(context, cluster);
  const withoutZone = `[...document.querySelectorAll('time')].map((it) => it.innerText)
    .filter((it) => !it.endsWith(' GMT+9'))`;
  await each(async (tab) => {
    await tab.open('#election=relay');
    await tab.see('Timeline', 'won');
    expect(await tab.page.evaluate(withoutZone)).toEqual([]);
    await tab.click('Activity');
    await tab.see('Activity', /Before \(Asia\/Tokyo\).* GMT\+9/);
    await tab.review('activity');
  });
});

test('the search for keys finds any part of a name, in any case', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#keys');
    await tab.search('LK/12');
    await tab.see('Keys', /Lease left bulk\/120 .*bulk\/129 [^/]*$/);
    await tab.open(`#keys&search=${encodeURIComponent('äRGER &')}`);
    await tab.see('Keys', /Lease left Ärger & co/);
  });
});

test('a title names the key, and an unknown view is the overview', async (context) => {
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#keys');
    await tab.click('apple');
    await tab.until('document.title').toBe('Key apple – raftd');
    await tab.open('#constructor');
    await tab.see('Elections and locks', 'relay');
    await tab.until('document.title').toBe('Overview – raftd');
  });
});

test('a long name leaves room for the next column', async (context) => {
  await client.lock(`relay${'LONG'.repeat(62)}`).run({ ttlMs }, Date);
  const each = await visitAs(context, cluster);
  await each(async (tab) => {
    await tab.open('#overview&search=relay');
    await tab.see('Elections and locks', /LONG vacant/);
    await tab.review('long-name');
    const lines = `[...document.querySelectorAll('td[data-label=Holder] > :first-child')]
      .map((it) => it.getClientRects().length)`;
    expect(new Set(await tab.page.evaluate(lines))).toEqual(new Set([1]));
  });
});

test('the playground tells each step of a freeze, and the keyboard reaches it', async (context) => {
  await using playground = await startPlayground();
  const each = await visit(context, playground.url);
  await each(async (tab) => {
    await tab.open();
    await tab.see('Invoices', 'charged');
    await tab.page.evaluate(`{
      const notice = document.querySelector('.scenario .notice');
      window.notices = [];
      new MutationObserver(() => notices.push(notice.innerText))
        .observe(notice, { subtree: true, childList: true, characterData: true });
    }`);
  });
  await each((tab) => tab.name === 'Chromium' && tab.click('Freeze the leading worker'));
  await each(async (tab) => {
    await tab.see('Playground', 'Now try without fencing');
    const notices: string[] = await tab.page.evaluate('notices');
    expect.soft(notices.filter((it) => it.startsWith('One worker'))).toEqual([]);
    const story = /^(worker-.) woke up .* token (\d+)\. (?!\1)worker-. .* token (?!\2)\d+/;
    expect.soft(notices.at(-1)).toMatch(story);
    await tab.review('playground');
  });
  await each((tab) => tab.name === 'Chromium' && tab.click('', 'aside input[type=checkbox]'));
  await each(async (tab) => {
    await tab.until("document.querySelector('aside input').checked").toBe(false);
    await tab.open();
    await tab.see('Playground', 'refused');
    expect.soft(await tab.text('Playground')).not.toContain('Now try without fencing');
    await tab.pressTabUntil(/^Skip to the playground/, 2);
    await tab.page.keyboard.press('Enter');
    await tab.pressTabUntil(/^Freeze the leading worker/, 2);
  });
});
