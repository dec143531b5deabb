// What nodes and clients refuse beyond loopback. Each test has a network of its own.

import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

import { type Machine, PACKAGE } from '../../src/machine/machine.js';
import {
  addHosts,
  attempt,
  createNetwork,
  serve,
  stop,
  untilPrinted,
} from '../../src/machine/programs.js';
import { BUILD_MS, buildRelease, LAST_RELEASE } from '../../src/releases.js';
import { IMAGE_ENV } from '../packaging/docker.js';

const EVENTUALLY = { timeout: 90_000, interval: 250 };
const PEERS = 'n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400';
const RAFTCTL = 'raftctl --timeout 60s --endpoints 10.0.0.1:7400';
const refused = (says: string | RegExp) => ({ code: 2, text: expect.stringMatching(says) });
const filesOf = (name: string) =>
  `--tls-ca tls/ca.crt --tls-cert tls/${name}.crt --tls-key tls/${name}.key`;
const copy = (from: Machine, to: Machine[], ...paths: string[]) => {
  for (const path of paths) for (const host of to) host.write(path, from.read(path));
};

test('an open node starts only on loopback, or with --insecure', async (context) => {
  await using network = await createNetwork(context);
  const [host] = await addHosts(network, 1);
  await host.run(`raftctl cert init --out tls --peers ${PEERS}
    printf '127.0.1.1 near\\n10.0.0.1 far\\n' >> /etc/hosts`);
  const advice = /INSECURE: .*raftctl cert secret raftd.secret.*--secret-file raftd.*--insecure/;
  for (const command of [
    `raftd --id n1 --peers ${PEERS}`,
    `raftd --id n1 --peers ${PEERS} --check-config`,
    'raftd --listen [::]:7400 --advertise 127.0.0.1:7400',
    'raftd --listen far:7400',
    'raftd --id n4 --advertise 10.0.0.1:7400 --join 10.0.0.2:7400',
    `RAFTD_DEFAULT_LISTEN=${IMAGE_ENV.RAFTD_DEFAULT_LISTEN} RAFTD_INSECURE=false raftd`,
  ])
    expect(await attempt(host, command), command).toMatchObject(refused(advice));
  await host.run('! ls -d *.raftd');
  const withTls = `raftd --listen 10.0.0.1:7400 --bootstrap ${filesOf('n1')}`;
  expect(await attempt(host, withTls)).toMatchObject(refused(/INSECURE: .*--auth-admin admin/));

  host.write(
    'embed.mjs',
    `import { startNode } from '${PACKAGE}/dist/node/dist/index.js';
    const options = { listen: '10.0.0.1:7400', dataDir: 'embedded', bootstrap: true };
    await startNode(options).catch(({ code, message }) => console.log(code, message));
    await (await startNode({ ...options, insecure: true })).close();`,
  );
  expect(await host.run('node embed.mjs')).toMatch(/^INSECURE .*`secretFile`.*`insecure`/m);

  for (const command of [
    'raftd --listen near:7400',
    'raftd --listen [::1]:7400',
    'raftd --listen 10.0.0.1:7400 --insecure',
    'RAFTD_INSECURE=1 raftd --listen 0.0.0.0:7400',
    `${withTls} --client-cert-auth`,
    `${withTls} --tls-mode optional --insecure`,
  ])
    await stop(await serve(host, `${command} --bootstrap --data-dir "$(mktemp -d -p .)"`));
});

test('a node with TLS serves only if its cluster has authentication on', async (context) => {
  await using network = await createNetwork(context);
  const [host] = await addHosts(network, 1);
  await host.run(`raftctl cert init --out tls --peers ${PEERS}`);
  const command = `raftd --listen 10.0.0.1:7400 ${filesOf('n1')}`;
  const admin = (line: string) => host.run(`${RAFTCTL} ${filesOf('admin')} ${line}`);
  let node = await serve(host, `${command} --insecure --bootstrap`);
  await admin('put key value');
  await stop(node);

  const stranger = host.start(`${RAFTCTL} --tls-ca tls/ca.crt get key`);
  expect(await attempt(host, command)).toMatchObject(refused(/INSECURE: .*--auth-admin admin/));
  await stop(stranger);
  expect(stranger.text).not.toContain('value');
  // Workers read this variable too, so it may come from a shared file.
  const optional = `RAFTD_TLS_MODE=optional ${command}`;
  expect(await attempt(host, optional)).toMatchObject(refused(/INSECURE: .*RAFTD_TLS_MODE/));

  node = await serve(host, `${command} --insecure`);
  await admin('auth enable');
  await stop(node);
  for (const line of [optional, command]) {
    node = await serve(host, line);
    expect(await admin('get key')).toBe('value');
    await stop(node);
  }
});

