import { fileURLToPath } from 'node:url';
import { connect } from '@raftd/client';
import { findDatabaseProgram, startCluster, startPostgres } from '@raftd/scripts';
import axe from 'axe-core';
import pg from 'pg';
import { chromium, type Locator, type Page } from 'playwright-core';
import { expect, test, type TestContext } from 'vitest';
import { billingExample } from '../../src/billing/example.js';
import { execute } from '../../src/execute.js';
import { httpGet } from '../../src/http-get.js';
import { startRaftctl } from '../../src/index.js';
import { startPlayground } from '../../src/playground.js';
import { requireProgram } from '../../src/require-program.js';
import { sampleSize } from '../../suites/samples.js';

const RAFTCTL = fileURLToPath(new URL('../../../packages/cli/bin/raftctl.js', import.meta.url));

const HTML = '<img src=x onerror="alert(1)"> & #?/%';

/** Set this to a directory to keep a screenshot of every checked state. */
const SCREENSHOTS = process.env['SCREENSHOTS'];

/** For each node's card, whether it or one of its parents is shown without color. */
const GREY_NODES = `[...document.querySelectorAll('.nodes > li')].map((card) =>
  [card, card.parentElement].some((it) => getComputedStyle(it).filter !== 'none'))`;

async function open(context: TestContext, options: object) {
  const executablePath = requireProgram(context, 'chromium-headless-shell');
  const args = ['--disable-gpu', '--disable-quic'];
  const browser = await chromium.launch({ executablePath, args });
  context.onTestFinished(() => browser.close(), 60_000);
  const page = await browser.newPage({ reducedMotion: 'reduce', ...options });
  page.setDefaultTimeout(60_000);
  const errors: string[] = [];
  page.on('console', (line) => line.type() === 'error' && errors.push(line.text()));
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('request', (it) => new URL(it.url()).hostname === '127.0.0.1' || errors.push(it.url()));
  await page.addInitScript(axe.source);
  return {
    page,
    errors,
    click: (name: string) => page.getByRole('button', { name, exact: true }).click(),
    follow: (name: string) => page.getByRole('link', { name, exact: true }).first().click(),
    see: (name: string, text: string | RegExp) =>
      page.getByRole('region', { name, exact: true }).getByText(text).first().waitFor(),
  };
}

/** Checks accessibility, and that no content is cut off at the side. */
async function review(page: Page, name: string): Promise<void> {
  const path = `${SCREENSHOTS}/${name}-${page.viewportSize()?.width}.png`;
  if (SCREENSHOTS) await page.screenshot({ path, fullPage: true });
  // This saves describing and returning the elements that pass.
  const violations = await page.evaluate<axe.Result[]>(
    "axe.run({ preload: false, resultTypes: ['violations'] }).then((it) => it.violations)",
  );
  expect(violations.map(({ id, nodes }) => `${name} ${id} ${nodes[0]?.html}`)).toEqual([]);
  const tooWide = `[...document.querySelectorAll('html, .card')]
    .filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.innerText)`;
  expect(await page.evaluate(tooWide)).toEqual([]);
}

/** A tour checks the accessibility of every page, which takes minutes on a busy machine. */
const TOUR = { timeout: 600_000 };

test('the playground on a desktop', { ...TOUR, tags: ['programs'] }, (context) =>
  tour(context, 1_440, 'light'),
);
test('the playground on a phone', TOUR, (context) => tour(context, 375, 'dark'));

