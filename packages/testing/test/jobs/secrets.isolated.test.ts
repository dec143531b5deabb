import { afterEach, expect, test, vi } from 'vitest';
import { withTestCluster } from '../../src/index.js';
import { HOUR, worker } from './worker.js';

afterEach(() => vi.unstubAllEnvs());

/** Fails one tick, and returns its stored error and the text of all keys. */
function stored(error: unknown) {
  return withTestCluster({ nodes: 1 }, async (cluster) => {
    const options = { cron: '@hourly', onError: () => undefined };
    const { client } = await worker(cluster, () => Promise.reject(error), options);
    await cluster.jump(HOUR);
    const [run] = await client.job('job').runs();
    const { records } = await client.rangeAll({ prefix: 'schedule/' });
    return { text: run.error, keys: records.map(({ valueText }) => valueText).join() };
  });
}

test.each([
  ['psql postgres://app:s3cret@db/shop', {}, 'psql postgres://app:***@db/shop'],
  ['redis://:s3cret@db and amqp://a:s3cret@mq', {}, 'redis://:***@db and amqp://a:***@mq'],
  ['mysql://app:s3cret/@#@db:3306/shop', {}, 'mysql://app:***@db:3306/shop'],
  ['jdbc:mysql://db/shop?password=s3cret&ssl=1', {}, 'jdbc:mysql://db/shop?password=***&ssl=1'],
  ['mysqldump -ps3cret shop', { DB_PASSWORD: 's3cret' }, 'mysqldump -p*** shop'],
  ['refused s3cret', { PGPASSWORD: 's3cret' }, 'refused ***'],
  ['Bearer s3cret', { api_token: 's3cret\n' }, 'Bearer ***'],
  ['key s3cret-long', { A_KEY: 's3cret', AWS_SECRET_ACCESS_KEY: 's3cret-long' }, 'key ***'],
  ['GET /?k=s3cret%2F1', { STRIPE_KEY: 's3cret/1' }, 'GET /?k=***'],
  ['mysql -ps3cret', { DATABASE_URL: 'mysql://app:s3cret@db/shop' }, 'mysql -p***'],
])('the history hides the secret in %s', async (message, variables, expected) => {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const { text, keys } = await stored(new Error('failed', { cause: new Error(message) }));
  expect(text).toBe(`failed: ${expected}`);
  expect(keys).not.toContain('s3cret');
});

test('a secret is hidden before the error is shortened', async () => {
  vi.stubEnv('DB_PASSWORD', `s3cret${'x'.repeat(2_000)}`);
  expect((await stored(new Error(`-p${process.env.DB_PASSWORD}`))).keys).not.toContain('s3cret');
});

test.each([
  ['GET https://shop:8443/users/ada@example.com', {}],
  ['git@example.com:shop.git ssh://git@example.com:22/shop', {}],
  ['no such file /srv/shop/key.pem', { PWD: '/srv/shop', RAFTD_TLS_KEY: '/srv/shop/key.pem' }],
  ['1 of 30 rows is not true', { TOKEN_TTL: '30', USE_TOKEN: 'true', KEYBOARD: 'rows' }],
])('the history keeps %s', async (message, variables) => {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  expect((await stored(new Error(message))).text).toBe(message);
});
