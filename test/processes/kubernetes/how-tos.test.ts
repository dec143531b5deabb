import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raftd/client';
import { allocatePorts } from '@raftd/scripts';
import { expect, test } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { untilVoters } from '../../src/index.js';
import { blocksOf, docsPage, patternOf, stepsOf } from '../../src/page.js';
import { Pods } from './pods.js';
import { makeSite, read } from './site.js';

const ASKING = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
const SOON = { timeout: 60_000, interval: 500 };
const THREE = ['raftd-0', 'raftd-1', 'raftd-2'];

/** Lines in any order, with any column widths. */
const linesOf = (lines: string[]) => lines.map((line) => line.replace(/ +/g, ' ').trim());

test('real nodes follow docs/operations/kubernetes.md', {
  tags: ['programs'],
  timeout: 900_000,
}, async (context) => {
  const site = makeSite(context);
  const pods = new Pods(site, await allocatePorts(5));
  const variables = {};
  const execute = async (command: string): Promise<string> => {
    if (command.includes(' port-forward ')) {
      variables.RAFTD_ENDPOINTS = pods.addresses[0];
      return '';
    }
    const [, first, filter] = /(.*) \| (grep .*)/.exec(command) ?? [];
    if (filter) return site.run(['bash', '-c', `${filter} <<< "$0"`, await execute(first)]);
    const expanded = await site.run(['bash', '-euc', `printf '%s\\0' ${command}`]);
    const [program, ...args] = expanded.split('\0').slice(0, -1);
    if (program === 'kubectl') return pods.kubectl(args);
    if (program === 'helm') await pods.helm(args);
    else if (program === 'raftctl') return site.run([program, '--timeout=60s', ...args], variables);
    else if (program !== 'export') return site.run([program, ...args]);
    else Object.assign(variables, Object.fromEntries(args.map((arg) => arg.split('='))));
    return '';
  };
  const followed = [];
  const follow = async (heading: string) => {
    for (const { command, output } of stepsOf(docsPage('operations/kubernetes', heading))) {
      followed.push(command);
      const printed = async () => {
        const text = (await execute(command)).replace(/127\.0\.0\.1:\d+/g, (address) => {
          return `raftd-${pods.addresses.indexOf(address)}.raftd.raftd.svc:7400`;
        });
        return linesOf(text.split('\n')).filter(Boolean).sort();
      };
      const lines = linesOf(output.filter((line) => line !== '...'))
        .sort()
        .map((line) => expect.stringMatching(`^${patternOf(line)}$`));
      const shown = output.includes('...') ? expect.arrayContaining(lines) : lines;
      // These are repeated until the cluster has settled.
      if (/raftctl (member|status|doctor)/.test(command)) {
        await expect.poll(printed, { ...SOON, message: command }).toEqual(shown);
      } else expect(await printed(), command).toEqual(shown);
    }
  };

  // The upgrade replaces this tag with the chart's.
  const values = join(site.cwd, 'values.yaml');
  writeFileSync(values, read(values).replace('image:', 'image:\n  tag: previous'));
  await follow('Install');
  expect(pods.starts).toBe(3);
  const secret = join(site.cwd, 'raftd.secret');
  const tls = { ca: secret, cert: secret, key: secret };
  for (const domain of ['', '.raftd', '.raftd.svc', '.raftd.svc.cluster.local']) {
    const options = { ca: read(`${secret}.crt`), servername: `raftd-client${domain}` };
    expect((await httpGet(`https://${pods.addresses[1]}/metrics`, options)).status).toBe(401);
  }
  await follow('Connect');
  await execute('raftctl auth disable');
  await expect.poll(() => execute('raftctl auth status')).toContain('authentication is on');
  const endpoints = pods.addresses.slice(0, 3).join();
  const campaign = (client) => client.election('e').campaign({ candidate: 'a', ttlMs: 30_000 });

  // One grant and a stream of guarded writes last through all procedures that lose nothing.
  await using worker = await connect(endpoints, { ...ASKING, tls });
  const grant = await campaign(worker);
  const guards = [{ election: 'e', token: grant.token }];
  let writes = 0;
  let isDone = false;
  const writing = (async () => {
    for (; !isDone; writes += 1) {
      await worker.put('count', String(writes), { guards });
      await sleep(20);
    }
  })();
  writing.catch(() => undefined);
  for (const [heading, starts] of [
    ['Upgrade', 6],
    ['Replace a lost volume', 7],
    ['Enlarge the volumes', 7],
    ['Scale from three to five', 9],
    ['Scale from five to three', 9],
  ]) {
    const before = writes;
    await follow(heading);
    expect(pods.starts, heading).toBe(starts);
    await Promise.race([writing, expect.poll(() => writes, SOON).toBeGreaterThan(before)]);
  }
  const [install] = blocksOf(docsPage('operations/kubernetes', 'Replace the secret'), 'sh');
  for (let stage = 1; stage <= 3; stage += 1) {
    await execute('raftctl secret replace');
    await execute(install.slice(0, install.indexOf('\\')));
  }
  await expect.poll(() => execute('raftctl secret status'), SOON).toContain('next: nothing');
  isDone = true;
  await writing;
  expect(grant.signal.aborted).toBe(false);
  const written = { version: writes, valueText: String(writes - 1) };
  expect(await worker.get('count')).toMatchObject(written);
  await expect.poll(() => worker.checkState(), SOON).toMatchObject({ agree: true });
  const ticks: number[] = [];
  const runTick = (client) => {
    const stop = new AbortController();
    const options = { cron: '* * * * * *', missed: 'all', signal: stop.signal };
    return client.schedule('billing', options, ({ scheduledAt }) => {
      ticks.push(scheduledAt.getTime());
      stop.abort();
    });
  };
  await runTick(worker);
  await worker.close();

  let { token } = grant;
  const expectRecovered = async () => {
    await using client = await connect(endpoints, { ...ASKING, tls });
    await untilVoters(client, THREE);
    await runTick(client);
    expect(ticks).toEqual([...new Set(ticks)]);
    expect(await client.get('count')).toMatchObject(written);
    expect(await client.auth.status()).toMatchObject({ enabled: true });
    const next = await campaign(client);
    expect(next.token).toBeGreaterThan(token);
    ({ token } = next);
  };
  // With a shorter interval, a restart saves a backup that has all the writes.
  await execute('helm upgrade raftd ./raftd -n raftd --reuse-values --set backup.interval=2s');
  await execute('kubectl delete pod raftd-0');
  await expect.poll(() => pods.logOf('raftd-0'), SOON).toContain('"event":"backup_saved"');
  await follow('Copy a backup');
  await execute('helm upgrade raftd ./raftd -n raftd --reuse-values --set backup.interval=1h');
  await execute('kubectl delete pvc data-raftd-1 data-raftd-2');
  await execute('kubectl delete pod raftd-1 raftd-2');
  await follow('Recover from the loss of a majority');
  expect(pods.logOf('raftd-0')).toContain('"event":"cluster_forced"');
  await expectRecovered();

  // To keep CI short, only `npm run soak -- lost-volumes` goes on.
  if (process.env['RAFTD_LOST_VOLUMES'] !== '1') return;
  await follow('Restore a backup');
  // With all three volumes empty, the other two waited instead of forming a cluster.
  for (const pod of THREE.slice(1)) {
    expect(pods.logOf(pod)).toMatch(/waiting_for_cluster.*cluster_joined.*member_started/s);
  }
  await expectRecovered();
  // A restore ignores the settings that need TLS.
  const secure = { RAFTD_AUTH_ADMIN: 'admin', RAFTD_CLIENT_CERT_AUTH: 'true' };
  await site.run(['raftctl', 'snapshot', 'restore', 'raftd.backup'], secure);
  expect(followed).toHaveLength(stepsOf(docsPage('operations/kubernetes')).length);
});