async function tour(context, width: number, colorScheme: 'light' | 'dark') {
  const viewport = { width, height: 860 };
  const { page, errors, click, follow, see } = await open(context, { viewport, colorScheme });
  await using playground = await startPlayground();
  await page.goto(playground.url);
  await see('Cluster health', /^All nodes are up/);

  const expectOnFirstScreen = async (element: Locator) => {
    const { y, height } = await element.boundingBox();
    const bottom = y + height + (await page.evaluate<number>('scrollY'));
    expect(bottom, String(element)).toBeLessThan(viewport.height);
  };
  const firstJob = (name: string) =>
    page.getByRole('region', { name }).locator('li, tbody tr').first();
  await expectOnFirstScreen(page.getByText('Freeze the leading worker'));
  await expectOnFirstScreen(firstJob('Jobs that need attention'));
  const expectTitle = (start: string) =>
    expect.poll(() => page.title()).toMatch(new RegExp(`^${start} – raftd$`));
  const focused = () =>
    page.evaluate('document.activeElement.ariaLabel ?? document.activeElement.textContent');
  await expectTitle('Overview');
  await follow('Jobs');
  await expectTitle('Jobs');
  await expectOnFirstScreen(firstJob('Scheduled jobs'));
  await follow('Overview');
  await click('Freeze the leading worker');
  const refusal = page.getByText('so the write was refused');
  const [frozen] = (await refusal.innerText()).split(' ');
  expect(await focused()).toBe('Freeze the leading worker');
  await page.locator('tr', { hasText: 'sample/billing' }).locator('.badge.bad').waitFor();
  await review(page, 'overview');
  await follow('sample/billing');
  await see('Timeline', new RegExp(`(?!${frozen})worker-. took over from ${frozen}`));
  await see('Timeline', 'lease expired');
  await see('Timeline', `${frozen} used stale token`);
  await expectTitle('Election sample/billing');
  await review(page, 'election');

  await follow('Overview');
  const leader = page.locator('[data-role=leader] h3').first();
  const killed = await leader.innerText();
  if (width === 375) await page.getByText('More faults').click();
  await click(`Kill ${killed}`);
  await see('Cluster health', 'Degraded');
  await leader.filter({ hasNotText: killed }).waitFor();
  await page.locator('[data-role=unreachable] h3', { hasText: killed }).waitFor();
  await review(page, 'degraded');
  await follow('Activity');
  await page.getByLabel('Incidents only').check();
  await see('Activity', /leads term \d+, after .+ without a leader/);
  await review(page, 'activity');
  await click(`Restart ${killed}`);
  await see('Cluster health', /^All nodes are up/);
  await click(`Partition ${killed}`);
  await expect.poll(focused).toBe(`Reconnect ${killed}`);
  await page.keyboard.press('Enter');
  await expect.poll(focused).toBe(`Partition ${killed}`);
  await see('Cluster health', /^All nodes are up/);

  await using client = await connect(playground.endpoints);
  await client
    .election(HTML)
    .campaign({ candidate: `<b>${'long'.repeat(50)}</b>`, ttlMs: 120_000 });
  await client.put(HTML, '<script>alert(2)</script>');
  await follow('Overview');
  await see('Elections and locks', HTML);
  await review(page, 'long-names');
  await page.keyboard.press('/');
  await page.keyboard.type('ONERROR');
  await page.locator('tr', { hasText: 'sample/billing' }).waitFor({ state: 'detached' });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await see(HTML, '<b>long');
  expect(await page.locator('main img').count()).toBe(0);
  await click('Switch theme');
  await follow('Keys');
  await see('Keys', '<script>alert(2)</script>');
  await review(page, 'keys');
  await follow(HTML);
  await see(HTML, '<script>alert(2)</script>');

  // A job fails with markup in its error. The overview shows it, and two clicks show any run.
  await client.put('schedule/nightly', JSON.stringify({ tick: new Date(Date.now() - 2.6e8) }));
  const nightly = {
    cron: '0 3 * * *',
    timezone: 'Asia/Dhaka',
    onNotice: () => undefined,
    missed: 'all',
    candidate: 'host-a',
    onError: () => undefined,
  };
  let nights = 0;
  const bill = () =>
    nights++ < 2 ? 0 : Promise.reject(new Error(`declined ${HTML} ${'x'.repeat(300)}`));
  client.schedule('nightly', nightly, bill).catch(() => undefined);
  await follow('Overview');
  await see('Jobs that need attention', `on host-a failed: declined ${HTML}`);
  await see('Jobs that need attention', '403 Forbidden');
  await review(page, 'failing-jobs');
  const schedules = [{ cron: '0 3 * * *', timezone: 'BST' }];
  await client.put('schedule/british', JSON.stringify({ tick: new Date(), schedules }));
  await follow('Jobs');
  await see('Scheduled jobs', 'At 03:00, every day (Asia/Dhaka)');
  await see('Scheduled jobs', 'ambiguous zone');
  await page.getByRole('img', { name: /^succeeded, succeeded, failed/ }).waitFor();
  await review(page, 'jobs');
  await follow('nightly');
  const lastRun = page.getByRole('region', { name: 'Runs' }).getByRole('listitem').first();
  expect(await lastRun.innerText()).toMatch(/^failed\s.* on host-a\s.*declined <img src=x/s);
  expect(await page.locator('main img').count()).toBe(0);
  await see('nightly', '03:00:00 GMT+6');
  await see('Ticks', /Open, to retry or skip: \S+T03:00:00\+06:00/);
  await review(page, 'job');
  await follow('Jobs');
  await follow('british');
  await see('british', 'BST, which is read as Asia/Dhaka');
  expect(errors).toEqual([]);
}