test('a client sends no token or password in plain text beyond loopback', async (context) => {
  await using network = await createNetwork(context);
  const [host] = await addHosts(network, 1);
  await serve(host, 'raftd --listen 0.0.0.0:7400 --advertise 10.0.0.1:7400 --insecure --bootstrap');
  await host.run(`${RAFTCTL} user add billing --role admin; ${RAFTCTL} user token billing > token
    echo 'a password' > password; ${RAFTCTL} user password billing --new-password-file password
    ${RAFTCTL} snapshot save open.backup`);
  for (const login of ['--api-token-file token', '--user billing --password-file password']) {
    const command = `${RAFTCTL} auth status ${login}`;
    for (const variable of ['', 'RAFTD_INSECURE=false'])
      expect(await attempt(host, `${variable} ${command}`)).toMatchObject(
        refused(/10.0.0.1:7400.*plain text.*RAFTD_TLS_CA.*RAFTD_INSECURE/),
      );
    for (const variable of ['RAFTD_INSECURE=true', 'RAFTD_TLS_MODE=optional'])
      expect(await host.run(`${variable} ${command}`)).toContain('you are billing');
  }
  const from = 'import etcd --from 10.0.0.1:7400 --from-user billing --from-password-file password';
  expect(await attempt(host, `${RAFTCTL} ${from}`)).toMatchObject(refused('RAFTD_INSECURE'));
});

test('a client on loopback does not follow a redirect with its token', async (context) => {
  await using network = await createNetwork(context);
  const hosts = await addHosts(network, 2);
  const flags = '--peers n1=10.0.0.1:7400,n2=10.0.0.2:7400 --listen 0.0.0.0:7400 --insecure';
  await Promise.all(hosts.map((it, at) => serve(it, `raftd --id n${at + 1} ${flags} --bootstrap`)));
  // Only the connections of the user `tunnel` are counted, because the nodes run as root.
  await hosts[0].run(`${RAFTCTL} user add billing --role admin
    ${RAFTCTL} user token billing > token
    ${RAFTCTL} leader transfer --to n2; useradd tunnel
    nft 'add table ip seen; add chain ip seen out { type filter hook output priority 0; }
      add rule ip seen out skuid tunnel ip daddr 10.0.0.0/8 counter'`);
  const printed = await hosts[0].run(`export RAFTD_API_TOKEN=$(< token); cd /
    chmod 755 /usr/local/bin/raftctl
    for line in 'put key value' 'get key' status doctor; do
      runuser -u tunnel -- raftctl --timeout 60s --endpoints 127.0.0.1:7400 $line || true
    done
    nft list table ip seen`);
  expect(printed).toMatch(/^OK.*^value/ms);
  expect(printed).toContain('counter packets 0 ');
});

test('a saved backup is private, also without users', async (context) => {
  await using network = await createNetwork(context);
  const [host] = await addHosts(network, 1);
  await serve(host, 'raftd');
  const script = 'umask 022; raftctl --timeout 60s snapshot save open.backup; stat -c %a *.backup';
  expect(await host.run(script)).toMatch(/\n600\n$/);
});

/** Takes a lock with the client in `root`, and then writes under it each time `go` appears. */
const holderOf = (root: string) => `
  import { existsSync, rmSync } from 'node:fs';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { connect } from '${root}/dist/client/dist/index.js';
  const slow = { timeoutMs: 60_000, callTimeoutMs: 60_000 };
  const client = await connect('10.0.0.1:7400,10.0.0.2:7400,10.0.0.3:7400', slow);
  const lock = await client.lock('report').acquire({ ttlMs: 60_000 });
  for (let count = 0; ; count += 1) {
    await lock.guard.put('report', 'written');
    console.log('held', count, (await client.auth.status()).enabled);
    while (!existsSync('go')) await sleep(50);
    rmSync('go');
  }`;

