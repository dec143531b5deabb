// The settings of docs/guides/hosted-platforms.md, with a plain process in place of the container.

import { expect, test } from 'vitest';

import { requireProgram } from '../../src/index.js';
import { PACKAGE } from '../../src/machine/machine.js';
import {
  addHosts,
  attempt,
  createNetwork,
  serve,
  stop,
  untilPrinted,
} from '../../src/machine/programs.js';
import { blocksOf, docsPage } from '../../src/page.js';
import { IMAGE_ENV } from '../packaging/docker.js';
import { EVENTUALLY, shipped } from './site.js';

const HEALTH_CHECK = /https\.get.*\n.*/
  .exec(shipped('docker/compose.yaml'))[0]
  .replace(/fs\.readFileSync\((.*?)\)/, '$1');

const WORKER = `
  import { existsSync } from 'node:fs';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { connect } from '${PACKAGE}/dist/client/dist/index.js';
  const client = await connect(undefined, { timeoutMs: 60_000, callTimeoutMs: 60_000 });
  const lock = await client.lock('report').acquire({ ttlMs: 600_000 });
  console.log('held');
  while (!existsSync('go')) await sleep(50);
  await lock.guard.put('report', 'written');
  await client.close();`;

/** A service with an empty volume, whose private host name has only an IPv6 address. */
async function makeService(network) {
  const [host] = await addHosts(network, 1);
  await host.run(`echo 'fd00::1 raftd.internal' >> /etc/hosts; ip address add fd00::1/64 dev lo
    raftctl cert secret raftd.secret; install -d -m 755 /var/lib/raftd`);
  const [lines] = blocksOf(docsPage('guides/hosted-platforms'), 'ini');
  const image = Object.entries(IMAGE_ENV).map((entry) => entry.join('='));
  const variables = [...image, ...lines.trim().split('\n')].map((it) => `'${it}'`).join(' ');
  const inContainer = (command: string) =>
    `env ${variables} RAFTD_SECRET_FILE="$(< raftd.secret)" ${command}`;
  const check = () => attempt(host, inContainer(`node -e "${HEALTH_CHECK}"`));
  const untilReady = () => expect.poll(check, EVENTUALLY).toMatchObject({ code: 0 });
  return { host, inContainer, untilReady };
}

test('a node keeps its grants through a deployment, and exits without its data', async (context) => {
  requireProgram(context, 'faketime');
  await using network = await createNetwork(context);
  const { host, inContainer, untilReady } = await makeService(network);
  const first = await serve(host, inContainer('raftd'));
  await untilReady();
  const url = (await host.run(inContainer('raftctl app add shop'))).trim();
  host.write('worker.mjs', WORKER);
  const worker = host.start(`RAFTD_URL='${url}' node worker.mjs`);
  await untilPrinted(worker, 'held');
  expect((await attempt(host, inContainer('raftd'))).text).toContain('DATA_LOCKED');
  await stop(first);
  const second = await serve(host, inContainer('raftd'));
  await untilReady();
  host.write('go', '');
  expect(await worker.exitCode, worker.text).toBe(0);
  await stop(second);
  await host.run(
    'rm -r /var/lib/raftd/* raftd.secret*; faketime -f -2d raftctl cert secret raftd.secret',
  );
  expect((await attempt(host, inContainer('raftd'))).text).toContain('NO_DATA');
});

test('a node exits if root owns its volume, and starts once its user does', async (context) => {
  await using network = await createNetwork(context);
  const { host, inContainer, untilReady } = await makeService(network);
  await host.run('chmod 755 /usr/local/bin/raftd');
  const asUser = inContainer('env -C / setpriv --reuid 1000 --regid 1000 --clear-groups raftd');
  expect(await attempt(host, asUser)).toMatchObject({ code: 12 });
  await host.run('chown 1000 /var/lib/raftd');
  await serve(host, asUser);
  await untilReady();
});