test("no fencing charges twice, and a node's page reports a partition and a freeze", async (context) => {
  const { page, click, see } = await open(context, {});
  await using playground = await startPlayground();
  await page.goto(playground.url);
  await page.getByLabel('Fencing').click();
  await click('Freeze the leading worker');
  await see('Playground', 'the customer was charged twice');

  const [n1 = ''] = playground.endpoints.replace('ws:', 'http:').split(',');
  const control = async (action: string, options = {}, base = playground.url) =>
    (await httpGet(`${base}api/playground/n1/${action}`, { method: 'POST', ...options })).status;
  expect(await control('kill', { headers: { origin: 'http://example.com' } })).toBe(403);
  expect(await control('kill', { headers: { host: 'example.com' } })).toBe(403);
  expect(await control('kill', { method: 'GET' })).toBe(405);
  expect(await control('kill', {}, `${n1}/`)).toBe(404);

  await page.goto(n1);
  for (const [fault, title] of [
    ['partition', 'Quorum lost'],
    ['freeze', 'Stale data'],
  ] as const) {
    await see('Cluster health', /^All nodes are up/);
    await see('Elections and locks', 'sample/billing');
    await control(fault);
    await see('Cluster health', title);
    await see('Elections and locks', 'sample/billing');
    if (fault === 'partition') {
      await page.locator('[data-role=unreachable]').first().waitFor();
      expect(await page.evaluate(GREY_NODES)).toEqual([true, false, false]);
    }
    await review(page, fault);
    await control('restore');
  }
  await see('Cluster health', /^All nodes are up/);
  expect(await page.getByText('Playground').count()).toBe(0);
});

test('the first screen shows failing jobs and held elections, and a command repairs a job', {
  timeout: 900_000,
}, async (context) => {
  const { page, errors, follow, see } = await open(context, {
    viewport: { width: 1_440, height: 860 },
  });
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints, { callTimeoutMs: 120_000 });
  const ttlMs = 600_000;
  const vacant = sampleSize(300, 100_000);
  for (let start = 0; start < vacant; start += 100) {
    const names = Array.from({ length: 100 }, (_, at) => `lock/${start + at}`);
    await Promise.all(names.map((name) => client.lock(name).run({ ttlMs }, Date)));
  }
  for (let at = 0; at < 20; at += 1) await client.election(`mailer/${at}`).campaign({ ttlMs });
  const awkward = `-bob's "daily" $report`;
  const jobs = [awkward, ...Array.from({ length: 11 }, (_, at) => `sync/${at}`)];
  const customers = [];
  for (const name of jobs) {
    const options = { cron: '0 0 29 2 *', ttlMs, onError: Date };
    client.schedule(name, options, () => customers[0].name).catch(Date);
    await expect.poll(() => client.get(`schedule/${name}`)).toBeDefined();
    await client.job(name).trigger();
  }

  await page.goto(`http://${cluster.address('n1')}/`);
  await see('Cluster health', '12 jobs need attention');
  const banner = page.getByRole('region', { name: 'Cluster health' });
  await expect.poll(() => banner.innerText()).toMatch(/Failing jobs\s+12\s+Held elections\s+32 of/);
  await see('Jobs that need attention', 'Show 7 more');
  await see('Elections and locks', /50 of [\d,]{3,} shown/);
  const holders = await page.locator('td[data-label=Holder]').allInnerTexts();
  expect(holders.findIndex((text) => text.includes('vacant'))).toBe(32);
  await review(page, 'crowded');

  await follow(awkward);
  await see('Runs', /at .*dashboard\.test\.ts:\d+/);
  await review(page, 'commands');
  await page.getByRole('button', { name: /^Copy raftctl job retry/ }).click();
  const copied = await page.evaluate<string>('String(getSelection())');
  customers.push({ name: 'Bob' });
  const raftctl = `raftctl() { RAFTD_ENDPOINTS=${cluster.endpoints} node ${RAFTCTL} "$@"; }`;
  await execute(cluster.directory, 'bash', '-c', `${raftctl}; ${copied}`);
  await see('Cluster health', '11 jobs need attention');
  expect(errors).toEqual([]);
});