/** Three hosts for nodes, and one for clients, which all have the last release in /opt/old. */
async function makeSite(context, network) {
  const released = await buildRelease(context, LAST_RELEASE);
  const [own, ...hosts] = (await addHosts(network, 4)).reverse();
  hosts.reverse();
  for (const host of [own, ...hosts])
    await host.run(`ln -s ${join(dirname(released.bin('raftd')), '../../..')} /opt/old`);
  own.write('holder.mjs', holderOf('/opt/old'));
  const old = 'node /opt/old/packages/cli/bin/raftd.js';
  const start = (at: number, program: string, flags: string) =>
    serve(hosts[at], `${program} --id n${at + 1} --peers ${PEERS} ${flags}`);
  let [nodes, holder, writes] = [[], undefined, 0];
  const expectHeld = async () => {
    own.write('go', '');
    await untilPrinted(holder, `held ${(writes += 1)} `);
    return holder.text.trim().split(' ').at(-1);
  };
  return {
    own,
    hosts,
    expectHeld,
    async startOld(flagsOf: (id: string) => string) {
      nodes = await Promise.all(hosts.map((_, at) => start(at, old, flagsOf(`n${at + 1}`))));
    },
    async hold(variables: string) {
      holder = own.start(`${variables} node holder.mjs`);
      await untilPrinted(holder, 'held 0 ');
    },
    async restartEach(flagsOf: (id: string) => string) {
      for (const [at, host] of hosts.entries()) {
        await stop(nodes[at]);
        nodes[at] = await start(at, 'raftd', flagsOf(`n${at + 1}`));
        const ready = () => host.run(`curl -sk https://${host.address}:7400/readyz`);
        await expect.poll(ready, EVENTUALLY).toMatch(/^ok/);
        await expectHeld();
      }
    },
  };
}

test('an open cluster of the last release becomes secure while a lock stays held', {
  timeout: BUILD_MS,
}, async (context) => {
  await using network = await createNetwork(context);
  const { own, hosts, ...site } = await makeSite(context, network);
  await site.startOld(() => '--insecure --bootstrap');
  await own.run(`raftctl cert secret raftd.secret
    ${RAFTCTL} role add worker --campaign report --write report
    ${RAFTCTL} user add billing --role worker; ${RAFTCTL} user token billing > token`);
  copy(own, hosts, 'raftd.secret');
  await site.hold(
    'RAFTD_TLS_CA=raftd.secret.crt RAFTD_API_TOKEN_FILE=token RAFTD_TLS_MODE=optional',
  );
  await site.restartEach(() => '--secret-file raftd.secret --tls-mode optional --insecure');
  await own.run(`${RAFTCTL} auth enable --secret-file raftd.secret`);
  await site.restartEach(() => '--secret-file raftd.secret');
  expect(await site.expectHeld()).toBe('true');
  expect((await attempt(own, `${RAFTCTL} get report`)).text).toContain('requires TLS');
  const anonymous = await attempt(own, `${RAFTCTL} get report --tls-ca raftd.secret.crt`);
  expect(anonymous.text).toContain('UNAUTHENTICATED');
});

test('a cluster of the last release with its own CA upgrades while a lock stays held', {
  timeout: BUILD_MS,
}, async (context) => {
  await using network = await createNetwork(context);
  const { own, hosts, ...site } = await makeSite(context, network);
  await own.run(`raftctl cert init --out tls --peers ${PEERS}; tar -cf tls.tar tls`);
  copy(own, hosts, 'tls.tar');
  for (const host of hosts) await host.run('tar -xf tls.tar');
  await site.startOld((id) => `${filesOf(id)} --auth-admin admin`);
  await site.hold(
    'RAFTD_TLS_CA=tls/ca.crt RAFTD_TLS_CERT=tls/admin.crt RAFTD_TLS_KEY=tls/admin.key',
  );
  // Without --auth-admin, only the stored state shows that authentication is on.
  await site.restartEach(filesOf);
  expect(await site.expectHeld()).toBe('true');
});
