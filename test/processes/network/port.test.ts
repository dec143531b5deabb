import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raftd/client';
import { startCluster } from '@raftd/scripts';
import { loadCertificates, readPems } from '@raftd/transport';
import { test, vi } from 'vitest';
import { httpGet } from '../../src/http-get.js';
import { leaderOf, logged } from '../../src/index.js';
import { FIXED, SCRATCH } from '../../src/port/conversations.js';
import { Traffic } from '../../src/port/traffic.js';
import { Random } from '../../src/random.js';
import { sampleSize } from '../../suites/samples.js';

const SEED = Number(process.env['RAFTD_SEED'] ?? 2025);
const IS_LONG = process.env['RAFTD_PORT_CONNECTIONS'] !== undefined;
/** For both tests together. */
const CONNECTIONS = Number(process.env['RAFTD_PORT_CONNECTIONS'] ?? 3_000);
/** One of each kind. */
const FREEZES_MIN = 3;
/** Loads the code that a node loads on first use, before the baseline is taken. */
const WARM_UP_CONNECTIONS = 1_000;
/**
 * Growth beyond that of the node without traffic, which has the same log and history. V8 keeps
 * compiling code, so it is not zero.
 */
const GROWTH_BYTES_MAX = 6 * 2 ** 20;
/**
 * A follower's gateway keeps up to three connections to the leader for each of the two logins, for
 * two idle minutes. Only the long run waits for them to close.
 */
const POOLED_SOCKETS = 6;
/** Makes glibc overwrite freed memory, so that a native use after free is likely to crash. */
const CHECKED_MEMORY = ['MALLOC_PERTURB_=165', 'GLIBC_TUNABLES=glibc.malloc.tcache_count=0'];
const WAIT = { timeout: 180_000, interval: 500 };
const REPORTER = new URL('../../dist/port/memory-report.js', import.meta.url);