test('workers with one name can be told apart, on the page and in raftctl', async (context) => {
  const { page, see } = await open(context, {});
  await using cluster = await startCluster({ nodes: 1 });
  const raftctl = (...args: string[]) =>
    execute(cluster.directory, 'node', RAFTCTL, '--endpoints', cluster.endpoints, ...args);
  await using client = await connect(cluster.endpoints, { label: 'vm' });
  const first = await client.election('e').campaign({ ttlMs: 600_000 });
  const other = raftctl('elect', 'e', '--id', 'vm', '--', 'true');
  await page.goto(`http://${cluster.address('n1')}/#election=e`);
  const own = `vm #${first.holder.slice(0, 6)}`;
  await see('e', own);
  await first.resign();
  await other;
  await client.election('e').campaign({ ttlMs: 600_000 });
  await see('Timeline', new RegExp(`(?!${own})vm #\\w{6} took over from ${own}`));
  const names = (await raftctl('election', 'history', 'e')).match(/vm #\w{6}/g);
  expect([names[0], names.at(-1), new Set(names).size]).toEqual([own, own, 2]);
});

const DAY_MS = 86_400_000;

test('the calendar shows a date without a tick, until it is run', async (context) => {
  const { page, errors, see } = await open(context, {});
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints);
  // Four days ago at 16:00 in Tokyo, the job was moved from 23:30 to 00:30.
  const sinceMs = (Math.floor(Date.now() / DAY_MS) - 4) * DAY_MS + 7 * 3_600_000;
  const date = new Date(sinceMs).toISOString().slice(0, 10);
  const [late, early] = ['30 23 * * *', '30 0 * * *'].map((cron) => ({
    cron,
    timezone: 'Asia/Tokyo',
  }));
  const record = { tick: new Date(sinceMs - 9 * DAY_MS), schedules: [late, { ...early, sinceMs }] };
  await client.put('schedule/billing', JSON.stringify(record));
  const options = { ...early, missed: 'all', onNotice: () => undefined };
  client.schedule('billing', options, () => undefined).catch(() => undefined);
  await page.goto(`http://${cluster.address('n1')}/#job=billing`);
  await see('Ticks', `Open, to retry or skip: ${date}`);
  await page.locator('.calendar .owed').first().waitFor({ state: 'detached' });
  for (const width of [1_440, 375]) {
    await page.setViewportSize({ width, height: 860 });
    await page.getByRole('img', { name: `${date}: missing` }).waitFor();
    const lines = `[...document.querySelectorAll('nav a')].map((link) => {
      const text = document.createRange();
      text.selectNodeContents(link);
      return text.getClientRects().length;
    })`;
    expect(new Set(await page.evaluate<number[]>(lines))).toEqual(new Set([1]));
    await review(page, 'missing-date');
  }
  await client.job('billing').retry({ tick: date });
  await page.getByRole('img', { name: `${date}: succeeded` }).waitFor();
  expect(errors).toEqual([]);
});

