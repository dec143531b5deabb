import { connect } from '@raftd/client';
import axe from 'axe-core';
import { chromium, type Page } from 'playwright-core';
import { expect, test, type TestContext } from 'vitest';
import { httpGet } from '../src/http-get.js';
import { startPlayground } from '../src/playground.js';
import { requireProgram } from '../src/require-program.js';

const HTML = '<img src=x onerror="alert(1)"> & #?/%';

/** Set this to a directory to keep a screenshot of every checked state. */
const SCREENSHOTS = process.env['SCREENSHOTS'];

/** For each node's card, whether it or one of its parents is shown without color. */
const GREY_NODES = `[...document.querySelectorAll('.nodes > li')].map((card) =>
  [card, card.parentElement].some((it) => getComputedStyle(it).filter !== 'none'))`;

async function open(context: TestContext, options: object) {
  const executablePath = requireProgram(context, 'chromium');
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
  const { violations } = await page.evaluate<axe.AxeResults>('axe.run({ preload: false })');
  expect(violations.map(({ id, nodes }) => `${name} ${id} ${nodes[0]?.html}`)).toEqual([]);
  const tooWide = `[...document.querySelectorAll('html, .card')]
    .filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.innerText)`;
  expect(await page.evaluate(tooWide)).toEqual([]);
}

test.for([
  [1_440, 'light'],
  [390, 'dark'],
] as const)('the playground at %d pixels, %s', async ([width, colorScheme], context) => {
  const viewport = { width, height: 860 };
  const { page, errors, click, follow, see } = await open(context, { viewport, colorScheme });
  await using playground = await startPlayground();
  await page.goto(playground.url);
  await see('Cluster health', 'Healthy');

  const button = await page.getByText('Freeze the leading worker').boundingBox();
  expect(button.y + button.height, 'on the first screen').toBeLessThan(viewport.height);
  await click('Freeze the leading worker');
  const refusal = page.getByText('so the write was refused');
  const [frozen] = (await refusal.innerText()).split(' ');
  await page.locator('tr', { hasText: 'sample/billing' }).locator('.badge.bad').waitFor();
  await review(page, 'overview');
  await follow('sample/billing');
  await see('Timeline', new RegExp(`(?!${frozen})worker-. took over from ${frozen}`));
  await see('Timeline', 'lease expired');
  await see('Timeline', `${frozen} used stale token`);
  await review(page, 'election');

  await follow('Overview');
  const leader = page.locator('[data-role=leader] h3').first();
  const killed = await leader.innerText();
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
  await see('Cluster health', 'Healthy');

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
  await follow('Jobs');
  await see('Scheduled jobs', 'At 03:00, every day (UTC)');
  await page.getByRole('img', { name: /^succeeded, succeeded, failed/ }).waitFor();
  await review(page, 'jobs');
  await follow('nightly');
  const lastRun = page.getByRole('region', { name: 'Runs' }).getByRole('listitem').first();
  expect(await lastRun.innerText()).toMatch(/^failed\s.* on host-a\s.*declined <img src=x/s);
  expect(await page.locator('main img').count()).toBe(0);
  await review(page, 'job');
  expect(errors).toEqual([]);
});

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
    await see('Cluster health', 'Healthy');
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
  await see('Cluster health', 'Healthy');
  expect(await page.getByText('Playground').count()).toBe(0);
});