/** The node's sockets, with the addresses, state and queues of those in the kernel's TCP table. */
function socketsOf({ pid }) {
  const links = readdirSync(`/proc/${pid}/fd`).map((fd) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${fd}`);
    } catch {
      return '';
    }
  });
  const rows = readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .map((row) => row.trim().split(/ +/));
  return links
    .filter((link) => link.startsWith('socket:'))
    .map(
      (link) =>
        rows
          .find((row) => link === `socket:[${row[9]}]`)
          ?.slice(1, 5)
          .join(' ') ?? link,
    );
}

async function memoryOf(node) {
  const askedAt = Date.now();
  node.kill('SIGUSR2');
  const report = () => logged(node, 'memory').find(({ at }) => at >= askedAt);
  return (await vi.waitUntil(report, { timeout: 60_000 })).bytes;
}

/** Returns an administrator's client, and the token of a user who cannot disturb the cluster. */
async function addUsers(cluster, secure) {
  await using setUp = await connect(cluster.endpoints, cluster.admin);
  await setUp.auth.addRole('visitor', [
    { access: 'read', prefix: FIXED.key },
    ...['read', 'write', 'campaign'].map((access) => ({ access, prefix: SCRATCH })),
    { access: 'monitor', prefix: '' },
  ]);
  await setUp.auth.addUser({ name: 'visitor', roles: ['visitor'] });
  await setUp.auth.addUser({ name: 'operator', roles: ['admin'] });
  const { token } = await setUp.auth.createToken('visitor');
  const auth = { token: (await setUp.auth.createToken('operator')).token };
  const admin = await connect(cluster.endpoints, { ...cluster.admin, auth });
  if (secure) await cluster.certificates.create('client', 'visitor');
  else await admin.auth.enable();
  return { admin, token };
}

/** Stops the follower for longer than the handshake timeouts, and the leader only briefly. */
async function freezeRepeatedly(leader, follower, freezes, signal) {
  const random = new Random(SEED);
  const pause = (ms) => sleep(ms, undefined, { signal }).catch(() => undefined);
  for (let round = 0; !signal.aborted; round += 1) {
    await pause(round < 3 ? 2_000 : 10_000);
    const node = round % 3 === 0 ? leader : follower;
    node.kill('SIGSTOP');
    await pause(round % 3 === 1 ? 3_500 : 50 + random.below(150));
    node.kill('SIGCONT');
    freezes.count += 1;
  }
}

const PLAIN = ['plain text', false, 0.7];
const SECURE = ['mutual TLS', true, 0.3];

test.concurrent.for(sampleSize([SECURE], [PLAIN, SECURE]))(
  'valid, mutated and interrupted requests of every protocol leave a cluster running: %s',
  { timeout: 300_000 + WAIT.timeout + CONNECTIONS * 30 },
  async ([name, secure, share], { expect }) => {
    await using cluster = await startCluster({
      nodes: 3,
      secure,
      // The test allows no election, even on a host that leaves the leader without CPU for seconds.
      flags: ['--election-timeout', '5s'],
      wrapper: () => ['env', ...CHECKED_MEMORY, `NODE_OPTIONS=--import=${REPORTER}`],
    });
    const leader = cluster.node(await leaderOf(cluster));
    const follower = cluster.node(cluster.ids.find((id) => id !== leader.id));
    const targets = [leader, follower];
    const spared = cluster.ids.map((id) => cluster.node(id)).find((one) => !targets.includes(one));
    const memory = () => Promise.all([...targets, spared].map(memoryOf));
    // The connections between the nodes are open by now, and those of `leaderOf` are closing.
    await sleep(1_000);
    const socketsBefore = targets.map((node) => socketsOf(node).length);
    const { admin, token } = await addUsers(cluster, secure);
    await using client = admin;
    await client.put(FIXED.key, FIXED.value);
    // The holder shares its event loop with the traffic, which a busy host can stall for seconds.
    const grant = await client.election('held').campaign({ candidate: 'a', ttlMs: 40_000 });
    const terms = async () => (await client.status()).nodes.map(({ term }) => term);
    const termsBefore = await terms();

    const { certificates } = cluster;
    const contextOf = (files) => loadCertificates(readPems(files)).context;
    const traffic = new Traffic({
      seed: SEED,
      ports: targets.map(({ id }) => Number(cluster.address(id).split(':')[1])),
      token,
      tls: secure
        ? {
            user: contextOf(certificates.of('visitor')),
            anonymous: contextOf({ ca: certificates.ca }),
          }
        : undefined,
    });
    const exited = () => targets.filter(({ running }) => !running);
    const expectNoExit = async () => {
      const exits = exited().map(async (node) => [await node.exited, node.stderr.slice(-3_000)]);
      expect(await Promise.all(exits), `seed ${SEED}, connection ${traffic.opened}`).toEqual([]);
    };
    const run = (isDone) => traffic.run(() => isDone() || exited().length > 0).then(expectNoExit);
    await run(() => traffic.opened >= WARM_UP_CONNECTIONS);
    await sleep(1_000);
    const memoryBefore = await memory();

    const done = new AbortController();
    const freezes = { count: 0 };
    const freezing = freezeRepeatedly(leader, follower, freezes, done.signal);
    await run(() => {
      if (traffic.opened >= CONNECTIONS * share && freezes.count >= FREEZES_MIN) done.abort();
      return done.signal.aborted;
    }).finally(() => done.abort());
    await freezing;
    await traffic.burst();
    await expectNoExit();

    expect(await terms()).toEqual(termsBefore);
    expect(grant.signal.aborted).toBe(false);
    expect((await client.get(FIXED.key)).version).toBe(1);
    await client.close();
    for (const [at, node] of targets.entries()) {
      const most = socketsBefore[at] + (IS_LONG ? 0 : POOLED_SOCKETS);
      await expect
        .poll(() => (socketsOf(node).length > most ? socketsOf(node) : []), WAIT)
        .toEqual([]);
      const url = `${secure ? 'https' : 'http'}://${cluster.address(node.id)}/metrics`;
      const { body } = await httpGet(url, {
        ...readPems(cluster.admin.tls ?? {}),
        auth: `:${token}`,
      });
      expect(body, node.stderr.match(/.*_failed.*/)?.[0]).toMatch(
        /^raftd_request_failures_total 0$/m,
      );
    }
    const growth = (await memory()).map((bytes, at) => bytes - memoryBefore[at]);
    const { answers, opened } = traffic;
    const sockets = { before: socketsBefore, after: targets.map((node) => socketsOf(node).length) };
    const figures = { node: process.version, opened, sockets, growth, answers };
    process.stdout.write(`${name}: ${JSON.stringify(figures)}\n`);
    expect(Math.max(...growth) - growth.at(-1)).toBeLessThan(GROWTH_BYTES_MAX);
    // A freeze or the limit on handshakes may end a valid connection.
    expect(Object.keys(answers).sort()).toEqual(['grpc', 'json', 'page', 'webSocketClient']);
    for (const [protocol, { expected, received }] of Object.entries(answers))
      expect(received / expected, `${protocol}: ${received} of ${expected}`).toBeGreaterThan(0.8);
  },
);