test('nights without a worker show as open, with the command for them', async (context) => {
  const { page, errors, see } = await open(context, {});
  await using cluster = await startCluster({ nodes: 1 });
  await using client = await connect(cluster.endpoints);
  await client.put('schedule/billing', JSON.stringify({ tick: new Date(Date.now() - 3 * DAY_MS) }));
  const options = { cron: '@daily', timezone: 'UTC', onNotice: () => undefined };
  client.schedule('billing', options, () => undefined).catch(() => undefined);
  await page.goto(`http://${cluster.address('n1')}/`);
  await see('Jobs that need attention', /ticks up to \S+ are open/);
  await page.goto(`http://${cluster.address('n1')}/#job=billing`);
  await see('Ticks', 'raftctl job retry billing --all-failed');
  await page.getByRole('img', { name: ': dropped' }).first().waitFor();
  await see('Runs', 'dropped');
  expect(errors).toEqual([]);
});

/** Makes one night fail, and one charge of another wait for a lock that the test holds. */
const obstacles = (failingDay: string, waitingDay: string) => `
  DELETE FROM customers WHERE id > 6;
  ALTER TABLE charges ADD CONSTRAINT declined CHECK (day <> '${failingDay}' OR customer < 4);
  CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql
    AS 'BEGIN PERFORM pg_advisory_xact_lock(41); RETURN NEW; END';
  CREATE TRIGGER wait BEFORE INSERT ON charges FOR EACH ROW
    WHEN (NEW.day = '${waitingDay}' AND NEW.customer = 4) EXECUTE FUNCTION wait();
  SELECT pg_advisory_lock(41)`;

test('the billing example charges once a day through repairs, and its page shows the gap', {
  timeout: 600_000,
}, async (context) => {
  requireProgram(context, findDatabaseProgram('postgres') ?? 'postgres');
  const viewport = { width: 1_440, height: 860 };
  const { page, errors, see } = await open(context, { viewport, timezoneId: 'Asia/Tokyo' });
  await using database = await startPostgres();
  await using cluster = await startCluster({ nodes: 3, flags: ['--election-timeout', '2s'] });
  await using client = await connect(cluster.endpoints);
  const db = new pg.Client(database.url);
  await db.connect();
  await using _closeDb = { [Symbol.asyncDispose]: () => db.end() };
  const rows = async (sql: string) => (await db.query({ text: sql, rowMode: 'array' })).rows;
  const raftctl = async (...args: string[]) =>
    expect(await startRaftctl(cluster.endpoints, ['job', ...args]).exit).toBe(0);
  const lastMs = Math.floor((Date.now() - DAY_MS / 8) / DAY_MS) * DAY_MS + DAY_MS / 8;
  const nightsAgo = (count: number) => new Date(lastMs - count * DAY_MS).toISOString();
  const dayOf = (count: number) => nightsAgo(count).slice(0, 10);
  const job = client.job('billing');
  using example = billingExample(cluster.endpoints, database);
  await db.query(example.schema + obstacles(dayOf(3), dayOf(1)));

  // Six nights succeed, the next fails halfway, and the three after it are missed.
  await client.put('schedule/billing', JSON.stringify({ tick: nightsAgo(10) }));
  const first = example.start();
  await expect.poll(async () => (await job.show()).problem).toMatch(/declined/);
  await raftctl('pause', 'billing');
  await page.goto(`http://${cluster.address('n1')}/#job=billing`);
  await see('Ticks', /[45] owed/);
  await see('Ticks', '6 succeeded');
  await see('Runs', '03:00:00 UTC');
  await review(page, 'billing-gap');

  await db.query('ALTER TABLE charges DROP CONSTRAINT declined');
  await raftctl('trigger', 'billing');
  await raftctl('backfill', 'billing', '--from', nightsAgo(30), '--yes');
  await raftctl('resume', 'billing');
  await expect
    .poll(() => rows('SELECT 1 FROM pg_locks WHERE objid = 41 AND NOT granted'))
    .toHaveLength(1);
  first.kill('SIGKILL');
  example.start();
  await db.query('SELECT pg_advisory_unlock(41)');
  const gaps = async () => (await job.ticks()).filter(({ outcome }) => outcome !== 'succeeded');
  await expect.poll(gaps, { timeout: 180_000, interval: 250 }).toEqual([]);
  await page.locator('.calendar .tick:not(.succeeded)').first().waitFor({ state: 'detached' });
  expect(await page.locator('.calendar .succeeded').count()).toBeGreaterThanOrEqual(32);
  await review(page, 'billing-repaired');

  const days = await rows(`SELECT day::text, count(*)::int, count(DISTINCT customer)::int
    FROM charges GROUP BY day ORDER BY day`);
  // Before 03:00, the trigger is the first tick of its day.
  const expected = days.map((_, at) => [dayOf(30 - at), 6, 6]);
  expect([days, days.length >= 31]).toEqual([expected, true]);
  await expect(db.query("INSERT INTO charges VALUES (1, '2020-01-01', 1)")).rejects.toThrow(
    /fenc/i,
  );
  expect(errors).toEqual([]);
});

