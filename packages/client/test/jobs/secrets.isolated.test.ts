import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { withTestCluster } from '@raftd/testing';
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
  ['mysql -ps3cret@1', { DATABASE_URL: 'mysql://app:s3cret%401@db/shop' }, 'mysql -p***'],
  ['{"p":"s3cret\\"1"}', { DB_PW: 's3cret"1' }, '{"p":"***"}'],
  ['bad s3cret-key', { SECRET_KEY_BASE: 's3cret-key' }, 'bad ***'],
  ['clone https://ghp_s3cret0123456789@git/shop', {}, 'clone https://***@git/shop'],
  ['GET https://maps/?api_key=s3cret&z=1', {}, 'GET https://maps/?api_key=***&z=1'],
  ['a\n    at ws://a:s3cret@db (/x.js:1:1)', {}, 'a\n    at ws://a:***@db (/x.js:1:1)'],
])('the history hides the secret in %s', async (message, variables, expected) => {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const { text, keys } = await stored(new Error(message, { cause: new Error(`(${message} )`) }));
  expect(text).toBe(`${expected}: (${expected} )`);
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
  ['{"url":"http://api:8080","user":"ada@example.com"}', {}],
  ['GET http://[::1]:8080/users/ada@example.com', {}],
  ['update reports/3600.csv', { SORT_KEY: 'date', S3_KEY_PREFIX: 'reports', TOKEN_TTL: '3600' }],
])('the history keeps %s', async (message, variables) => {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  expect((await stored(new Error(message))).text).toBe(message);
});

test('a tick fails as usual if a test has put a number into process.env', async () => {
  const { env } = process;
  onTestFinished(() => void (process.env = env));
  process.env = { ...env, PORT: 3000 };
  expect((await stored(new Error('down'))).text).toBe('down');
});
