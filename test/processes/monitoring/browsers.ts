// Opens the dashboard in several browsers at once, so that one cluster serves them all. Playwright
// drives Chromium. It supports only its own build of Firefox, so Puppeteer drives Debian's.

import { connect } from '@raftd/client';
import type { LocalCluster } from '@raftd/scripts';
import { type Browser, type BrowserContextOptions, chromium } from 'playwright-core';
import type { Browser as Firefox } from 'puppeteer-core';
import { afterAll, expect, type TestContext } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { startProxy } from '../../src/proxies.js';
import { requireProgram } from '../../src/require-program.js';
import { Tab } from './tab.js';

/** Under this name the page is no secure context, as on a private network without TLS. */
const PROXY_HOST = 'raftd.test';
const IS_SOAK = process.env['RAFTD_SOAK'] !== undefined;
const VIEWPORT = { width: 1_440, height: 860 };
const env = { ...process.env, TZ: 'Asia/Tokyo' };

/** Runs the steps in all tabs at once. */
export type InEachTab = (steps: (tab: Tab) => Promise<unknown>) => Promise<void>;

let sharedChromium: Promise<Browser> | undefined;
let sharedFirefox: Promise<Firefox> | undefined;
let users = 0;

afterAll(async () => {
  await Promise.all([sharedChromium, sharedFirefox].map(async (it) => (await it)?.close()));
});

async function inChromium(
  context: TestContext,
  name: string,
  url: string,
  options: BrowserContextOptions = {},
): Promise<Tab> {
  const executablePath = requireProgram(context, 'chromium-headless-shell');
  const hosts = `--host-resolver-rules=MAP ${PROXY_HOST} 127.0.0.1`;
  const args = ['--disable-gpu', '--disable-quic', hosts];
  sharedChromium ??= chromium.launch({ executablePath, args, env });
  const browser = await sharedChromium;
  const page = await browser.newPage({ viewport: VIEWPORT, ignoreHTTPSErrors: true, ...options });
  context.onTestFinished(() => page.close());
  return new Tab(name, url, page, {
    resize: (size) => page.setViewportSize(size),
    intercept: (answerTo) =>
      page.route('**/api/**', (route) => {
        const answer = answerTo(route.request().url());
        return answer ? route.fulfill(answer) : route.continue();
      }),
  });
}

async function inFirefox(context: TestContext, url: string): Promise<Tab> {
  const executablePath = requireProgram(context, 'firefox-esr');
  const { launch } = await import('puppeteer-core');
  sharedFirefox ??= launch({
    browser: 'firefox',
    executablePath,
    env,
    acceptInsecureCerts: true,
    defaultViewport: VIEWPORT,
    // Without this, Firefox contacts its vendor's services.
    extraPrefsFirefox: { 'network.dns.disabled': true },
  });
  const session = await (await sharedFirefox).createBrowserContext();
  context.onTestFinished(() => session.close());
  const page = await session.newPage();
  return new Tab('Firefox', url, page, {
    resize: (size) => page.setViewport(size),
    intercept: async (answerTo) => {
      page.on('request', (request) => {
        const answer = answerTo(request.url());
        // The page may have canceled the request.
        (answer ? request.respond(answer) : request.continue()).catch(() => undefined);
      });
      await page.setRequestInterception(true);
    },
  });
}

async function together(opening: readonly Promise<Tab>[]): Promise<InEachTab> {
  const tabs = await Promise.all(opening);
  return async (steps) => {
    const results = await Promise.allSettled(tabs.map(steps));
    for (const [at, result] of results.entries()) {
      if (result.status === 'fulfilled') continue;
      throw new Error(`in ${tabs[at].name}: ${result.reason.message}`, { cause: result.reason });
    }
    expect(tabs.flatMap(({ errors }) => errors)).toEqual([]);
  };
}

/** Opens one tab for a page that needs no login. */
export function visitInChromium(context: TestContext, url: string): Promise<Tab> {
  return inChromium(context, 'Chromium', url);
}

/** Opens a tab in Chromium for a page that needs no login, and in the soak one in Firefox too. */
export function visit(context: TestContext, url: string): Promise<InEachTab> {
  const others = IS_SOAK ? [inFirefox(context, url)] : [];
  return together([visitInChromium(context, url), ...others]);
}

/**
 * Creates a user of a secure cluster, and opens a tab for it in Chromium with a client certificate.
 * With `everywhere`, it also logs in with an API token, in Chromium behind nginx and in Firefox.
 */
export async function visitAs(
  context: TestContext,
  cluster: LocalCluster,
  permissions: readonly object[] = [{ access: 'admin' }],
  { everywhere = IS_SOAK } = {},
): Promise<InEachTab> {
  users += 1;
  const name = `user${users}`;
  await using client = await connect(cluster.endpoints, cluster.admin);
  await client.auth.addRole(name, permissions);
  await client.auth.addUser({ name, roles: [name] });
  await cluster.certificates.create('client', name);
  const { cert: certPath, key: keyPath } = cluster.certificates.of(name);
  const origin = `https://${cluster.address('n1')}`;
  const withCertificate = () =>
    inChromium(context, 'Chromium with a client certificate', `${origin}/`, {
      clientCertificates: [{ origin, certPath, keyPath }],
    });
  if (!everywhere) return together([withCertificate()]);
  const proxy = await startProxy('nginx', requireProgram(context, 'nginx'), cluster);
  context.onTestFinished(() => proxy[Symbol.asyncDispose]());
  const login = `${name}:${encodeURIComponent((await client.auth.createToken(name)).token)}`;
  await expect.poll(() => httpGet(`http://127.0.0.1:${proxy.port}/raftd/livez`)).toBeDefined();
  return together([
    withCertificate(),
    inChromium(
      context,
      'Chromium behind nginx',
      `http://${login}@${PROXY_HOST}:${proxy.port}/raftd/`,
    ),
    inFirefox(context, `https://${login}@${cluster.address('n1')}/`),
  ]);
}