test('the dashboard shows one application', async (context) => {
  const { page, errors, follow, see } = await open(context, {
    viewport: { width: 375, height: 860 },
  });
  await using cluster = await startCluster({ nodes: 1 });
  await using stack = new AsyncDisposableStack();
  for (const namespace of ['shop', 'shop2']) {
    const client = stack.use(await connect(cluster.endpoints, { namespace }));
    await client.auth.addApp(namespace);
    await client.put('schedule/cleanup', JSON.stringify({ tick: new Date().toISOString() }));
    await client.lock('report').acquire();
  }
  await page.goto(`http://${cluster.address('n1')}/`);
  await see('Elections and locks', 'shop2/report');
  await page.getByLabel('Application').selectOption('shop');
  await page.waitForURL(/app=shop$/);
  for (const [view, region, name] of [
    ['Overview', 'Elections and locks', 'shop/report'],
    ['Jobs', 'Scheduled jobs', 'shop/cleanup'],
    ['Keys', 'Keys', 'schedule/shop/cleanup'],
  ]) {
    await follow(view);
    await see(region, name);
    expect(await page.locator('main').innerText()).not.toMatch(/shop2|you lack/);
  }
  await review(page, 'application');
  await page.getByLabel('Application').selectOption('');
  await see('Keys', 'schedule/shop2/cleanup');
  expect(errors).toEqual([]);
});

test('the playground names the successor after two quick freezes, and a starting node', async (context) => {
  const { page, click } = await open(context, { viewport: { width: 1_440, height: 860 } });
  await using playground = await startPlayground();
  const api = `${playground.url}api/playground`;
  const view = async () => JSON.parse((await httpGet(api)).body);
  const freezeLeader = async () => {
    let leader;
    const leads = (it) => it.leads && it.state === 'running';
    await expect.poll(async () => (leader = (await view()).workers.find(leads))).toBeDefined();
    await httpGet(`${api}/${leader.id}/freeze`, { method: 'POST' });
    const state = async () => (await view()).workers.find(({ id }) => id === leader.id).state;
    await expect.poll(state).toBe('frozen');
    return leader.id;
  };
  const restore = (id) => httpGet(`${api}/${id}/restore`, { method: 'POST' });
  // On a busy machine, a leader can lose its lease before it freezes, and then has no late charge.
  let freeze;
  while (!freeze?.lateCharge || !freeze.successor) {
    for (const { id } of (await view()).workers) await restore(id);
    const first = await freezeLeader();
    await freezeLeader();
    await restore(first);
    const isOver = async () => !({ freeze } = await view()).freeze || 'lateCharge' in freeze;
    await expect.poll(isOver, { timeout: 200_000 }).toBe(true);
  }
  await page.goto(playground.url);
  const story = await page.getByText(`${freeze.worker} woke up and sent invoice`).innerText();
  const [stale, successor] = story.match(/(?<=token )\d+/g).map(BigInt);
  expect.soft(successor, story).toBeGreaterThan(stale);

  await click('Kill n1');
  await click('Restart n1');
  await page
    .getByRole('listitem')
    .filter({ hasText: /^n1\s*up/ })
    .waitFor();
  const { address } = (await view()).nodes[0];
  expect((await httpGet(`http://${address}/livez`)).status).toBe(200);
});
